<script setup lang="ts">
import { computed } from 'vue';
import { graphShapes } from '#features/experiments/atlas/graph-shapes.ts';
import type { Graph } from '#features/experiments/atlas/graphs.ts';

const props = defineProps<{ graph: Graph }>();
const shapes = computed(() => graphShapes(props.graph, 0, 0));
</script>

<template>
  <svg viewBox="-16 -16 32 32" fill="currentColor" aria-hidden="true">
    <template v-for="(shape, i) in shapes" :key="i">
      <polyline v-if="shape.type === 'line'" :points="shape.points.join(' ')" stroke="currentColor" />
      <circle
        v-else-if="shape.type === 'dot'"
        :cx="shape.x"
        :cy="shape.y"
        :r="shape.radius"
        :style="{ fill: `var(${shape.fill})` }"
      />
      <path
        v-else-if="shape.type === 'path'"
        :d="shape.path"
        :transform="`translate(${shape.x} ${shape.y}) rotate(${((shape.turn ?? 0) * 180) / Math.PI})`"
      />
    </template>
  </svg>
</template>
