<script setup lang="ts">
/** The density curve of the latency distribution, computed with the function that the network samples from. */
import { computed } from 'vue';
import type { FaultSettings } from '#cluster/network/faults/fault.ts';
import { latencyQuantile } from '#cluster/network/faults/latency.ts';
import { latencyText } from '#util/format.ts';

const props = defineProps<{ settings: FaultSettings }>();

const WIDTH = 232;
const HEIGHT = 40;
const STEPS = 96;
/** The tail beyond this quantile is not drawn. */
const TAIL = 0.985;
/** The width of the spike drawn for a constant latency. */
const SPIKE = 3;

const at = (quantile: number): number => latencyQuantile(props.settings, quantile);
const least = computed(() => at(0));
const median = computed(() => at(0.5));
/** The right end of the axis, µs. */
const end = computed(() => Math.max(1, at(TAIL)) * 1.15);
const x = (us: number): number => (us / end.value) * WIDTH;

/** The density's SVG path. Each quantile step holds equally many packets, so its height is the inverse of its width. */
const path = computed(() => {
  const edges = Array.from({ length: STEPS + 1 }, (_, i) => x(at((i / STEPS) * TAIL)));
  const width = edges[STEPS]! - edges[0]!;
  if (width < SPIKE) return `M${edges[0]! - SPIKE / 2} ${HEIGHT}v${4 - HEIGHT}h${SPIKE}V${HEIGHT}Z`;
  const heights = edges.slice(1).map((right, i) => 1 / Math.max(right - edges[i]!, width / STEPS / 8));
  const highest = Math.max(...heights);
  const y = (height: number): string => (HEIGHT - (height / highest) * (HEIGHT - 4)).toFixed(1);
  const middles = heights.map((height, i) => `L${((edges[i]! + edges[i + 1]!) / 2).toFixed(1)} ${y(height)}`);
  const first = `M${edges[0]!.toFixed(1)} ${HEIGHT}V${y(heights[0]!)}`;
  return `${first}${middles.join('')}L${edges[STEPS]!.toFixed(1)} ${y(heights[STEPS - 1]!)}V${HEIGHT}Z`;
});
</script>

<template>
  <figure>
    <svg
      :viewBox="`0 0 ${WIDTH} ${HEIGHT}`"
      preserveAspectRatio="none"
      role="img"
      :aria-label="`Latency: at least ${latencyText(least)}, half of the packets below ${latencyText(median)}`"
    >
      <path :d="path" />
      <line class="median" :x1="x(median)" :x2="x(median)" y1="0" :y2="HEIGHT" />
      <line class="axis" x1="0" :x2="WIDTH" :y1="HEIGHT" :y2="HEIGHT" />
    </svg>
    <figcaption>
      <span>0</span>
      <span>median {{ latencyText(median) }}</span>
      <span>{{ latencyText(Math.round(end)) }}</span>
    </figcaption>
  </figure>
</template>

<style scoped>
figure {
  margin: var(--space-2) 0 var(--space-1);
}

svg {
  display: block;
  width: 100%;
  height: 40px;
  overflow: visible;
}

path {
  fill: color-mix(in srgb, var(--accent) 26%, transparent);
}

line {
  vector-effect: non-scaling-stroke;
}

.axis {
  stroke: var(--line-strong);
}

.median {
  stroke: var(--accent);
  stroke-dasharray: 2 2;
}

figcaption {
  display: flex;
  justify-content: space-between;
  margin-top: 3px;
  color: var(--text-3);
  font-size: var(--size-s);
}
</style>
