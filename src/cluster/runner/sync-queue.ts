/** The saves that wait for a shared sync, oldest first. See kit/syncing.ts. */
import type { DiskWrite } from '../disk/disk.ts';
import type { Effect } from '#protocols/kit/protocol.ts';
import { assert } from '#util/assert.ts';

export interface QueuedSave {
  /** Empty if the step only waits for earlier saves. */
  readonly writes: readonly DiskWrite[];
  /** The effects that follow once the save is durable. */
  readonly effects: readonly Effect<unknown>[];
  /** The last slot that is durable then. */
  readonly slot: number;
  readonly hasEntries: boolean;
}

export interface SyncQueueData {
  readonly saves: readonly QueuedSave[];
  readonly syncing: number;
  readonly due: number;
  readonly blocks: boolean;
}

export class SyncQueue {
  private readonly saves: QueuedSave[];
  /** How many of the oldest saves the running sync covers; 0 if no sync is running. */
  syncing: number;
  /** When the latest sync ends, µs. */
  due: number;
  /** Whether the node takes no input until the queue is empty. */
  blocks: boolean;

  constructor(data?: SyncQueueData) {
    this.saves = [...(data?.saves ?? [])];
    this.syncing = data?.syncing ?? 0;
    this.due = data?.due ?? 0;
    this.blocks = data?.blocks ?? false;
  }

  save(): SyncQueueData {
    return { saves: [...this.saves], syncing: this.syncing, due: this.due, blocks: this.blocks };
  }

  get isEmpty(): boolean {
    return this.saves.length === 0;
  }

  get hasEntries(): boolean {
    return this.saves.some(({ hasEntries }) => hasEntries);
  }

  add(writes: readonly DiskWrite[], slot: number, hasEntries: boolean): void {
    // With nothing to write, the running sync is enough.
    if (writes.length === 0 && this.syncing === this.saves.length) this.syncing++;
    this.saves.push({ writes, slot, hasEntries, effects: [] });
  }

  /** Holds an effect back until the newest save is durable. */
  defer(effect: Effect<unknown>): void {
    const last = this.saves.pop()!;
    this.saves.push({ ...last, effects: [...last.effects, effect] });
  }

  /** Starts a sync of the queued saves. Later saves need the next one. */
  startSync(due: number): void {
    this.syncing = this.saves.length;
    this.due = due;
  }

  takeSynced(): QueuedSave {
    assert(this.syncing > 0, 'a save becomes durable only through a sync');
    this.syncing--;
    this.blocks &&= this.saves.length > 1;
    return this.saves.shift()!;
  }
}

/** Whether two results of `SyncRules.steadyState` show that a step was no barrier. */
export function isSteady(before: readonly unknown[], after: readonly unknown[] | null): boolean {
  return after !== null && before.every((value, i) => value === after[i]);
}
