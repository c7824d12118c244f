<script setup lang="ts">
/** The legend's glyph for a packet kind. It is uncoloured, because colours identify nodes. */
import { computed } from 'vue';
import type { MessageKind } from '#protocols/kit/protocol.ts';
import { hasLetter, isHollow, letterDrop, shapePath } from '#view/picture/signs.ts';

const { kind } = defineProps<{ kind: MessageKind }>();
const path = computed(() => shapePath(kind.shape, 9));
</script>

<template>
  <svg class="glyph" viewBox="-12 -12 24 24" aria-hidden="true" :class="{ hollow: isHollow(kind) }">
    <path :d="path" />
    <text v-if="hasLetter(kind.shape)" :y="9 * letterDrop(kind.shape)">{{ kind.letter }}</text>
  </svg>
</template>

<style scoped>
.glyph {
  flex: none;
  width: 24px;
  height: 24px;
  color: var(--text-2);
}

path {
  fill: currentColor;
}

text {
  fill: var(--surface);
  font-size: var(--size-s);
  font-weight: 650;
  dominant-baseline: central;
  text-anchor: middle;
}

.hollow path {
  fill: none;
  stroke: currentColor;
  stroke-linejoin: round;
  stroke-width: 1.5;
}

.hollow text {
  fill: currentColor;
}
</style>
