/** A long list of steps is drawn in blocks, each once it comes near the current step or into sight. */
import { computed, shallowReactive, watch, type Ref } from 'vue';
import { elementBounds } from '../../lib/scale.ts';

const BLOCK_STEPS = 40;

/**
 * @param list the scrolling element, in which each undrawn block has a placeholder with `data-block`
 * @param current returns the index of the current step
 */
export function useStepBlocks(list: Readonly<Ref<HTMLElement | null>>, length: () => number, current: () => number) {
  const drawn = shallowReactive(new Set<number>());

  watch(
    () => Math.floor(Math.max(0, current()) / BLOCK_STEPS),
    (block) =>
      drawn
        .add(block - 1)
        .add(block)
        .add(block + 1),
    { immediate: true },
  );

  const blocks = computed(() =>
    Array.from({ length: Math.ceil(length() / BLOCK_STEPS) }, (_, block) => {
      const from = block * BLOCK_STEPS;
      return { from, to: Math.min(length(), from + BLOCK_STEPS), isDrawn: drawn.has(block) };
    }),
  );

  /** Draws the blocks that are within a page of the view. Call it on every scroll event. */
  function drawInSight({ currentTarget }: Event): void {
    if (list.value === null) return;
    const view = elementBounds(currentTarget as HTMLElement);
    for (const placeholder of list.value.querySelectorAll<HTMLElement>('[data-block]')) {
      const { top, height } = elementBounds(placeholder);
      if (top < view.top + 2 * view.height && top + height > view.top - view.height)
        drawn.add(Number(placeholder.dataset.block));
    }
  }

  return { blocks, drawInSight };
}
