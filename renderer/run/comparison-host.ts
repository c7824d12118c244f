/** The operations that a compared cluster's stores delegate to the comparison. */
import { hasInjectionContext, inject, type InjectionKey } from 'vue';
import type { Causes } from '#view/model/headline/stall.ts';
import type { FeatureStores } from '../stores/feature-stores.ts';

export interface ComparisonHost {
  readonly cluster: number;
  /** Those of the window's own run, in which a single run opens. */
  readonly windowStores: FeatureStores;
  /** Seeks all clusters to the time at which this one had `seq` events. */
  seek(seq: number): void;
  showTab(tab: string): void;
  /** This cluster's diagnosis at the shown time. */
  causes(): Causes;
}

export const comparisonHostKey: InjectionKey<ComparisonHost> = Symbol('comparison host');

export function useComparisonHost(): ComparisonHost | null {
  return hasInjectionContext() ? inject(comparisonHostKey, null) : null;
}
