<script setup lang="ts">
/** A sender-by-receiver table of all links, with an editor for the selected one. */
import { computed, nextTick, ref, useTemplateRef } from 'vue';
import { directionOf, type Direction } from '#engine/network/topology.ts';
import { nodeList } from '#kit/face/listing.ts';
import { nameOf, type NodeId } from '#kit/protocol.ts';
import ActionButton from '../../components/ActionButton.vue';
import NodeDot from '../../components/NodeDot.vue';
import UiDialog from '../../components/UiDialog.vue';
import {
  directionState,
  directionTexts,
  hasOwnSettings,
  isFlapping,
  isLinked,
  settingsOf,
  medianLatencyText,
  type DirectionState,
} from '#view/model/links.ts';
import { useRun } from '../../stores/run.ts';
import { useStage } from '../../stores/stage.ts';
import LinkEditor from './LinkEditor.vue';

interface LinkCell {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly state: DirectionState;
  readonly own: boolean;
  /** `latency` and `loss` are empty in a large cluster. */
  readonly latency: string;
  readonly loss: string;
  readonly flaps: boolean;
  readonly name: string;
}

/** With more actors than this, cells are too small for numbers. */
const ROOMY_MAX = 8;
const WIDE_MAX = 16;

const run = useRun();
const stage = useStage();
const table = useTemplateRef<HTMLElement>('table');
const both = ref(false);

const chosen = computed(() => stage.matrix!);
const rows = computed(() =>
  run.actors.map((from) => ({
    from,
    cells: run.actors.map((to) => ({ to, cell: hasLink(from, to) ? cellOf(from, to) : null })),
  })),
);
const own = computed(() => run.world?.links.size ?? 0);
const isRoomy = computed(() => run.actors.length <= ROOMY_MAX);
const parted = computed(() => (run.world?.groups.length ?? 1) > 1);

function hasLink(from: NodeId, to: NodeId): boolean {
  return from !== to && isLinked(from, to);
}

function cellOf(from: NodeId, to: NodeId): LinkCell {
  const world = run.world!;
  const state = directionState(world, from, to, run.frameNow);
  return {
    from,
    to,
    state,
    own: hasOwnSettings(world, from, to),
    ...(isRoomy.value ? figuresOf(from, to) : { latency: '', loss: '' }),
    flaps: isFlapping(world, from, to),
    name: `${nameOf(from)} to ${nameOf(to)}: ${directionTexts(world, from, to, run.frameNow).join(', ')}`,
  };
}

function figuresOf(from: NodeId, to: NodeId): Pick<LinkCell, 'latency' | 'loss'> {
  const { loss } = settingsOf(run.world!, from, to);
  const lost = (loss?.probability as number | undefined) ?? 0;
  return {
    latency: medianLatencyText(run.world!, from, to),
    loss: lost === 0 ? '' : `lost ${Number((lost * 100).toPrecision(2))} %`,
  };
}

function isChosen({ from, to }: LinkCell): boolean {
  if (chosen.value.from === from && chosen.value.to === to) return true;
  return both.value && chosen.value.from === to && chosen.value.to === from;
}

function choose(from: NodeId, to: NodeId): void {
  stage.matrix = { from, to };
}

const steps: Readonly<Record<string, readonly [number, number]>> = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
};

function onKeydown(event: KeyboardEvent): void {
  const { actors } = run;
  const row = actors.indexOf(chosen.value.from);
  const column = actors.indexOf(chosen.value.to);
  const step = steps[event.key];
  let found: Direction | null;
  if (step !== undefined) found = firstLink(row + step[0], column + step[1], step);
  else if (event.key === 'Home') found = firstLink(row, 0, [0, 1]);
  else if (event.key === 'End') found = firstLink(row, actors.length - 1, [0, -1]);
  else return;
  event.preventDefault();
  if (found === null) return;
  choose(found.from, found.to);
  void nextTick(() => table.value?.querySelector<HTMLElement>('[tabindex="0"]')?.focus());
}

function firstLink(row: number, column: number, [down, right]: readonly [number, number]): Direction | null {
  for (let r = row, c = column; ; r += down, c += right) {
    const from = run.actors[r];
    const to = run.actors[c];
    if (from === undefined || to === undefined) return null;
    if (hasLink(from, to)) return { from, to };
  }
}

async function resetAll(): Promise<void> {
  const links = [...run.world!.links.keys()].map(directionOf).filter(({ from, to }) => hasLink(from, to));
  const endOf = (end: keyof Direction): NodeId[] => [...new Set(links.map((link) => link[end]))];
  // A challenge counts every direction that a command names, changed or not.
  const parts = run.session?.header.challenge === undefined ? [{ from: endOf('from'), to: endOf('to') }] : links;
  for (const ends of links.length === 0 ? [] : parts)
    await run.command({ type: 'link', ...ends, settings: null }, 'Reset all links');
}

const signs: Record<DirectionState, string> = { open: '', parted: '/', cut: '×', down: '~' };
</script>

