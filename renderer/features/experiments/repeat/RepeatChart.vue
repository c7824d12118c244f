<script setup lang="ts">
/** One chart of a repeat. The menu above the table, *Typical run* and *Worst run* do by keyboard what a click does. */
import { useResizeObserver } from '@vueuse/core';
import { onUnmounted, ref, shallowRef, useTemplateRef, watch } from 'vue';
import type { SweepReport } from '#features/experiments/sweep/sweep.ts';
import { caveatsOf, measureOf, positionText, pointRealityText } from '#features/experiments/sweep/text.ts';
import type { ChartKind } from '#scenario/sweep.ts';
import { createChart } from '#view/chart/echarts.ts';
import { chartHeight, chartOption, type ChartMark } from '#features/experiments/sweep/chart/option.ts';
import { useTokens } from '#renderer/lib/tokens.ts';

const props = defineProps<{ report: SweepReport; kind: ChartKind; point: number }>();
const emit = defineEmits<{ open: [point: number, seed: number] }>();

const element = useTemplateRef<HTMLElement>('element');
const width = ref(800);
const tip = shallowRef<{ mark: ChartMark; title: string; lines: readonly string[]; x: number; y: number } | null>(null);
let chart: ReturnType<typeof createChart> | null = null;
let selected: Record<string, boolean> = {};
/**
 * Whether a redraw is pending. It is deferred while the pointer is on a mark, so that a click opens the run named in
 * the tooltip.
 */
let stale = false;

const ink = useTokens(element, draw);
useResizeObserver(element, () => requestAnimationFrame(draw));
onUnmounted(() => chart?.dispose());
watch([() => props.kind, () => props.point], draw);
watch(
  () => props.report,
  (next, before) => {
    stale = tip.value !== null && next.measure === before.measure && next.runs > before.runs;
    if (!stale) draw();
  },
);

const markIn = (data: unknown): ChartMark | undefined => (data as { mark?: ChartMark } | undefined)?.mark;

function draw(): void {
  if (!element.value?.clientWidth) return;
  const size = { width: element.value.clientWidth, height: element.value.clientHeight };
  [width.value, tip.value, stale] = [size.width, null, false];
  chart ??= listenTo(createChart(element.value, size));
  if (chart.getWidth() !== size.width || chart.getHeight() !== size.height) chart.resize(size);
  const option = chartOption(props.report, props.kind, { ink, width: size.width, top: 0, bottom: 0 }, props.point);
  chart.setOption({ ...option, legend: { ...option.legend, selected } }, true);
}

/**
 * Opens the mark that the tooltip describes. We do not use ECharts' click event, because it fires only if the press and
 * the release hit the same shape, and shapes change while the pointer is on them.
 */
function openPointed(): void {
  if (tip.value !== null) emit('open', tip.value.mark.point, tip.value.mark.seed);
}

function listenTo(created: ReturnType<typeof createChart>) {
  created.on('legendselectchanged', (event) => void ({ selected } = event as { selected: Record<string, boolean> }));
  // In the Edge browser, ECharts sends no mouseover for a touch, so the press must also set the tooltip.
  for (const type of ['mouseover', 'mousedown'] as const)
    created.on(type, ({ data, event }) => {
      const mark = markIn(data);
      const point = mark && props.report.points[mark.point];
      if (!mark || !point || !event) return;
      const lines = [
        mark.text,
        ...pointRealityText(props.report, point),
        ...caveatsOf(point).map(({ text }) => text),
        props.report.axes.length > 0 ? 'Click to show its table' : `Click to open this run (seed ${mark.seed})`,
      ];
      tip.value = { mark, title: positionText(props.report, point), lines, x: event.offsetX, y: event.offsetY };
    });
  created.on('mouseout', () => {
    tip.value = null;
    if (stale) requestAnimationFrame(draw);
  });
  return created;
}
</script>

<template>
  <div class="chart" :style="{ '--least': `${chartHeight(report, kind, width) - 60}px` }">
    <div class="frame">
      <div
        ref="element"
        class="drawing"
        role="img"
        :aria-label="`Chart of ${measureOf(report).title}. The table has the same values.`"
        @pointerdown.capture="$event.pointerType === 'touch' && (tip = null)"
        @click="openPointed"
      />
    </div>
    <div
      v-if="tip !== null"
      class="reading"
      role="tooltip"
      :class="{ left: tip.x > width / 2 }"
      :style="{ left: `${tip.x}px`, top: `${tip.y}px` }"
    >
      <b class="semibold">{{ tip.title }}</b>
      <p v-for="line in tip.lines" :key="line">{{ line }}</p>
    </div>
  </div>
</template>

<style scoped>
.chart {
  position: relative;
  min-height: var(--least);
}

.frame {
  position: absolute;
  inset: 0;
  overflow: hidden;
}

.drawing {
  height: 100%;
}

.reading {
  position: absolute;
  width: max-content;
  max-width: 280px;
  padding: var(--space-2) var(--space-3);
  border: 1px solid var(--line);
  border-radius: var(--radius-2);
  background: var(--surface);
  box-shadow: var(--shadow-2);
  pointer-events: none;
  translate: 14px -50%;
}

.reading.left {
  translate: calc(-100% - 14px) -50%;
}

.reading p:last-child {
  color: var(--text-2);
  font-size: var(--size-s);
}
</style>
