<script setup lang="ts">
import { computed, useTemplateRef } from 'vue';
import type { ComparisonStatus } from '#contract/index.ts';
import { clockText } from '#util/format.ts';
import { useSize } from '../lib/use-size.ts';
import { faultText } from './headline.ts';

const props = defineProps<{
  faults: ComparisonStatus['faults'];
  /** `at` is the virtual time shown and `end` the live time, both in µs. */
  at: number;
  end: number;
}>();
/** Seeking to `null` goes live. */
const emit = defineEmits<{ seek: [at: number | null]; release: [] }>();

/** Estimated character width, px. */
const LETTER = 6.5;
const SECOND_US = 1_000_000;
const steps: { readonly [key: string]: number } = {
  ArrowLeft: -1,
  ArrowDown: -1,
  ArrowRight: 1,
  ArrowUp: 1,
  PageDown: -10,
  PageUp: 10,
};

const track = useTemplateRef<HTMLElement>('track');
const size = useSize(track);
const placeOf = (at: number): number => (props.end === 0 ? 1 : Math.min(1, at / props.end)) * size.value.width;
/** One mark per fault. Where labels would overlap, the later fault keeps its label. */
const marks = computed(() => {
  let free = size.value.width;
  return props.faults.toReversed().map(({ at, command, only }) => {
    const [x, text] = [placeOf(at), `${only === undefined ? '' : `${only.join(', ')}: `}${faultText(command)}`];
    const fits = x + 8 + text.length * LETTER <= free;
    if (fits) free = x;
    return { x, text, fits };
  });
});

function press(event: PointerEvent): void {
  if (event.button !== 0) return;
  track.value?.setPointerCapture(event.pointerId);
  move(event);
}

function move(event: PointerEvent): void {
  if (track.value?.hasPointerCapture(event.pointerId) !== true) return;
  const { left, width } = track.value.getBoundingClientRect();
  const share = Math.min(1, Math.max(0, (event.clientX - left) / Math.max(1, width)));
  emit('seek', Math.round(share * props.end));
}

function key(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return;
  const by = steps[event.key];
  if (by !== undefined) emit('seek', Math.min(props.end, Math.max(0, props.at + by * SECOND_US)));
  else if (event.key === 'Home') emit('seek', 0);
  else if (event.key === 'End') emit('seek', null);
  else return;
  event.preventDefault();
  event.stopPropagation();
}
</script>

<template>
  <div
    ref="track"
    class="track"
    :class="{ past: at < end }"
    role="slider"
    tabindex="0"
    aria-label="Moment of the comparison"
    aria-orientation="horizontal"
    aria-valuemin="0"
    :aria-valuemax="Math.round(end / SECOND_US)"
    :aria-valuenow="Math.round(at / SECOND_US)"
    :aria-valuetext="`${clockText(at)}${at < end ? '' : ', now'}`"
    @pointerdown="press"
    @pointermove="move"
    @lostpointercapture="emit('release')"
    @keydown="key"
  >
    <span
      v-for="(mark, i) in marks"
      :key="i"
      class="mark"
      :style="{ transform: `translateX(${mark.x}px)` }"
      :title="mark.text"
      ><template v-if="mark.fits">{{ mark.text }}</template></span
    >
    <span class="line" />
    <span class="knob" :style="{ transform: `translateX(${placeOf(at)}px)` }" />
  </div>
</template>

<style scoped>
.track {
  position: relative;
  flex: 1;
  min-width: 0;
  height: 44px;
  cursor: pointer;
  touch-action: none;
}

.track:focus-visible {
  outline: none;
}

.mark {
  position: absolute;
  top: 4px;
  left: 0;
  height: 24px;
  padding-left: 6px;
  border-left: 1px solid var(--line-strong);
  color: var(--text-2);
  font-size: var(--size-s);
  line-height: 14px;
  white-space: nowrap;
}

.line {
  position: absolute;
  top: 30px;
  right: 0;
  left: 0;
  height: 4px;
  border-radius: 2px;
  background: var(--line-strong);
}

.knob {
  position: absolute;
  top: 25px;
  left: -7px;
  width: 14px;
  height: 14px;
  border: 2px solid var(--surface);
  border-radius: 50%;
  background: var(--text);
  box-shadow: 0 0 0 1px var(--line-strong);
}

.past .knob {
  background: var(--past);
}

.track:focus-visible .knob {
  outline: 2px solid var(--focus);
  outline-offset: 2px;
}
</style>