<template>
  <UiDialog
    title="Links"
    description="From the node on the left to the node at the top. You can cut each direction, or give it its own settings."
    width="880px"
    @close="stage.matrix = null"
  >
    <div class="body">
      <div class="left">
        <div
          ref="table"
          class="table"
          :class="{ roomy: isRoomy, many: run.actors.length > WIDE_MAX }"
          role="grid"
          aria-label="Links, from row to column"
          :aria-readonly="run.locked !== null"
          @keydown="onKeydown"
        >
          <div class="row" role="row">
            <span class="corner" role="columnheader"><span class="sr-only">From</span></span>
            <span v-for="to in run.actors" :key="to" class="head" role="columnheader" :aria-label="`to ${nameOf(to)}`"
              ><NodeDot :node="to"
            /></span>
          </div>
          <div v-for="row in rows" :key="row.from" class="row" role="row">
            <span class="head" role="rowheader" :aria-label="`from ${nameOf(row.from)}`"
              ><NodeDot :node="row.from"
            /></span>
            <template v-for="{ to, cell } in row.cells" :key="to">
              <span
                v-if="cell === null"
                class="none"
                role="gridcell"
                :aria-label="to === row.from ? 'itself' : 'no link: clients talk to servers only'"
              />
              <button
                v-else
                type="button"
                role="gridcell"
                class="cell"
                :class="[cell.state, { own: cell.own, chosen: isChosen(cell) }]"
                :aria-label="cell.name"
                :title="cell.name"
                :aria-selected="isChosen(cell)"
                :tabindex="cell.from === chosen.from && cell.to === chosen.to ? 0 : -1"
                @click="choose(cell.from, cell.to)"
              >
                <template v-if="cell.state === 'open' && isRoomy">
                  {{ cell.latency }}<i v-if="cell.loss !== ''">{{ cell.loss }}</i><i v-if="cell.flaps">~</i>
                </template>
                <template v-else>{{ signs[cell.state] || (cell.flaps ? '~' : '') }}</template>
              </button>
            </template>
          </div>
        </div>
        <ul class="legend" aria-label="Symbols">
          <li><span class="cell sample own" />own settings</li>
          <li><span class="cell sample cut">×</span>cut</li>
          <li><span class="cell sample down">~</span>flapping</li>
          <li v-if="parted"><span class="cell sample parted">/</span>other island</li>
        </ul>
        <p v-if="parted" class="note">Islands: {{ run.world!.groups.map((group) => nodeList(group)).join(' | ') }}</p>
        <div class="all">
          <ActionButton name="heal" look="plain" />
          <button v-if="own > 0" type="button" class="button" :aria-disabled="run.locked !== null" @click="resetAll">
            Reset all links
          </button>
        </div>
      </div>
      <section class="right" :aria-label="`Link ${nameOf(chosen.from)} to ${nameOf(chosen.to)}`">
        <h3>{{ nameOf(chosen.from) }} {{ both ? '↔' : '→' }} {{ nameOf(chosen.to) }}</h3>
        <LinkEditor v-model="stage.matrix!" v-model:both="both" />
      </section>
    </div>
  </UiDialog>
</template>

<style scoped>
.body {
  --cell: 27px;

  display: grid;
  grid-template-columns: minmax(0, 1fr) 264px;
  gap: var(--space-6);
  min-height: 420px;
}

.left {
  display: grid;
  align-content: start;
  gap: var(--space-4);
}

.table {
  display: grid;
  justify-content: start;
  gap: 3px;
}

.row {
  display: flex;
  gap: 3px;
}

.head,
.corner,
.none,
.cell {
  display: inline-flex;
  flex: none;
  align-items: center;
  justify-content: center;
  width: var(--cell);
  height: var(--cell);
}

.roomy :is(.head, .none, .cell):not(:first-child) {
  width: 58px;
}

.roomy :is(.none, .cell),
.roomy .head:first-child {
  height: 40px;
}

.roomy .cell {
  flex-direction: column;
  gap: 3px;
  font-size: var(--size-s);
  font-weight: 500;
}

.roomy .cell:is(.cut, .down, .parted) {
  font-size: var(--size-l);
}

.cell i {
  color: var(--warn);
  font-size: 10px;
  font-style: normal;
  line-height: 1;
}

.none {
  background: radial-gradient(var(--line-strong) 1px, transparent 1.5px) center / 8px 8px no-repeat;
}

.cell {
  position: relative;
  padding: 0;
  border: 1px solid var(--line);
  border-radius: var(--radius-1);
  background: var(--surface-2);
  color: var(--text-2);
  font-size: var(--size-m);
  font-weight: 650;
  line-height: 1;
}

.cell:hover {
  border-color: var(--text-3);
}

/* The same dot that marks a link with custom settings on the stage. */
.own::after {
  content: '';
  position: absolute;
  top: -3px;
  right: -3px;
  width: 7px;
  height: 7px;
  border: 1.5px solid var(--accent);
  border-radius: 50%;
  background: var(--surface);
}

.sample.own::after {
  top: 50%;
  right: 50%;
  translate: 50% -50%;
}

.cut {
  border-color: transparent;
  background: var(--danger-soft);
  color: var(--danger);
}

.down {
  background: var(--warn-soft);
  color: var(--warn);
}

.parted {
  color: var(--text-3);
}

.chosen {
  outline: 2px solid var(--accent);
  outline-offset: 1px;
}

.cell:focus-visible {
  outline: 2px solid var(--focus);
  outline-offset: 2px;
}

.legend {
  display: flex;
  flex-wrap: wrap;
  gap: 6px 14px;
  color: var(--text-2);
  font-size: var(--size-s);
}

.legend li {
  display: flex;
  align-items: center;
  gap: 6px;
}

.sample {
  width: 18px;
  height: 18px;
  font-size: var(--size-s);
}

.note {
  color: var(--text-2);
  font-size: var(--size-s);
}

.all {
  display: flex;
  gap: 6px;
}

.right {
  padding-left: var(--space-6);
  border-left: 1px solid var(--line);
}

h3 {
  margin-bottom: var(--space-2);
  font-weight: 600;
}

@media (max-height: 820px) {
  .body {
    --cell: 23px;
  }
}

.many {
  --cell: 20px;

  gap: 2px;
}

.many .row {
  gap: 2px;
}
</style>
