/** What a node has reported By hand, by entry. A name is a path, such as `learner/12`, whose numbers sort by value. */
import type { Json } from '#util/json.ts';
import { getSorted, withoutSorted, withSorted, type SortedMap } from '#util/sorted-map.ts';

export type Standing = SortedMap<string, Json>;

const DIGITS = String(Number.MAX_SAFE_INTEGER).length;

const keyOf = (name: string): string =>
  name.includes('/') ? name.replace(/\d+/g, (number) => number.padStart(DIGITS, '0')) : name;

export function entryIn<Entry>(standing: Standing, name: string): Entry | undefined {
  return getSorted(standing, keyOf(name)) as Entry | undefined;
}

/** @param value `null` removes the entry */
export function withReported(standing: Standing, name: string, value: Json): Standing {
  return value === null ? withoutSorted(standing, keyOf(name)) : withSorted(standing, keyOf(name), value);
}

/** Returns the range of the keys below a path that ends in `/`. */
export function rangeBelow(path: string): readonly [string, string] {
  const key = keyOf(path);
  return [key, `${key}~`];
}

export const rangeBetween = (first: string, last: string): readonly [string, string] => [keyOf(first), keyOf(last)];
