import { onMounted, onUnmounted, shallowRef, type Ref } from 'vue';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The size of an element, px; 0 until it has one. */
export function useSize(root: Ref<HTMLElement | null>): Ref<Size> {
  const size = shallowRef<Size>({ width: 0, height: 0 });
  const observer = new ResizeObserver(([entry]) => take(entry!.contentRect));

  function take({ width, height }: Size): void {
    if (width !== size.value.width || height !== size.value.height) size.value = { width, height };
  }

  onMounted(() => {
    // The observer speaks a frame later, and the first picture would have no nodes.
    const { width, height } = getComputedStyle(root.value!);
    take({ width: Number.parseFloat(width) || 0, height: Number.parseFloat(height) || 0 });
    observer.observe(root.value!);
  });
  onUnmounted(() => observer.disconnect());
  return size;
}
