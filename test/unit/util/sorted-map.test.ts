import { expect, test } from 'vitest';
import { createRandom, nextInteger } from '#util/random.ts';
import { EMPTY_SORTED, findLastSorted, getSorted, sortedEntries, withoutSorted, withSorted } from '#util/sorted-map.ts';
import { sortedSelector, sortedValues, type SortedMap } from '#util/sorted-map.ts';

const KEYS = 2000;

test.each(['ascending', 'descending', 'random'])('every version agrees with a Map after %s changes', (order) => {
  const random = createRandom(1);
  const anyKey = () => nextInteger(random, 0, KEYS);
  const model = new Map<number, number>();
  let map: SortedMap<number, number> = EMPTY_SORTED;
  const versions = [];
  for (let at = 0; at < 3 * KEYS; at++) {
    const key = order === 'random' ? anyKey() : order === 'ascending' ? at % KEYS : KEYS - (at % KEYS);
    // The second third removes keys, which leaves empty nodes for the last third.
    const removes = Math.floor(at / KEYS) === 1;
    map = removes ? withoutSorted(map, key) : withSorted(map, key, at);
    if (removes) model.delete(key);
    else model.set(key, at);
    if (at % 199 === 0) versions.push({ map, entries: [...model].sort(([a], [b]) => a - b) });
  }
  for (const { map: version, entries } of versions) {
    const [first, last] = [anyKey(), anyKey()];
    const within = entries.filter(([key]) => first <= key && key <= last);
    expect(sortedEntries(structuredClone(version))).toEqual(entries);
    expect(sortedEntries(version, [first, last])).toEqual(within);
    expect(findLastSorted(version, (value) => value % 50 === 0, [first, last])).toBe(
      within.findLast(([, value]) => value % 50 === 0)?.[1],
    );
    const found = Array.from({ length: KEYS + 1 }, (_, key) => [key, getSorted(version, key)]);
    expect(found.filter(([, value]) => value !== undefined)).toEqual(entries);
  }
});

test('a selector agrees with a scan of its range, and after a change reads only a small part of the map', () => {
  const random = createRandom(2);
  const anyKey = () => nextInteger(random, 0, 2 * KEYS);
  const highest = (values: readonly number[]) => values.toSorted((a, b) => b - a).slice(0, 2);
  let reads = 0;
  const select = sortedSelector<number, number>((values) => {
    reads += values.length;
    return highest(values);
  });
  let map: SortedMap<number, number> = EMPTY_SORTED;
  for (let at = 0; at < 2 * KEYS; at++) {
    map = at % 5 === 0 ? withoutSorted(map, anyKey()) : withSorted(map, anyKey(), anyKey());
    const range = [anyKey(), anyKey()] as const;
    if (at % 20 === 0) expect(select(map, range)).toEqual(highest(sortedValues(map, range)));
  }
  select(map, [0, Infinity]);
  reads = 0;
  expect(select(withSorted(map, KEYS, Infinity), [0, Infinity])[0]).toBe(Infinity);
  expect(reads).toBeLessThan(sortedValues(map).length / 5);
});
