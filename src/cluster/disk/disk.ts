/**
 * A model of one node's stable storage, without I/O. Both hosts use it, so both lose the same data in a crash.
 * - A save is atomic, and durable once committed.
 * - A *lying* disk keeps acknowledged saves in its *cache*, where the node can read them but a crash loses them. The
 *   next honest save flushes the cache first.
 * - The *undo* record holds the values that the last durable save overwrote. A restart can use it once, to lose or tear
 *   that save (`RestartDisk`). Tearing a save of *n* records keeps the first ⌊n/2⌋, deletes the next, and reverts the
 *   rest.
 */
import type { Saved } from '#protocols/kit/protocol.ts';
import type { DiskAtStart } from '../events/events.ts';
import { LayeredMap, type DiskLayer } from './layers.ts';

/** The prefix of the storage's internal keys, which protocols cannot use. */
export const RESERVED_KEY_PREFIX = '\u0000';

/** A key and JSON, or null to delete. */
export type DiskWrite = readonly [key: string, json: string | null];

export interface DiskSave {
  readonly writes: readonly DiskWrite[];
  /** Whether the disk acknowledges the save without syncing it. */
  readonly lies: boolean;
}

/** Changes to persist atomically. */
export interface DiskChanges {
  /** The new JSON of each changed key; null deletes the record. */
  readonly records: ReadonlyMap<string, string | null>;
  readonly undo: readonly DiskWrite[];
}

/** An immutable snapshot of a disk, which shares most of its data with the disk. */
export interface DiskData {
  readonly layers: readonly DiskLayer[];
  readonly undo: readonly DiskWrite[];
  readonly cache: DiskLayer;
}

/** A disk that holds these records, and has no last save that a restart could lose. */
export function diskWith(records: readonly Saved[]): DiskData {
  const layer = new Map(records.map(({ key, value }) => [key, JSON.stringify(value)]));
  return { layers: [layer], undo: [], cache: new Map() };
}

export class Disk {
  private readonly records: LayeredMap;
  /** The keys of the last save, in order, each with its previous value. */
  private undo: readonly DiskWrite[];
  private readonly cache: Map<string, string | null>;

  constructor(data?: DiskData) {
    this.records = new LayeredMap(data?.layers);
    this.undo = data?.undo ?? [];
    this.cache = new Map(data?.cache);
  }

  save(): DiskData {
    return { layers: this.records.freeze(), undo: this.undo, cache: new Map(this.cache) };
  }

  /** True only if the disk is certainly empty. */
  get isEmpty(): boolean {
    return this.cache.size === 0 && this.records.isEmpty;
  }

  /** Whether the disk or its cache has an entry for this key. */
  holds(key: string): boolean {
    return this.cache.has(key) || this.records.get(key) !== null;
  }

  /** Applies saves in order. @returns the changes that became durable, or `null` */
  commit(saves: readonly DiskSave[]): DiskChanges | null {
    const changed = new Map<string, string | null>();
    return this.applySaves(saves, changed) ? { records: changed, undo: this.undo } : null;
  }

  /**
   * Applies saves in order.
   * @param changed collects the durable changes by key, unless `null`
   * @returns whether any save became durable
   */
  applySaves(saves: readonly DiskSave[], changed: Map<string, string | null> | null): boolean {
    const last = saves.findLastIndex(({ lies }) => !lies);
    for (let i = 0; i < saves.length; i++) {
      const { writes, lies } = saves[i]!;
      if (lies) {
        for (const [key, json] of writes) this.cache.set(key, json);
        continue;
      }
      if (this.cache.size > 0) {
        for (const [key, json] of this.cache) this.put(key, json, changed);
        this.cache.clear();
      }
      // Only the last save can be undone.
      if (i === last) this.undo = writes.map(([key, json]) => this.replace(key, json, changed));
      else for (let at = 0; at < writes.length; at++) this.put(writes[at]![0], writes[at]![1], changed);
    }
    return last >= 0;
  }

  crash(): void {
    this.cache.clear();
  }

  /** Prepares the disk for a node's start. @returns the changes made by a lost or torn save, otherwise `null` */
  start(how: DiskAtStart): DiskChanges | null {
    this.cache.clear();
    if (how === 'erased' || how === 'new') {
      this.records.clear();
      this.undo = [];
    }
    if (how !== 'last-lost' && how !== 'last-torn') return null;
    const changed = new Map<string, string | null>();
    const torn = how === 'last-torn' ? Math.floor(this.undo.length / 2) : 0;
    // Undo in reverse, so that a key written twice ends with its value at the tear.
    for (let i = this.undo.length - 1; i >= torn; i--) this.put(...this.undo[i]!, changed);
    if (how === 'last-torn' && this.undo.length > 0) this.put(this.undo[torn]![0], null, changed);
    this.undo = [];
    return { records: changed, undo: [] };
  }

  /** Returns all records that the node can read, ascending by key. */
  load(): Saved[] {
    return recordsOf(this.records.all(), this.cache);
  }

  loadFrom(durable: Map<string, string>): Saved[] {
    return recordsOf(durable, this.cache);
  }

  private replace(key: string, json: string | null, changed: Map<string, string | null> | null): DiskWrite {
    const before = this.records.get(key);
    this.put(key, json, changed);
    return [key, before];
  }

  private put(key: string, json: string | null, changed: Map<string, string | null> | null): void {
    this.records.set(key, json);
    changed?.set(key, json);
  }
}

/** @throws SyntaxError if a record is not JSON */
function recordsOf(durable: Map<string, string>, cache: DiskLayer): Saved[] {
  const all = new Map(durable);
  for (const [key, json] of cache) {
    if (json === null) all.delete(key);
    else all.set(key, json);
  }
  return [...all.keys()].sort().map((key) => ({ key, value: JSON.parse(all.get(key)!) }));
}
