import type { WindowFeature } from '#renderer/lib/feature.ts';
import { experimentActions } from './actions.ts';

declare module '#renderer/stores/ui.ts' {
  interface Dialogs {
    protocols: object;
  }
}

/** Comparisons, sweeps and the atlas. */
export const experiments: WindowFeature = {
  actions: experimentActions,
  loadParts: () => import('./parts.ts'),
};
