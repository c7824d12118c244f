import type { FeatureParts } from '#renderer/lib/feature.ts';
import BackToComparison from './BackToComparison.vue';
import ComparisonLayer from './ComparisonLayer.vue';

export const parts: FeatureParts = {
  layer: ComparisonLayer,
  beforeRunMenu: BackToComparison,
};
