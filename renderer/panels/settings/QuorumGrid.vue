<script setup lang="ts">
/** Selects a grid of voters, and previews a row quorum and a column quorum in the stage's style. */
import { computed } from 'vue';
import { initialsOf } from '#protocols/kit/face/initials.ts';
import { nodeList } from '#protocols/kit/face/listing.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { QuorumSystem } from '#protocols/kit/votes/quorum.ts';
import { gridsOf, type GridQuorums } from './quorum-kinds.ts';

const props = defineProps<{ voters: readonly NodeId[] }>();
const system = defineModel<QuorumSystem>({ required: true });
const grid = computed(() => system.value as GridQuorums);
const grids = computed(() => [...gridsOf(props.voters.length)].sort((a, b) => a.rows - b.rows));

/** The cell size and the node radius, px. */
const CELL = 32;
const RADIUS = 8.5;
/** A long row is squeezed into this width, px. Scaling the picture would shrink its numbers. */
const WIDTH_MAX = 255;
const pitch = computed(() => Math.min(CELL, WIDTH_MAX / grid.value.columns));
const inset = (by: number) => ({ at: by, length: CELL - 2 * by });
const row = inset(1.5);
const column = inset(5);
const places = computed(() =>
  props.voters.slice(0, grid.value.rows * grid.value.columns).map((node, i) => ({
    node,
    x: ((i % grid.value.columns) + 0.5) * pitch.value,
    y: Math.floor(i / grid.value.columns) * CELL + CELL / 2,
  })),
);
const drawing = computed(() => {
  const { rows, columns } = grid.value;
  return `${rows} rows of ${columns}, row by row: ${nodeList(props.voters)}`;
});

const nameOf = ({ rows, columns }: GridQuorums) => `${rows} × ${columns}`;
</script>

<template>
  <div class="grid grid-gap-2">
    <div class="segments" role="group" aria-label="Rows and columns">
      <button
        v-for="each in grids"
        :key="nameOf(each)"
        type="button"
        class="segment"
        :data-state="nameOf(each) === nameOf(grid) ? 'on' : 'off'"
        :aria-pressed="nameOf(each) === nameOf(grid)"
        :aria-label="`${each.rows} rows, ${each.columns} columns`"
        @click="system = each"
      >
        {{ nameOf(each) }}
      </button>
    </div>
    <svg
      role="img"
      :aria-label="drawing"
      :viewBox="`0 0 ${grid.columns * pitch} ${grid.rows * CELL}`"
      :style="{ maxWidth: `${grid.columns * pitch}px` }"
    >
      <rect
        class="row"
        :x="row.at"
        :y="row.at"
        :width="grid.columns * pitch - 2 * row.at"
        :height="row.length"
        :rx="row.length / 2"
      />
      <rect
        class="column"
        :x="(pitch - column.length) / 2"
        :y="column.at"
        :width="column.length"
        :height="grid.rows * CELL - 2 * column.at"
        :rx="column.length / 2"
      />
      <g v-for="{ node, x, y } in places" :key="node">
        <circle :cx="x" :cy="y" :r="RADIUS" />
        <text :x="x" :y="y">{{ initialsOf(node) ?? node }}</text>
      </g>
    </svg>
  </div>
</template>

<style scoped>
svg {
  display: block;
  width: 100%;
  margin: 0 auto;
  overflow: visible;
}

rect {
  fill: color-mix(in srgb, var(--text-2) 10%, transparent);
  stroke: var(--text-2);
  stroke-width: 1.5;
}

.column {
  stroke-dasharray: 3.5 3;
}

circle {
  fill: currentcolor;
}

text {
  fill: var(--on-node);
  font-size: var(--size-s);
  font-weight: 650;
  text-anchor: middle;
  dominant-baseline: central;
}
</style>
