<script setup lang="ts">
/**
 * The logs of all servers, next to the stage. The drawing is shared with the exports, and overlaid controls add
 * keyboard and screen reader access.
 */
import { ArrowRightToLine, Maximize2, Minus, Plus } from '@lucide/vue';
import { computed, ref, shallowRef, watch } from 'vue';
import { faceIn } from '../../../src/view/model/cluster.ts';
import { capital } from '../../../src/view/model/moment-text.ts';
import { logExtent, serverRows } from '../../../src/view/model/server-rows.ts';
import { slotWord } from '../../../src/view/model/words.ts';
import { logsOf, withoutVerdicts } from '../../../src/view/stage/logs/logs.ts';
import { columnsFor } from '../../../src/view/stage/logs/range.ts';
import { AXIS_HEIGHT, cellsWidth, logsHeight, NAMES_WIDTH } from '../../../src/view/stage/logs/size.ts';
import { drawLogs } from '../../../src/view/stage/svg/draw-logs.ts';
import { resolveColours, svgFile } from '../../../src/view/stage/svg/markup.ts';
import PictureMenu from '../../components/PictureMenu.vue';
import UiTip from '../../components/UiTip.vue';
import { useRun } from '../../stores/run.ts';
import { useSelection } from '../../stores/selection.ts';
import { useUi } from '../../stores/ui.ts';
import { throttledTogether } from '../../throttle.ts';
import { canvasOf, useTokens } from '../../tokens.ts';
import LogOverview from './LogOverview.vue';
import LogsPicture from './LogsPicture.vue';
import { HEADER_HEIGHT, type LogsPlace } from './logs-placement.ts';
import { entryFacts, slotTipFactsOf, slotFactsText, marksText, rowText, stateAt } from './slot-facts.ts';
import SlotTip from './SlotTip.vue';
import { useSlotPointer } from './use-slot-pointer.ts';
import { useSlotsView } from './use-slots-view.ts';
import WorkloadSwitch from './WorkloadSwitch.vue';

const TIP = { width: 264, gap: 12 };
const ZOOM = 1.6;
/** A header narrower than this (px) omits the zoom buttons. The wheel and keys still zoom. */
const ZOOM_BUTTONS_WIDTH_MIN = 400;

const { place } = defineProps<{ place: LogsPlace }>();

const run = useRun();
const ui = useUi();
const selection = useSelection();
const panel = ref<HTMLElement | null>(null);
const field = ref<HTMLElement | null>(null);
const colour = useTokens(panel, () => {});

/** The world mutates on every frame. This ref updates at the slower pace of the window's text. */
const shown = shallowRef({ world: run.world });
watch(
  () => ({ world: run.world }),
  throttledTogether<typeof shown.value>(
    () => run.updateInterval(100, 500),
    (next) => (shown.value = next),
  ),
);
const rows = computed(() => (shown.value.world === null ? [] : serverRows(shown.value.world)));
const slots = useSlotsView({
  rows: () => rows.value,
  usualColumns: () =>
    shown.value.world === null
      ? 1
      : columnsFor(shown.value.world, rows.value, place, run.session?.header.given !== undefined),
  width: () => cellsWidth(place),
});
const { first, columns, column, latest, following, showsAll } = slots;
const logs = computed(() => {
  const all =
    shown.value.world && logsOf(shown.value.world, rows.value, { first: first.value, columns: columns.value });
  return all !== null && run.withholds ? withoutVerdicts(all) : all;
});
const layers = computed(() =>
  logs.value === null ? [] : [...drawLogs(faceIn(shown.value.world!), logs.value, place)],
);
const height = computed(() => logsHeight(place, rows.value.length));
const furthest = computed(() => logExtent(rows.value).applied);
const slotName = computed(() => slotWord(run.protocol));
const title = computed(() => `${capital(slotWord(run.protocol, 2))} by server`);
const tools = computed(() =>
  [
    { label: 'Narrower cells', icon: Minus, perform: () => slots.zoom(1 / ZOOM) },
    { label: 'Wider cells', icon: Plus, perform: () => slots.zoom(ZOOM) },
    { label: 'Fit the whole log', icon: Maximize2, perform: slots.toggleAll, pressed: showsAll.value },
    { label: 'Follow the end of the log', icon: ArrowRightToLine, perform: slots.follow, pressed: following.value },
  ].slice(place.width < ZOOM_BUTTONS_WIDTH_MIN ? 2 : 0),
);

