<script setup lang="ts">
import { SliderRange, SliderRoot, SliderThumb, SliderTrack } from 'reka-ui';
import { gripSlider } from '../lib/slider-grip.ts';

/** A finger that has moved this far sideways is not scrolling, px. */
const SLIDE_PX = 8;

defineProps<{
  label: string;
  min: number;
  max: number;
  step: number;
  /** The formatted value, such as `12.5 ms`. */
  text: string;
  disabled?: boolean;
}>();
const value = defineModel<number>({ required: true });
/** A finger's press, which is held back while it may be the start of a scroll. */
let held: PointerEvent | null = null;

function press(event: PointerEvent): void {
  if (held !== null) return;
  gripSlider(event);
  if (event.pointerType !== 'touch') return;
  held = event;
  event.stopPropagation();
}

/** Passes the held press on once it proves to be a tap or a slide. A scroll cancels the pointer instead. */
function follow(event: PointerEvent): void {
  if (held === null) return;
  const isSlide = Math.abs(event.clientX - held.clientX) > Math.max(SLIDE_PX, Math.abs(event.clientY - held.clientY));
  if (event.type === 'pointermove') {
    event.stopPropagation();
    if (!isSlide) return;
  }
  if (event.type !== 'pointercancel') held.target!.dispatchEvent(new PointerEvent('pointerdown', held));
  held = null;
}
</script>

<template>
  <SliderRoot
    class="slider"
    :model-value="[value]"
    :min="min"
    :max="max"
    :step="step"
    :disabled="disabled"
    @pointerdown.capture="press"
    @pointermove.capture="follow"
    @pointerup.capture="follow"
    @pointercancel="follow"
    @keydown.capture="gripSlider"
    @update:model-value="(next) => next !== undefined && (value = next[0]!)"
  >
    <SliderTrack class="track"><SliderRange class="range" /></SliderTrack>
    <SliderThumb class="thumb" :aria-label="label" :aria-valuetext="text" />
  </SliderRoot>
</template>

<style scoped>
.slider {
  position: relative;
  display: flex;
  align-items: center;
  height: 24px;
  touch-action: pan-y;
}

.track {
  position: relative;
  flex: 1;
  height: 3px;
  border-radius: 2px;
  background: var(--line-strong);
}

.range {
  position: absolute;
  height: 100%;
  border-radius: 2px;
  background: var(--accent);
}

/* The thumb takes presses in a larger area than it fills. */
.thumb {
  display: grid;
  width: 24px;
  height: 24px;
  padding: 5px;
  border-radius: 50%;
  outline-offset: -4px;
}

.thumb::before {
  content: '';
  border: 1px solid var(--line-strong);
  border-radius: 50%;
  background: var(--surface);
  box-shadow: var(--shadow-1);
  transition: border-color var(--fast) var(--ease);
}

[data-theme='dark'] .thumb::before {
  border-color: transparent;
  background: #dfe7ea;
}

.thumb:is(:hover, :focus-visible)::before {
  border-color: var(--accent);
}
</style>
