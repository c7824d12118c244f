import { shallowRef, watch, type Ref } from 'vue';

export interface ElementSize {
  readonly width: number;
  readonly height: number;
}

type ElementRef = Readonly<Ref<HTMLElement | null>>;

/** Calls `listener` with an element's content size in px, when the element appears and whenever it is resized. */
export function onResize(root: ElementRef, listener: (size: ElementSize, element: HTMLElement) => void): void {
  watch(
    root,
    (element, _, onCleanup) => {
      if (element === null) return;
      // Measure now: the observer first fires a frame later, which would leave the first paint empty.
      const { width, height } = getComputedStyle(element);
      listener({ width: Number.parseFloat(width) || 0, height: Number.parseFloat(height) || 0 }, element);
      const observer = new ResizeObserver(([entry]) => listener(entry!.contentRect, element));
      observer.observe(element);
      onCleanup(() => observer.disconnect());
    },
    // Template refs are set just before `onMounted`, whose hooks may need the size.
    { flush: 'sync', immediate: true },
  );
}

/** Tracks an element's size in px; 0 before it is mounted. */
export function useSize(root: ElementRef): Ref<ElementSize> {
  const size = shallowRef<ElementSize>({ width: 0, height: 0 });
  onResize(root, ({ width, height }) => {
    if (width !== size.value.width || height !== size.value.height) size.value = { width, height };
  });
  return size;
}
