import type { DiskWrite } from '../disk/disk.ts';
import type { NodeConditions } from '../network/faults/fault.ts';
import type { Effect, NodeSetup, NodeView, Saved } from '#protocols/kit/protocol.ts';
import type { Backend } from './backend.ts';
import type { PendingInput } from './inputs.ts';
import type { SyncQueueData } from './sync-queue.ts';
import type { TimersData } from './timers.ts';

/** A step that waits for a slow disk: its unsynced writes, and its effects from index `next` on. */
export interface SuspendedStep {
  readonly effects: readonly Effect<unknown>[];
  readonly next: number;
  readonly writes: readonly DiskWrite[];
  /** The view from before the step; `null` to show the current state. */
  readonly before: NodeView | null;
}

/** An immutable, cloneable snapshot of a node between two batches. */
export interface RunnerData {
  readonly setup: NodeSetup<unknown>;
  readonly state: unknown;
  readonly stored: readonly Saved[];
  readonly timers: TimersData;
  readonly self: readonly unknown[];
  readonly inputs: readonly PendingInput[];
  readonly held: SuspendedStep | null;
  readonly queue: SyncQueueData;
  readonly backend: Backend;
  readonly conditions: NodeConditions;
  readonly blockedUntil: number;
  readonly frozenUntil: number;
  readonly now: number;
  readonly byHand: boolean;
}

/** Whether the node has taken an input whose effects are not all out yet, or has one waiting. */
export function isMidStep({ held, queue, backend, self, inputs }: RunnerData): boolean {
  return held !== null || queue.saves.length + backend.results.length + self.length + inputs.length > 0;
}
