/**
 * How a protocol lets saves share a sync on a slow disk. The protocol saves as usual, and the host queues the saves
 * (simulator/runner/sync-queue.ts). They still become durable one by one and in order, so a crash leaves a prefix.
 */
import type { Json } from '#util/json.ts';

/**
 * `serial`: every save has its own sync. `group`: the node takes all waiting inputs, then waits for one sync.
 * `background`: the node also takes inputs during the sync.
 */
export type SyncMode = 'serial' | 'group' | 'background';

export interface SyncSettings {
  /** @default serial */
  readonly syncMode?: SyncMode;
  /** The pause between two commits of the state machine's own file, µs. @default 0: it has no such file */
  readonly backendInterval?: number;
}

/** The host calls these for servers only. */
export interface SyncRules<State, Message, Effect> {
  settings(state: State): SyncSettings;
  /**
   * Returns values that stay identical while the server merely extends its log; `null` outside normal operation. A step
   * that changes one is a *barrier*: its effects wait for all earlier saves, and then run as in `serial` mode.
   */
  steadyState(state: State): readonly unknown[] | null;
  /** Whether a message tells what is on the disk, and so must wait for all earlier saves. */
  awaitsSync(message: Message): boolean;
  /**
   * Whether a record is a log entry. A shared sync without any holds only snapshots, and takes no time: real servers
   * write those to other files, without delaying the log.
   */
  isEntry(record: { readonly key: string; readonly value: Json }): boolean;
  /** Whether a message carries a result of the state machine. */
  isResult(message: Message): boolean;
  /** Returns the last slot that the server has saved, synced or not. */
  lastSaved(state: State): number;
  /** Limits the slots for which the server may count its own copy. `undefined` lifts the limit. */
  setDurable(state: State, slot: number | undefined): void;
  /** Lets the server act on a raised limit. */
  onDurable(state: State): Effect[];
}
