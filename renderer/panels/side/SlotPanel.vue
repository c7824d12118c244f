<script setup lang="ts">
import { ChevronLeft, ChevronRight } from '@lucide/vue';
import { computed } from 'vue';
import { isClient, nameOf, pluralOf, type LabelledValue, type NodeId } from '../../../src/contract/index.ts';
import NodeDot from '../../components/NodeDot.vue';
import RankTag from '../../components/RankTag.vue';
import UiEmpty from '../../components/UiEmpty.vue';
import UiTip from '../../components/UiTip.vue';
import { chosenStatement, knowersOf, knowIt, isDecided } from '../../../src/view/model/chosen.ts';
import { clusterOf, rankOf } from '../../../src/view/model/cluster.ts';
import { chosenEntry } from '../../../src/view/model/entries.ts';
import { latestSlot, slotOf } from '../../../src/view/model/slots.ts';
import { beforeRank, readable, slotWord } from '../../../src/view/model/words.ts';
import { capital } from '../../../src/view/model/moment-text.ts';
import { stableList } from '../../stable.ts';
import { useRun } from '../../stores/run.ts';
import { useSelection } from '../../stores/selection.ts';

const run = useRun();
const selection = useSelection();

const slotName = computed(() => slotWord(run.protocol));
const title = computed(() => capital(slotName.value));
const latest = computed(() => (run.world === null ? 0 : latestSlot(run.world)));
const slot = computed(() => selection.slot ?? latest.value);
const chosen = computed(() => (run.withholds ? null : (run.world?.chosen.get(slot.value) ?? null)));
const columns = computed(() => run.face.table.columns);
/** The term or epoch in which the chosen entry was appended, for protocols whose entries record it. */
const own = computed(() =>
  run.world === null || run.face.entries === undefined ? null : rankOf(run.face, chosenEntry(run.world, slot.value)),
);

interface SlotTableRow {
  readonly node: NodeId;
  readonly up: boolean;
  /** The row's cells, one per column. A string explains why a cell is empty. */
  readonly cells: readonly (Pick<LabelledValue, 'rank' | 'text'> | string)[];
}

const rows = stableList<SlotTableRow>(
  () =>
    [...(run.world?.nodes.values() ?? [])]
      .filter(({ node }) => !isClient(node))
      .map(({ node, up, view }) => ({
        node,
        up,
        cells: columns.value.map((column) => column.cell({ view }, slot.value)),
      })),
  (a, b) =>
    a.node === b.node &&
    a.up === b.up &&
    a.cells.length === b.cells.length &&
    a.cells.every((cell, i) => isSame(cell, b.cells[i]!)),
);

function isSame(a: SlotTableRow['cells'][number], b: SlotTableRow['cells'][number]): boolean {
  if (typeof a === 'string' || typeof b === 'string') return a === b;
  return a.text === b.text && a.rank?.text === b.rank?.text;
}

/**
 * Whether the cell holds the chosen value. Log entries are also compared by term, because two leaders can append the
 * same value.
 */
function isChosen({ rank, text }: Pick<LabelledValue, 'rank' | 'text'>): boolean {
  if (chosen.value === null || !isDecided(chosen.value)) return false;
  return own.value === null
    ? text === chosen.value.value
    : rank?.order === own.value.order && text.endsWith(readable(run.face, chosen.value.value));
}

const isShown = computed(() =>
  [...(run.world?.nodes.values() ?? [])].some((node) => slotOf(node, slot.value) !== null),
);
/** Whether the first column holds values too, so that columns get equal widths. */
const isEven = computed(() => rows.value.some(({ cells: [first] }) => typeof first === 'object' && first.text !== ''));
const bare = computed(() =>
  columns.value.map((_, i) =>
    rows.value.every(({ cells }) => typeof cells[i] === 'object' && cells[i].rank === null && cells[i].text === ''),
  ),
);
/** The highest rank in each column, which a later attempt must exceed. */
const highest = computed(() =>
  columns.value.map((_, i) =>
    Math.max(
      0,
      ...rows.value.map(({ cells }) => {
        const cell = cells[i]!;
        return typeof cell === 'string' ? 0 : (cell.rank?.order ?? 0);
      }),
    ),
  ),
);

function go(next: number): void {
  selection.selectSlot(next >= latest.value ? null : Math.max(1, next));
}

const attempts = stableList<Pick<LabelledValue, 'rank' | 'text'> & { readonly node: NodeId }>(
  () => {
    const { world } = run;
    if (world === null) return [];
    const trying = [...world.nodes.values()].flatMap((node) => {
      const view = node.up ? slotOf(node, slot.value) : null;
      return view !== null && run.face.trying(view) !== null ? [{ node: node.node, view }] : [];
    });
    if (trying.length === 0) return [];
    const cluster = clusterOf(world);
    return trying.map(({ node, view }) => ({ node, ...run.face.attempt(cluster, view, node)! }));
  },
  (a, b) => a.node === b.node && a.text === b.text && a.rank?.text === b.rank?.text,
);
</script>

