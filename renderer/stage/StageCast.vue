<script setup lang="ts">
/** What stands between the footer's corners: the strip of decisions, and a line on the roles, a step or the members. */
import { computed, shallowRef, watch } from 'vue';
import { clamp } from '#view/stage/layout/geometry.ts';
import { HEAL_SIZE } from '#view/stage/layout/water.ts';
import { widthOf, wrapped } from '#view/stage/nodes/fit-text.ts';
import { fitStrip, stripOf, type Strip } from '#view/stage/strip.ts';
import { throttledTogether } from '../lib/throttle.ts';
import { useByHand } from '../stores/by-hand/by-hand.ts';
import { useLecture } from '../stores/by-hand/lecture.ts';
import { useRun } from '../stores/run.ts';
import { useUi } from '../stores/ui.ts';
import StageStrip from './StageStrip.vue';
import { useShownLesson } from '../stores/shown-lesson.ts';

/**
 * The first of `wordings` that fits in two lines is shown. `width` is the stage's, and `heal` the middle of *Heal* if
 * that stands in the footer, px.
 */
const { wordings, width, fontSize, heal } = defineProps<{
  wordings: readonly string[];
  width: number;
  fontSize: number;
  heal: number | null;
}>();

/** The room for the footer's buttons on one side, px. From `WIDE` on, the footer offers *By hand*. */
const CORNER = { none: 28, legend: 80, legendApart: 104, one: 88, two: 180 };
const WIDE = 800;
/** Beside a line, the strip keeps at least this much room, and this distance, px. */
const STRIP = { least: 150, gap: 16 };
/** In a fast run the strip is redrawn at this interval (wall ms), so that it can be read. */
const FAST_MS = 1000;

const run = useRun();
const ui = useUi();
const byHand = useByHand();
const lecture = useLecture();
const lesson = useShownLesson();

const decided = shallowRef<Strip>({ heading: '', decisions: [] });
let shown = JSON.stringify(decided.value);
const update = throttledTogether<null>(
  () => run.updateInterval(0, FAST_MS),
  () => {
    if (run.world === null) return;
    const next = stripOf(run.world, run.withholds, lesson.hidden);
    if (shown !== (shown = JSON.stringify(next))) decided.value = next;
  },
);
watch(
  [() => run.session?.run, () => run.worldVersion, () => run.withholds, () => lesson.hidden, () => run.playing],
  () => update(null),
  {
    immediate: true,
  },
);

const size = computed(() => clamp(width / 50, 12, fontSize));
/** Without the footer's buttons, the strip is the stage's one caption: larger, and in the middle. */
const isAlone = computed(() => lesson.hides('legend') && lesson.hides('tools'));
const stripSize = computed(() => (isAlone.value ? 16 : Math.round(Math.min(size.value, 14))));
const free = computed(() => {
  const hasNoButtons = ui.presenting || isAlone.value;
  const left = hasNoButtons ? CORNER.none : width < WIDE ? CORNER.legend : CORNER.legendApart;
  const right = width - (hasNoButtons ? CORNER.none : byHand.active || width >= WIDE ? CORNER.two : CORNER.one);
  if (heal === null) return { left, right };
  const [before, after] = [heal - HEAL_SIZE.width / 2 - 6, heal + HEAL_SIZE.width / 2 + 6];
  return before - left > right - after ? { left, right: before } : { left: after, right };
});

/** A line that stands alone is centred. Beside the strip it takes the right end, in two lines if one is too wide. */
const line = computed(() => {
  const { left, right } = free.value;
  const hasStrip = decided.value.decisions.length > 0;
  const edge = lecture.isSlide ? CORNER.none : width < WIDE ? CORNER.one : CORNER.two;
  const room = hasStrip ? Math.min(right - left - STRIP.least - STRIP.gap, 0.6 * (right - left)) : right - edge;
  const linesOf = (text: string) => wrapped(text, (part) => widthOf(part, size.value) <= room);
  const text = wordings.find((one) => (linesOf(one)?.length ?? Infinity) <= 2);
  if (!text) return null;
  const own = hasStrip ? Math.max(...linesOf(text)!.map((part) => widthOf(part, size.value))) : room;
  return { text, left: right - own, width: own };
});

const strip = computed(() => {
  const { left, right } = free.value;
  const room = (line.value === null ? right : line.value.left - STRIP.gap) - left;
  const fitted = fitStrip(decided.value, room, stripSize.value);
  // The strip starts at the same place until it is full, so that its values stay where they are.
  const middle = clamp((width - fitted.width) / 2, left, left + room - fitted.width);
  return fitted.chips.length === 0 ? null : { fitted, left: isAlone.value ? middle : left };
});
</script>

<template>
  <StageStrip v-if="strip !== null" :strip="strip.fitted" :size="stripSize" :style="{ left: `${strip.left}px` }" />
  <p
    v-if="line !== null"
    class="cast"
    :style="{ left: `${line.left}px`, width: `${line.width}px`, fontSize: `${size}px` }"
  >
    {{ line.text }}
  </p>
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
