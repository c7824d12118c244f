import type { WindowFeature } from '#renderer/lib/feature.ts';
import { labActions } from './actions.ts';
import { useLab } from './lab.ts';

declare module '#renderer/stores/feature-stores.ts' {
  interface FeatureStores {
    readonly lab: ReturnType<typeof useLab>;
  }
}

declare module '#renderer/stores/ui.ts' {
  interface Dialogs {
    lab: object;
  }
}

function useStores() {
  return { lab: useLab() };
}

/** The lab, which fuzzes, searches and tests. */
export const fuzz: WindowFeature = {
  actions: labActions,
  useStores,
  loadParts: () => import('./parts.ts'),
};
