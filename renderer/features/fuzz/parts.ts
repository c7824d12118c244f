import type { FeatureParts } from '#renderer/lib/feature.ts';
import { onDemand } from '#renderer/lib/on-demand.ts';
import LabChip from './LabChip.vue';

const LabDialog = onDemand(() => import('./LabDialog.vue'));

export const parts: FeatureParts = {
  dialogs: { lab: LabDialog },
  chip: LabChip,
};
