<script setup lang="ts">
/** The line between the footer's corners: the roles, the slot in focus, or a change of members. */
import { computed } from 'vue';
import { clamp } from '#view/stage/layout/geometry.ts';
import { widthOf, wrapped } from '#view/stage/nodes/fit-text.ts';
import { useByHand } from '../stores/by-hand.ts';
import { useLecture } from '../stores/lecture.ts';

/** The first of `wordings` that fits in two lines is shown. `width` is the stage's, px. */
const { wordings, width, fontSize } = defineProps<{ wordings: readonly string[]; width: number; fontSize: number }>();

/** The room for the footer's buttons on one side, px. From `WIDE` on, the footer offers *By hand*. */
const CORNER = { none: 28, one: 92, two: 180 };
const WIDE = 800;

const byHand = useByHand();
const lecture = useLecture();
const left = computed(() => (lecture.isSlide ? CORNER.none : width < WIDE ? CORNER.one : CORNER.two));
const right = computed(() => (byHand.active && !lecture.isSlide ? CORNER.two : left.value));
const size = computed(() => clamp(width / 50, 12, fontSize));
const fits = (line: string): boolean => widthOf(line, size.value) <= width - left.value - right.value;
const text = computed(() => wordings.find((one) => (wrapped(one, fits)?.length ?? Infinity) <= 2));
</script>

<template>
  <p v-if="text" class="cast" :style="{ left: `${left}px`, right: `${right}px`, fontSize: `${size}px` }">{{ text }}</p>
</template>

<style scoped>
.cast {
  position: absolute;
  bottom: 2px;
  display: grid;
  place-items: center;
  height: 28px;
  color: var(--text-2);
  line-height: 14px;
  text-align: center;
  pointer-events: none;
}

.slide .cast {
  bottom: -3px;
}
</style>
