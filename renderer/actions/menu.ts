/** Lets a view that covers the run override entries of the menu bar. */
import { onUnmounted } from 'vue';
import type { MenuAction } from '#contract/index.ts';

type MenuOverrides = { readonly [Id in MenuAction]?: () => unknown };

let taken: MenuOverrides = {};

/** Overrides these entries until the calling component is unmounted. */
export function useMenuEntries(entries: MenuOverrides): void {
  taken = entries;
  onUnmounted(() => {
    if (taken === entries) taken = {};
  });
}

export function menuOverrideFor(id: MenuAction): (() => unknown) | undefined {
  return taken[id];
}
