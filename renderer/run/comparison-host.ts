/** The operations that a compared cluster's stores delegate to the comparison. */
import { hasInjectionContext, inject, type InjectionKey } from 'vue';
import type { FoundFuture } from '#features/search/window/contract.ts';

export interface ComparisonHost {
  /** Seeks all clusters to the time at which this one had `seq` events. */
  seek(seq: number): void;
  /** Opens the run in which this cluster chooses `value`, and plays it from event `from`. */
  play(value: FoundFuture, from: number): Promise<void>;
  showTab(tab: string): void;
}

export const comparisonHostKey: InjectionKey<ComparisonHost> = Symbol('comparison host');

export function useComparisonHost(): ComparisonHost | null {
  return hasInjectionContext() ? inject(comparisonHostKey, null) : null;
}
