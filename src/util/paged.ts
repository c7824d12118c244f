/**
 * A sparse map from integers to records, stored in copy-on-write pages of 64, so a fork costs one entry per page. The
 * map is plain data that `structuredClone` can copy. Never mutate a record: forks may share it.
 *
 * An *archive* is such a map for a whole run's history. It compresses all but its latest pages, which then cost a fork
 * nothing, and expands a page again when it is used.
 */
import { compact, expand, type Compact } from './compact.ts';
import { EMPTY_SORTED, getSorted, sortedEntries, withoutSorted, withSorted, type SortedMap } from './sorted-map.ts';

export const PAGE_SIZE = 64;
/** The number of pages that a growing archive leaves expanded. */
const RECENT_PAGES = 32;
/** The same while old pages are rewritten. It is higher, so that pages in use are not compressed again and again. */
const REWRITTEN_PAGES = 128;
/** The number of old pages that stay expanded after they were only read. */
const RESTORED_PAGES = 32;
/** The owner of a page that has not changed since it was expanded. */
const ARCHIVED = {};

interface Page<T> {
  /** Token of the map that may write to this page. Any other map must copy the page first. */
  readonly owner: object;
  count: number;
  readonly records: (T | undefined)[];
}

export interface Paged<T> {
  /** This map's ownership token, compared by identity. A fork gives both maps new tokens. */
  owner: object;
  /** The non-empty pages, by page number. An archive has only its expanded pages here, oldest first. */
  pages: Map<number, Page<T>>;
  /** An archive's compressed pages. One that is also in `pages` may be outdated. */
  archived?: SortedMap<number, Compact>;
}

export function createPaged<T>(): Paged<T> {
  return { owner: {}, pages: new Map() };
}

/**
 * Creates an archive. Its records must be plain data (compact.ts). Writing one record may replace any other by a copy,
 * so a record that has an owner may be mutated only until the next write.
 */
export function createArchive<T>(): Paged<T> {
  return { owner: {}, pages: new Map(), archived: EMPTY_SORTED };
}

/** Returns an independent, copy-on-write copy of the map. */
export function forkPaged<T>(paged: Paged<T>): Paged<T> {
  paged.owner = {};
  const [pages, { archived }] = [new Map(paged.pages), paged];
  return archived === undefined ? { owner: {}, pages } : { owner: {}, pages, archived };
}

/** Returns the record for a key, which must be a non-negative integer. */
export function getPaged<T>(paged: Paged<T>, key: number): T | undefined {
  return pageAt(paged, pageOf(key))?.records[key % PAGE_SIZE];
}

export function setPaged<T>(paged: Paged<T>, key: number, record: T): void {
  const page = writable(paged, pageOf(key));
  const at = key % PAGE_SIZE;
  if (page.records[at] === undefined) page.count++;
  page.records[at] = record;
}

export function deletePaged<T>(paged: Paged<T>, key: number): void {
  const number = pageOf(key);
  const at = key % PAGE_SIZE;
  if (pageAt(paged, number)?.records[at] === undefined) return;
  const page = writable(paged, number);
  page.records[at] = undefined;
  if (--page.count > 0) return;
  paged.pages.delete(number);
  if (paged.archived !== undefined) paged.archived = withoutSorted(paged.archived, number);
}

export function clearPaged<T>(paged: Paged<T>): void {
  paged.pages = new Map();
  if (paged.archived !== undefined) paged.archived = EMPTY_SORTED;
}

export function* pagedEntries<T>(paged: Paged<T>, first = 0): Generator<readonly [number, T], void> {
  const firstPage = pageOf(first);
  for (const number of pageNumbers(paged, firstPage)) {
    const { records } = paged.pages.get(number) ?? archivedPage(paged, number)!;
    for (let at = number === firstPage ? first % PAGE_SIZE : 0; at < PAGE_SIZE; at++) {
      const record = records[at];
      if (record !== undefined) yield [number * PAGE_SIZE + at, record];
    }
  }
}

/** The result holds the highest `count` keys, in descending order. */
export function latestPaged<T>(paged: Paged<T>, count: number): number[] {
  const latest: number[] = [];
  for (const number of pageNumbers(paged, 0).reverse()) {
    const { records } = pageAt(paged, number)!;
    for (let at = PAGE_SIZE - 1; at >= 0; at--) {
      if (latest.length === count) return latest;
      if (records[at] !== undefined) latest.push(number * PAGE_SIZE + at);
    }
  }
  return latest;
}

function pageOf(key: number): number {
  return Math.floor(key / PAGE_SIZE);
}

/** Returns the numbers of the non-empty pages from `first` on, ascending. */
function pageNumbers<T>({ pages, archived }: Paged<T>, first: number): number[] {
  const numbers = [...pages.keys()].filter((number) => number >= first);
  if (archived !== undefined)
    for (const [number] of sortedEntries(archived, [first, Infinity])) if (!pages.has(number)) numbers.push(number);
  return numbers.sort((a, b) => a - b);
}

function pageAt<T>(paged: Paged<T>, number: number): Page<T> | undefined {
  return paged.pages.get(number) ?? (paged.archived === undefined ? undefined : restore(paged, number));
}

function restore<T>(paged: Paged<T>, number: number): Page<T> | undefined {
  const page = archivedPage(paged, number);
  if (page === undefined) return undefined;
  const restored = [...paged.pages].filter(([, { owner }]) => owner === ARCHIVED);
  if (restored.length >= RESTORED_PAGES) paged.pages.delete(restored[0]![0]);
  paged.pages.set(number, page);
  return page;
}

function archivedPage<T>({ archived }: Paged<T>, number: number): Page<T> | undefined {
  const found = getSorted(archived!, number);
  if (found === undefined) return undefined;
  const records = expand(found) as (T | undefined)[];
  return { owner: ARCHIVED, count: records.filter((record) => record !== undefined).length, records };
}

/** Compresses the oldest pages beyond `max`, but only two at once. So the work is bounded by the number of writes. */
function archiveOldest<T>(paged: Paged<T>, max: number): void {
  let allowed = 2;
  for (const [number, { owner, records }] of paged.pages) {
    if (paged.pages.size <= max || allowed === 0) return;
    paged.pages.delete(number);
    if (owner === ARCHIVED) continue;
    paged.archived = withSorted(paged.archived!, number, compact(records));
    allowed--;
  }
}

function writable<T>(paged: Paged<T>, number: number): Page<T> {
  const page = pageAt(paged, number);
  if (page?.owner === paged.owner) return page;
  const own: Page<T> =
    page === undefined
      ? { owner: paged.owner, count: 0, records: new Array<T | undefined>(PAGE_SIZE).fill(undefined) }
      : { owner: paged.owner, count: page.count, records: page.records.slice() };
  if (paged.archived !== undefined) archiveOldest(paged, page === undefined ? RECENT_PAGES : REWRITTEN_PAGES);
  paged.pages.set(number, own);
  return own;
}
