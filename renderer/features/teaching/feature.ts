import type { WindowFeature } from '#renderer/lib/feature.ts';
import { learnActions } from './actions.ts';
import { useLesson } from './lesson.ts';
import { useProgress } from './progress.ts';
import type { CatalogueKind } from './use-catalogue.ts';

declare module '#renderer/stores/feature-stores.ts' {
  interface FeatureStores {
    readonly openLesson: ReturnType<typeof useLesson>;
    readonly progress: ReturnType<typeof useProgress>;
  }
}

declare module '#renderer/stores/ui.ts' {
  interface Dialogs {
    learn: { readonly first?: CatalogueKind | undefined };
  }
}

function useStores() {
  return { openLesson: useLesson(), progress: useProgress() };
}

/** Lessons, challenges, practice sets and their catalogue. */
export const teaching: WindowFeature = {
  actions: learnActions,
  useStores,
  onBegun: ({ progress }) => void progress.load(),
  loadParts: () => import('./parts.ts'),
};
