import type { WindowFeature } from '#renderer/lib/feature.ts';
import { searchActions } from './actions.ts';
import { useOutlook } from './outlook.ts';

declare module '#renderer/stores/feature-stores.ts' {
  interface FeatureStores {
    readonly outlook: ReturnType<typeof useOutlook>;
  }
}

function useStores() {
  return { outlook: useOutlook() };
}

/** What can still happen in a run, and when it was decided. */
export const search: WindowFeature = {
  actions: searchActions,
  useStores,
  loadParts: () => import('./parts.ts'),
};
