/** The world's copy of a node's disk, used to display a node that is down. It follows the rules of disk/disk.ts. */
import type { Saved } from '#protocols/kit/protocol.ts';
import { clearPaged, createArchive, deletePaged, forkPaged, pagedEntries, setPaged, type Paged } from '#util/paged.ts';
import type { DiskAtStart } from '../events/events.ts';

/** The number of slots remembered per node; the oldest are evicted. */
const SLOTS_MAX = 128;

/** Returns a record's slot, or 0 if it has none. Records without a slot are never evicted. */
type SlotOf = (record: Saved) => number;

export interface NodeDisk {
  /** Records by slot. `others` holds those without a slot, by key. */
  readonly slots: Map<number, Saved>;
  readonly others: Map<string, Saved>;
  /** The records evicted from `slots`; absent if they are forgotten. Only `durableRecordsOf` returns them. */
  readonly older?: Paged<Saved>;
  /** The last save, which a restart can lose or tear. */
  last: readonly Saved[];
  /** The records that a lying disk has acknowledged but not synced. */
  readonly cache: Map<string, Saved>;
}

export function createNodeDisk(forgets = true): NodeDisk {
  const disk: NodeDisk = { slots: new Map(), others: new Map(), last: [], cache: new Map() };
  return forgets ? disk : { older: createArchive(), ...disk };
}

export function forkNodeDisk({ slots, others, older, last, cache }: NodeDisk): NodeDisk {
  const disk = { slots: new Map(slots), others: new Map(others), last, cache: new Map(cache) };
  return older === undefined ? disk : { older: forkPaged(older), ...disk };
}

export function writeNodeDisk(disk: NodeDisk, slotOf: SlotOf, records: readonly Saved[], lies: boolean): void {
  if (lies) {
    for (const record of records) disk.cache.set(record.key, record);
    return;
  }
  for (const record of disk.last) put(disk, slotOf, record);
  if (disk.cache.size > 0) {
    for (const record of disk.cache.values()) put(disk, slotOf, record);
    disk.cache.clear();
  }
  disk.last = records;
}

/** Returns whether the node finds nothing of what it had saved. */
export function restartNodeDisk(disk: NodeDisk, slotOf: SlotOf, how: DiskAtStart): boolean {
  const mayEmpty = (how !== 'kept' || disk.cache.size > 0) && readableRecordsOf(disk, slotOf).length > 0;
  loseAtRestart(disk, slotOf, how);
  return mayEmpty && durableRecordsOf(disk, slotOf).length === 0;
}

function loseAtRestart(disk: NodeDisk, slotOf: SlotOf, how: DiskAtStart): void {
  disk.cache.clear();
  if (how === 'kept') return;
  const { last } = disk;
  disk.last = [];
  if (how === 'new' || how === 'erased') {
    disk.slots.clear();
    disk.others.clear();
    if (disk.older !== undefined) clearPaged(disk.older);
  } else if (how === 'last-torn' && last.length > 0) {
    const torn = Math.floor(last.length / 2);
    for (const record of last.slice(0, torn)) put(disk, slotOf, record);
    put(disk, slotOf, { key: last[torn]!.key, value: null });
  }
}

function put({ slots, others, older }: NodeDisk, slotOf: SlotOf, record: Saved): void {
  const slot = slotOf(record);
  if (older !== undefined && slot > 0 && !slots.has(slot)) deletePaged(older, slot);
  if (slot === 0) {
    if (record.value === null) others.delete(record.key);
    else others.set(record.key, record);
  } else if (record.value === null) slots.delete(slot);
  else {
    slots.set(slot, record);
    if (slots.size <= SLOTS_MAX) return;
    const oldest = slots.keys().next().value!;
    if (older !== undefined) setPaged(older, oldest, slots.get(oldest)!);
    slots.delete(oldest);
  }
}

export function durableRecordsOf(disk: NodeDisk, slotOf: SlotOf): readonly Saved[] {
  const now = forkNodeDisk(disk);
  for (const record of disk.last) put(now, slotOf, record);
  const older = now.older === undefined ? [] : Array.from(pagedEntries(now.older), ([, record]) => record);
  return [...now.others.values(), ...older, ...now.slots.values()];
}

export function durableRecordAt(disk: NodeDisk, slotOf: SlotOf, slot: number): Saved | undefined {
  const record = disk.last.findLast((one) => slotOf(one) === slot) ?? disk.slots.get(slot);
  return record?.value === null ? undefined : record;
}

/** Returns the records that a running node can read, also from a lying disk's cache. @param slot @default every slot */
export function readableRecordsOf(disk: NodeDisk, slotOf: SlotOf, slot?: number): readonly Saved[] {
  const own = slot === undefined ? [...disk.slots.values()] : slot > 0 ? [disk.slots.get(slot) ?? []].flat() : [];
  const records = new Map(slot ? [] : disk.others);
  for (const record of own) records.set(record.key, record);
  for (const record of [...disk.last, ...disk.cache.values()]) {
    if (record.value === null) records.delete(record.key);
    else if (slot === undefined || slotOf(record) === slot) records.set(record.key, record);
  }
  return [...records.values()];
}
