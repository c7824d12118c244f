/**
 * A sparse map that may have a size limit, beyond which it evicts its oldest key. Forks are copy-on-write (paged.ts),
 * and the map is plain data that `structuredClone` can copy.
 */
import { createArchive, createPaged, deletePaged, forkPaged, getPaged, setPaged } from './paged.ts';
import type { Paged } from './paged.ts';

export interface Bounded<T> {
  readonly records: Paged<T>;
  /** The most records that are kept; `Infinity` for all. */
  readonly max: number;
  /** The keys, indexed by insertion order. Empty without a limit. */
  readonly order: Paged<number>;
  /** Positions in `order` of the oldest key and of the next key to be inserted. */
  first: number;
  next: number;
}

export function createBounded<T>(max: number): Bounded<T> {
  return { records: max === Infinity ? createArchive() : createPaged(), max, order: createPaged(), first: 0, next: 0 };
}

/** Returns an independent, copy-on-write copy of the map. */
export function forkBounded<T>(bounded: Bounded<T>): Bounded<T> {
  const { records, max, order, first, next } = bounded;
  return { records: forkPaged(records), max, order: forkPaged(order), first, next };
}

/** Returns the record for a key, which must be a non-negative integer. */
export function getBounded<T>(bounded: Bounded<T>, key: number): T | undefined {
  return getPaged(bounded.records, key);
}

/** Inserts or replaces a record. @returns the evicted key, or -1 */
export function setBounded<T>(bounded: Bounded<T>, key: number, record: T): number {
  const { records, order, max } = bounded;
  const mayEvict = max < Infinity && getPaged(records, key) === undefined;
  setPaged(records, key, record);
  if (!mayEvict) return -1;
  setPaged(order, bounded.next++, key);
  if (bounded.next - bounded.first <= max) return -1;
  const oldest = getPaged(order, bounded.first)!;
  deletePaged(order, bounded.first++);
  deletePaged(records, oldest);
  return oldest;
}
