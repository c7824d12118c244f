/**
 * The key-value state machine (get, put, cas). Keys are never deleted, so only their number needs a bound. Entries are
 * immutable, so that forks share them (paged.ts).
 */
import { createPaged, forkPaged, getPaged, pagedEntries, setPaged } from '#util/paged.ts';
import type { Paged } from '#util/paged.ts';
import { mix } from '#util/random.ts';

/** A put that would exceed this number of keys is refused. */
export const KEYS_MAX = 1_000;
const LATEST_COUNT = 12;
const BUCKETS = 1_024;

export interface RegisterEntry {
  readonly key: string;
  readonly value: string;
  /** The transaction that wrote the entry; 0 for none. */
  readonly transaction: number;
  /** The write's position among all writes. */
  readonly written: number;
}

export interface Register {
  readonly buckets: Paged<readonly RegisterEntry[]>;
  count: number;
  written: number;
  /** The most recently written keys, newest first. */
  latest: readonly string[];
}

export function createRegister(): Register {
  return { buckets: createPaged(), count: 0, written: 0, latest: [] };
}

export function forkRegister(register: Register): Register {
  return { ...register, buckets: forkPaged(register.buckets) };
}

export function entryOf(register: Register, key: string): RegisterEntry | null {
  return getPaged(register.buckets, bucketOf(key))?.find((entry) => entry.key === key) ?? null;
}

export function hasRoom(register: Register, keys: readonly string[]): boolean {
  if (register.count + keys.length <= KEYS_MAX) return true;
  const fresh = new Set(keys.filter((key) => entryOf(register, key) === null));
  return register.count + fresh.size <= KEYS_MAX;
}

/** The caller must check `hasRoom` first. @param transaction 0 for none */
export function writeEntry(register: Register, key: string, value: string, transaction: number): void {
  const bucket = bucketOf(key);
  const entries = getPaged(register.buckets, bucket) ?? [];
  const others = entries.filter((entry) => entry.key !== key);
  if (others.length === entries.length) register.count++;
  register.written++;
  setPaged(register.buckets, bucket, [...others, { key, value, transaction, written: register.written }]);
  const latest = [key];
  for (const other of register.latest) if (latest.length < LATEST_COUNT && other !== key) latest.push(other);
  register.latest = latest;
}

export function entriesInOrder(register: Register): RegisterEntry[] {
  return [...pagedEntries(register.buckets)].flatMap(([, entries]) => entries).sort((a, b) => a.written - b.written);
}

export function latestEntries(register: Register): RegisterEntry[] {
  return register.latest.map((key) => entryOf(register, key)!);
}

function bucketOf(key: string): number {
  let hash = 0;
  for (let i = 0; i < key.length; i++) hash = (Math.imul(hash, 31) + key.charCodeAt(i)) | 0;
  return mix(hash) % BUCKETS;
}