<template>
  <div class="panel">
    <header>
      <UiTip :text="`Previous ${slotName}`">
        <button
          type="button"
          class="button ghost square"
          :aria-label="`Previous ${slotName}`"
          :disabled="slot <= 1"
          @click="go(slot - 1)"
        >
          <ChevronLeft aria-hidden="true" />
        </button>
      </UiTip>
      <span class="which" tabindex="0" :data-explain="slot === 0 ? undefined : run.face.slotMeaning(slot)"
        >{{ title }} {{ slot === 0 ? '–' : slot }}</span
      >
      <UiTip :text="`Next ${slotName}`">
        <button
          type="button"
          class="button ghost square"
          :aria-label="`Next ${slotName}`"
          :disabled="slot >= latest"
          @click="go(slot + 1)"
        >
          <ChevronRight aria-hidden="true" />
        </button>
      </UiTip>
      <button
        type="button"
        class="button ghost latest"
        :aria-pressed="selection.slot === null"
        @click="selection.selectSlot(null)"
      >
        Latest
      </button>
    </header>

    <UiEmpty v-if="latest === 0" :title="`No ${run.face.table.title.toLowerCase()} yet`" :text="run.face.table.none" />
    <template v-else>
      <table :class="{ even: isEven }" :aria-label="`${run.face.table.title} of ${slotName} ${slot}`">
        <thead>
          <tr>
            <th scope="col">Node</th>
            <th
              v-for="(column, i) in columns"
              :key="column.title"
              :class="{ bare: i > 0 && bare[i] }"
              scope="col"
              tabindex="0"
              :data-explain="column.meaning"
            >
              {{ column.title }}
            </th>
          </tr>
        </thead>
        <tbody>
          <tr
            v-for="row in rows"
            :key="row.node"
            :class="{ down: !row.up, selected: selection.node === row.node }"
            @click="selection.selectNode(row.node)"
          >
            <th scope="row">
              <button type="button" class="name" :aria-label="`Select ${nameOf(row.node)}`">
                <NodeDot :node="row.node" :hollow="!row.up" />
              </button>
            </th>
            <td v-for="(cell, i) in row.cells" :key="i">
              <span v-if="typeof cell === 'string'" class="none">{{ cell }}</span>
              <span
                v-else
                class="cell"
                :class="{ highest: columns[i]!.ranked && cell.rank !== null && cell.rank.order === highest[i] }"
              >
                <RankTag v-if="cell.rank !== null || cell.text === ''" :rank="cell.rank" />
                <span
                  v-if="cell.text !== ''"
                  class="value"
                  dir="auto"
                  :title="readable(run.face, cell.text)"
                  :class="{ chosen: isChosen(cell) }"
                  >{{ readable(run.face, cell.text) }}</span
                >
              </span>
            </td>
          </tr>
        </tbody>
      </table>
      <p v-if="!run.withholds" class="outcome">
        <span v-if="chosen !== null && own !== null">
          {{ capital(run.face.words.held) }} {{ beforeRank(own, 'in') }}<RankTag :rank="own" />,
          {{ run.face.words.chosen }} {{ beforeRank(rankOf(run.face, chosen.rank)!, 'in')
          }}<RankTag :rank="rankOf(run.face, chosen.rank)" />. {{ knowIt(knowersOf(run.world!, chosen)).text }}
        </span>
        <template v-else-if="chosen !== null"
          >{{ chosenStatement(run.world!, chosen).text }}
          <RankTag v-if="chosen.rank !== null" :rank="rankOf(run.face, chosen.rank)"
        /></template>
        <template v-else-if="!isShown">The servers no longer show {{ slotName }} {{ slot }}.</template>
        <template v-else>Nothing is {{ run.face.words.chosen }} here yet.</template>
      </p>
      <ul v-if="attempts.length > 0" class="attempts" :aria-label="`Active ${pluralOf(run.face.words.proposer)}`">
        <li v-for="{ node, rank, text } in attempts" :key="node">
          <NodeDot :node="node" small /><RankTag v-if="rank !== null" :rank="rank" />
          <span class="truncate">{{ text }}</span>
        </li>
      </ul>
    </template>
  </div>
</template>

<style scoped>
.panel {
  height: 100%;
  overflow-y: auto;
}

header {
  display: flex;
  align-items: center;
  height: 38px;
  padding: 0 var(--space-2);
}

.which {
  min-width: 108px;
  font-weight: 600;
  text-align: center;
}

.latest {
  margin-left: auto;
}

table {
  width: 100%;
  border-collapse: collapse;
  table-layout: fixed;
}

th {
  font-weight: 400;
  text-align: left;
}

thead th {
  height: 24px;
  padding: 0 var(--space-2);
  color: var(--text-2);
  font-size: var(--size-s);
}

th:first-child {
  width: 62px;
  padding-left: var(--space-4);
}

table:not(.even) thead th:nth-child(2) {
  width: 96px;
}

.even .bare {
  width: 72px;
}

.even .value {
  overflow: hidden;
  text-overflow: ellipsis;
  white-space: nowrap;
}

tbody tr {
  height: 30px;
  border-top: 1px solid var(--line);
}

tbody tr:last-child {
  border-bottom: 1px solid var(--line);
}

tbody tr:hover {
  background: var(--surface-2);
}

tbody tr.selected {
  background: var(--accent-soft);
}

.name {
  display: inline-flex;
  padding: 2px;
  border: 0;
  border-radius: 50%;
  background: none;
}

td {
  padding: 0 var(--space-2);
}

.highest :deep(.rank) {
  font-weight: 750;
}

.cell {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  min-width: 0;
}

.down {
  color: var(--text-3);
}

.none {
  color: var(--text-3);
  font-size: var(--size-s);
}

.outcome {
  display: flex;
  align-items: center;
  gap: 6px;
  min-height: 44px;
  padding: var(--space-2) var(--space-4);
  color: var(--text-2);
}

.attempts {
  border-top: 1px solid var(--line);
}

.attempts li {
  display: flex;
  align-items: center;
  gap: var(--space-2);
  height: 32px;
  padding: 0 var(--space-4);
  color: var(--text-2);
}
</style>
