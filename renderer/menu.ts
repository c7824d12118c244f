/** Entries of the menu bar act on the run, unless a view that covers the run takes them. */
import { onUnmounted } from 'vue';
import type { MenuAction } from '../src/contract/index.ts';

type Entries = { readonly [Id in MenuAction]?: () => unknown };

let taken: Entries = {};

/** Takes these entries until the calling component is unmounted. */
export function useMenuEntries(entries: Entries): void {
  taken = entries;
  onUnmounted(() => {
    if (taken === entries) taken = {};
  });
}

/** What the entry does instead of its action, if a view has taken it. */
export function takenEntry(id: MenuAction): (() => unknown) | undefined {
  return taken[id];
}
