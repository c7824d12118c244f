import type { WindowFeature } from '#renderer/lib/feature.ts';
import { programActions } from './actions.ts';

/** Runs of a user's program. */
export const programs: WindowFeature = {
  actions: programActions,
  loadParts: () => import('./parts.ts'),
};