const pointing = useSlotPointer({ field, slots, rowHeight: () => place.rowHeight, rows: () => rows.value });
const { pointed, focused } = pointing;
const tip = computed(() => {
  const { world } = shown.value;
  if (pointed.value === null || world === null) return null;
  const { slot } = pointed.value;
  const row = rows.value[pointed.value.row];
  return {
    face: faceIn(world),
    facts: slotTipFactsOf(world, rows.value, slot, row, run.withholds),
    row,
    state: stateAt(world, row, slot, run.withholds),
    entries: entryFacts(world, row, slot, run.withholds),
    slotName: capital(slotName.value),
    servers: rows.value.map(({ node }) => node),
  };
});
const spoken = computed(() => {
  if (tip.value === null || !focused.value) return '';
  const { face, facts, row, state, entries } = tip.value;
  return slotFactsText(face, facts, tip.value.slotName, row, state, entries);
});
const tipAt = computed(() => {
  const start = NAMES_WIDTH + ((pointed.value?.slot ?? 0) - first.value) * column.value;
  const isLeft = place.side === 'right' || 2 * start > place.width;
  const left = isLeft ? start - TIP.gap - TIP.width : start + column.value + TIP.gap;
  return { left: `${left}px`, width: `${TIP.width}px`, [place.side === 'right' ? 'top' : 'bottom']: '6px' };
});

function box(left: number, top: number, width: number, high: number): Record<string, string> {
  return { left: `${left}px`, top: `${top}px`, width: `${width}px`, height: `${high}px` };
}

function frame(slot: number, row: number, count: number): Record<string, string> {
  const top = AXIS_HEIGHT + row * place.rowHeight - 3;
  return box((slot - first.value) * column.value - 3, top, column.value + 3, count * place.rowHeight + 1);
}

const isInSight = (slot: number): boolean => slot >= first.value && slot < first.value + columns.value;

function svg(): string {
  return resolveColours(
    svgFile(
      place.width,
      height.value,
      title.value,
      layers.value.flatMap(([, , draw]) => draw()),
    ),
    colour,
  );
}

const canvas = (): Promise<HTMLCanvasElement> => canvasOf(svg());

watch(
  () => selection.slot,
  (slot) => {
    if (slot !== null) slots.reveal(slot);
    else if (!focused.value) slots.follow();
  },
);
watch(() => run.session?.run, slots.reset);
</script>

