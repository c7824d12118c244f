<script setup lang="ts">
/**
 * A splitter that resizes a pane by drag or arrow keys; a double click resets it. Place it before a lower pane, or
 * inside a side pane.
 */
import { ref } from 'vue';
import { unscaled } from '../lib/scale.ts';

const props = defineProps<{
  label: string;
  pane: 'right' | 'below' | 'sheet';
  /** Sizes in px. */
  size: number;
  min: number;
  max: number;
}>();
/** A size of 0 asks for the default. */
const emit = defineEmits<{ resize: [size: number] }>();

/** Pixels for one press of an arrow key. */
const KEY_STEP = 16;
const dragging = ref(false);
let grabbed = { at: 0, size: 0 };

function set(next: number): void {
  emit('resize', Math.round(Math.min(props.max, Math.max(props.min, next))));
}

/** Returns the rendered size, which can be less than the requested size. */
function shownSize({ currentTarget }: Event): number {
  if (props.pane === 'sheet') return props.size;
  const handle = currentTarget as HTMLElement;
  const shown =
    props.pane === 'below'
      ? (handle.nextElementSibling as HTMLElement | null)?.offsetHeight
      : handle.parentElement?.offsetWidth;
  return Math.min(props.size, shown || Infinity);
}

function along(event: PointerEvent): number {
  return unscaled(props.pane === 'right' ? event.clientX : event.clientY);
}

function grab(event: PointerEvent): void {
  if (event.button !== 0) return;
  (event.currentTarget as HTMLElement).setPointerCapture(event.pointerId);
  grabbed = { at: along(event), size: shownSize(event) };
  dragging.value = true;
}

function drag(event: PointerEvent): void {
  if (!dragging.value) return;
  const moved = along(event) - grabbed.at;
  set(grabbed.size - moved);
}

function key(event: KeyboardEvent): void {
  const [grow, shrink] = props.pane === 'right' ? ['ArrowLeft', 'ArrowRight'] : ['ArrowUp', 'ArrowDown'];
  if (event.key === grow) set(shownSize(event) + KEY_STEP);
  else if (event.key === shrink) set(shownSize(event) - KEY_STEP);
  else if (event.key === 'Home') emit('resize', 0);
  else return;
  event.preventDefault();
}
</script>

<template>
  <div
    class="handle"
    :class="[pane === 'right' ? 'upright' : 'across', { dragging, sheet: pane === 'sheet' }]"
    role="separator"
    tabindex="0"
    :aria-label="label"
    :aria-orientation="pane === 'right' ? 'vertical' : 'horizontal'"
    :aria-valuenow="size"
    :aria-valuemin="min"
    :aria-valuemax="max"
    @pointerdown="grab"
    @pointermove="drag"
    @pointerup="dragging = false"
    @lostpointercapture="dragging = false"
    @dblclick="emit('resize', 0)"
    @keydown="key"
  />
</template>

<style scoped>
.handle {
  position: relative;
  z-index: 2;
  background: var(--line);
  touch-action: none;
}

.upright {
  width: 1px;
  cursor: col-resize;
}

.across {
  height: 1px;
  cursor: row-resize;
}

/* The hit area is wider than the visible line. */
.handle::before {
  content: '';
  position: absolute;
  inset: 0 -4px;
}

.across::before {
  inset: -4px 0;
}

.handle::after {
  content: '';
  position: absolute;
  inset: 0 -1px;
  background: var(--accent);
  opacity: 0;
  transition: opacity var(--fast) var(--ease);
}

.across::after {
  inset: -1px 0;
}

.sheet {
  width: 100%;
  height: 10px;
  background: none;
}

.sheet::after {
  inset: 4px calc(50% - 20px) 2px;
  border-radius: 2px;
  opacity: 0.25;
}

.handle:hover::after,
.handle:focus-visible::after,
.dragging::after {
  opacity: 1;
}

.handle:focus-visible {
  outline: none;
}
</style>
