/**
 * Reconstructs each node's disk from a run's events: the disk's contents whenever the node starts, and when each save
 * was synced.
 */
import { conditionsOf } from '../network/faults/conditions.ts';
import type { FaultSettings } from '../network/faults/fault.ts';
import { Disk, diskWith, type DiskData } from '../disk/disk.ts';
import type { DiskAtStart } from '../events/events.ts';
import { Reader } from '#util/codec.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { SaveJournal, writesIn } from './save-journal.ts';

interface Storage {
  readonly disk: Disk;
  readonly faults: Map<string, FaultSettings>;
  slow: boolean;
  lies: boolean;
  /** The encoded saves that a slow disk has not synced yet, oldest first. */
  waiting: Uint8Array[];
  /** Saves that are synced but not yet applied to `disk`. */
  readonly synced: SaveJournal;
}

export type EventDisksData = readonly {
  readonly node: NodeId;
  readonly disk: DiskData;
  readonly faults: readonly (readonly [string, FaultSettings])[];
  readonly waiting: readonly Uint8Array[];
}[];

export class EventDisks {
  private readonly storages = new Map<NodeId, Storage>();

  constructor(data: EventDisksData = []) {
    for (const { node, disk, faults, waiting } of data) {
      const storage = createStorage(new Disk(disk), new Map(faults), [...waiting]);
      setConditions(storage);
      this.storages.set(node, storage);
    }
  }

  save(): EventDisksData {
    return [...this.storages].map(([node, storage]) => {
      const { disk, faults, waiting } = storage;
      storage.synced.flush();
      return { node, disk: disk.save(), faults: [...faults], waiting: [...waiting] };
    });
  }

  setInitialRecords(node: NodeId, records: readonly Saved[]): void {
    this.storages.set(node, createStorage(new Disk(diskWith(records)), new Map(), []));
  }

  start(node: NodeId, how: DiskAtStart): readonly Saved[] {
    const storage = this.storageOf(node);
    const { disk } = storage;
    storage.synced.flush();
    // A new disk is already empty, or holds the scenario's initial records.
    if (how !== 'new') disk.start(how);
    return disk.load();
  }

  /**
   * Records a save. `bytes[from … to)` holds the record count, then the records.
   * @returns whether the disk reports the sync immediately
   */
  saved(node: NodeId, bytes: Uint8Array, from: number, to: number): boolean {
    const storage = this.storageOf(node);
    if (this.isSlow(node)) {
      storage.waiting.push(bytes.slice(from, to));
      return false;
    }
    sync(storage, bytes, from, to);
    return true;
  }

  private isSlow(node: NodeId): boolean {
    const { slow, waiting } = this.storageOf(node);
    return slow || waiting.length > 0;
  }

  /** Completes a slow disk's sync. Returns the oldest pending save, or null if there was none. */
  synced(node: NodeId): Uint8Array | null {
    const storage = this.storageOf(node);
    const waiting = storage.waiting.shift() ?? null;
    if (waiting !== null) sync(storage, waiting, 0, waiting.length);
    return waiting;
  }

  fault(node: NodeId, fault: string, settings: FaultSettings): void {
    const storage = this.storageOf(node);
    storage.faults.set(fault, settings);
    setConditions(storage);
  }

  crash(node: NodeId): void {
    const storage = this.storageOf(node);
    storage.waiting = [];
    storage.synced.flush();
    storage.disk.crash();
  }

  removed(node: NodeId): void {
    this.storages.delete(node);
  }

  private storageOf(node: NodeId): Storage {
    let storage = this.storages.get(node);
    if (storage === undefined) {
      storage = createStorage(new Disk(), new Map(), []);
      this.storages.set(node, storage);
    }
    return storage;
  }
}

function createStorage(disk: Disk, faults: Storage['faults'], waiting: Uint8Array[]): Storage {
  return { disk, faults, slow: false, lies: false, waiting, synced: new SaveJournal(disk) };
}

function sync({ disk, lies, synced }: Storage, bytes: Uint8Array, from: number, to: number): void {
  if (!lies) return synced.add(bytes, from, to);
  synced.flush();
  const reader = new Reader(bytes, from, to);
  reader.uint();
  disk.applySaves([{ writes: writesIn(reader), lies }], null);
}

function setConditions(storage: Storage): void {
  const { diskDelay, diskLies } = conditionsOf(Object.fromEntries(storage.faults));
  storage.slow = diskDelay > 0;
  storage.lies = diskLies;
}
