import type { ComparisonRecord } from '#cluster/run-file/comparison-record.ts';
import type { RecentRun } from '#cluster/replay/timeline.ts';
import type { ComparisonSlot } from './comparison-journal.ts';
import type { RecoveredSession } from './recent-runs.ts';

/** Where a host keeps the autosaved runs and comparisons. */
export interface JournalStore {
  /** Completes “it is kept in”. */
  readonly place: string;
  /** Latest first, without those that are open. */
  list(): Promise<readonly RecentRun[]>;
  recover(id: string): Promise<RecoveredSession>;
  recoverComparison(id: string): Promise<Pick<ComparisonRecord, 'file' | 'process'>>;
  /** Removes a journal that a new one has replaced. */
  supersede(id: string, recovered: Pick<RecoveredSession, 'lost' | 'process'>): Promise<void>;
  discard(id: string): Promise<void>;
  comparisonSlot(): ComparisonSlot;
}
