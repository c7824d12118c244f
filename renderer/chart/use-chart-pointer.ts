/** Input for a time chart: drag or scroll to pan, Ctrl+wheel or pinch to zoom, click or tap to select. */
import { ref, shallowRef, type Ref } from 'vue';
import { isTouch } from '../lib/pointer.ts';
import { pointIn } from '../lib/scale.ts';

const DRAG_THRESHOLD_PX = { mouse: 4, finger: 10 };
/** Zoom exponent per pixel of wheel movement. */
const WHEEL_ZOOM = 0.002;
const KEY_ZOOM = 1.6;

export interface ChartPoint {
  readonly x: number;
  readonly y: number;
}

interface ChartPointerOptions {
  readonly field: Readonly<Ref<HTMLElement | null>>;
  /** Scrolls the chart, in pixels. */
  readonly pan: (right: number, down: number) => void;
  readonly zoom: (factor: number, x?: number) => void;
  readonly pick: (at: ChartPoint) => void;
  /** Handles keys other than + and −. Returns whether the key was handled. */
  readonly act: (key: string, shift: boolean) => boolean;
  /** Whether the chart has lanes that scroll vertically, by dragging or with Shift+wheel. @default false */
  readonly lanes?: boolean;
}

const distance = (a: ChartPoint, b: ChartPoint): number => Math.max(1, Math.hypot(a.x - b.x, a.y - b.y));

export function useChartPointer({ field, pan, zoom, pick, act, lanes = false }: ChartPointerOptions) {
  const pointer = shallowRef<ChartPoint | null>(null);
  const focused = ref(false);
  const presses = new Map<number, { readonly at: ChartPoint; last: ChartPoint; dragged: boolean }>();

  function pointOf(event: PointerEvent | WheelEvent): ChartPoint {
    return pointIn(field.value, event);
  }

  function press(event: PointerEvent): void {
    if (event.button !== 0) return;
    field.value?.setPointerCapture(event.pointerId);
    const at = pointOf(event);
    pointer.value = at;
    // A press whose release never arrived must not count as a second finger.
    if (event.isPrimary) presses.clear();
    presses.set(event.pointerId, { at, last: at, dragged: false });
    if (presses.size > 1) for (const one of presses.values()) one.dragged = true;
  }

  function move(event: PointerEvent): void {
    const at = (pointer.value = pointOf(event));
    const pressed = presses.get(event.pointerId);
    if (pressed === undefined) return;
    pressed.dragged ||=
      Math.hypot(at.x - pressed.at.x, lanes ? at.y - pressed.at.y : 0) >
      DRAG_THRESHOLD_PX[isTouch.value ? 'finger' : 'mouse'];
    if (!pressed.dragged) return;
    if (isTouch.value) pointer.value = null;
    const other = [...presses.values()].find((one) => one !== pressed)?.last;
    if (other !== undefined) zoom(distance(at, other) / distance(pressed.last, other), other.x);
    else pan(pressed.last.x - at.x, pressed.last.y - at.y);
    pressed.last = at;
  }

  function release(event: PointerEvent): void {
    const pressed = presses.get(event.pointerId);
    if (pressed?.dragged === false) pick(pressed.at);
    presses.delete(event.pointerId);
  }

  function cancel(): void {
    presses.clear();
  }

  /** A finger leaves as soon as it lifts, so the tooltip of a tap stays until the chart loses the focus. */
  function leave(event?: PointerEvent): void {
    if (event?.pointerType !== 'touch') pointer.value = null;
  }

  function blur(): void {
    focused.value = false;
    pointer.value = null;
  }

  function wheel(event: WheelEvent): void {
    const { x } = (pointer.value = pointOf(event));
    const { deltaX, deltaY } = event;
    if (event.ctrlKey || event.metaKey) zoom(Math.exp(-deltaY * WHEEL_ZOOM), x);
    else if (lanes && event.shiftKey) pan(0, deltaY === 0 ? deltaX : deltaY);
    else pan(Math.abs(deltaX) > Math.abs(deltaY) ? deltaX : deltaY, 0);
  }

  function key(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const factor = { '+': KEY_ZOOM, '-': 1 / KEY_ZOOM }[event.key];
    if (factor !== undefined) zoom(factor);
    else if (!act(event.key, event.shiftKey)) return;
    event.preventDefault();
    event.stopPropagation();
  }

  return { pointer, focused, isPressed: () => presses.size > 0, blur, press, move, release, cancel, leave, wheel, key };
}