<template>
  <section ref="panel" class="server-logs" :class="`at-${place.side}`" aria-label="Logs" data-logs data-point="logs">
    <header v-if="!ui.presenting" :style="{ height: `${HEADER_HEIGHT}px` }">
      <h2>Logs</h2>
      <WorkloadSwitch />
      <div class="overview">
        <LogOverview
          v-if="latest >= columns"
          :first="first"
          :columns="columns"
          :latest="latest"
          :rows="rows"
          @centre="slots.centre"
        />
      </div>
      <div v-memo="[tools]" class="tools">
        <UiTip v-for="{ label, icon, pressed, perform } in tools" :key="label" :text="label" side="top">
          <button
            type="button"
            class="button ghost square"
            :aria-label="label"
            :aria-pressed="pressed"
            @click="perform()"
          >
            <component :is="icon" aria-hidden="true" />
          </button>
        </UiTip>
        <PictureMenu name="logs" :svg="svg" :canvas="canvas" />
      </div>
    </header>
    <div class="board" :style="{ height: `${height}px` }">
      <LogsPicture class="picture" :layers="layers" :width="place.width" :height="height" />
      <ul aria-label="Servers">
        <li v-for="(row, i) in logs?.rows" :key="row.node">
          <button
            type="button"
            class="server"
            :style="box(6, AXIS_HEIGHT + i * place.rowHeight - 3, NAMES_WIDTH - 8, place.rowHeight)"
            :aria-label="rowText(row, furthest, slotName) + marksText(row)"
            :data-explain="rowText(row, furthest, slotName) + marksText(row)"
            :aria-pressed="selection.node === row.node"
            @click="selection.selectNode(selection.node === row.node ? null : row.node)"
          />
        </li>
      </ul>
      <div
        v-if="latest > 0"
        ref="field"
        class="field-of-slots"
        role="grid"
        tabindex="0"
        :aria-label="`${title}: arrow keys go from one to the next, Enter selects one`"
        :aria-rowcount="rows.length"
        :aria-colcount="latest"
        :aria-activedescendant="focused ? 'slot-in-focus' : undefined"
        :style="box(NAMES_WIDTH, 0, cellsWidth(place), AXIS_HEIGHT + rows.length * place.rowHeight)"
        @pointerdown="pointing.press"
        @pointermove="pointing.move"
        @pointerup="pointing.release"
        @pointercancel="pointing.cancel"
        @pointerleave="pointing.leave"
        @wheel.prevent="pointing.wheel"
        @keydown="pointing.key"
        @focus="pointing.focus"
        @blur="pointing.blur"
      >
        <div
          v-if="selection.slot !== null && isInSight(selection.slot)"
          class="frame"
          :style="frame(selection.slot, 0, rows.length)"
        />
        <div
          v-if="pointed !== null && pointed.row >= 0 && isInSight(pointed.slot)"
          class="frame"
          :style="frame(pointed.slot, pointed.row, 1)"
        />
        <div role="row" class="sr-only" :aria-rowindex="Math.max(0, pointed?.row ?? 0) + 1">
          <span
            id="slot-in-focus"
            role="gridcell"
            :aria-colindex="pointed?.slot ?? 1"
            :aria-selected="selection.slot === pointed?.slot"
            >{{ spoken }}</span
          >
        </div>
      </div>
      <div v-if="tip !== null && isInSight(tip.facts.slot)" class="slot-tip" :style="tipAt" aria-hidden="true">
        <SlotTip v-bind="tip" />
      </div>
    </div>
  </section>
</template>

<style scoped>
.server-logs {
  display: flex;
  flex-direction: column;
  min-width: 0;
  min-height: 0;
  background: var(--surface);
  box-shadow: inset 0 1px var(--line);
  user-select: none;
}

.at-right {
  box-shadow: inset 1px 0 var(--line);
}

header {
  display: flex;
  flex: none;
  align-items: center;
  padding: 2px var(--space-1) 0 14px;
}

h2 {
  flex: 0 1 58px;
  font-size: var(--size-m);
  font-weight: 600;
}

.overview {
  display: grid;
  flex: 1;
  grid-template-columns: 84%;
  justify-content: center;
  min-width: 0;
  height: 14px;
  overflow: hidden;
}

.tools {
  display: flex;
  flex: none;
}

.board {
  position: relative;
  flex: none;
  margin-block: auto;
}

/* A separate compositing layer, so that the logs and the stage do not repaint each other. */
.picture {
  position: absolute;
  font-variant-numeric: normal;
  will-change: transform;
}

.server {
  position: absolute;
  padding: 0;
  border: 0;
  border-radius: var(--radius-2);
  background: none;
}

.server:hover,
.server[aria-pressed='true'] {
  background: color-mix(in srgb, var(--accent) 9%, transparent);
}

.field-of-slots {
  position: absolute;
  cursor: pointer;
  touch-action: none;
}

.frame {
  position: absolute;
  border: 2px solid var(--focus);
  border-radius: var(--radius-2);
}

.slot-tip {
  position: absolute;
  z-index: var(--layer-drawer);
  pointer-events: none;
}

.field-of-slots:not(:hover, :focus-visible) + .slot-tip {
  display: none;
}
</style>
