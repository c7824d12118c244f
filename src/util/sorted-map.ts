/**
 * An immutable map in key order: a B-tree whose versions share their unchanged nodes, so that a change and a look-up take
 * logarithmic time, and a checkpoint none. Unlike a library's classes, it is plain data that can pass between threads.
 */
type Key = number | string;

/** In a branch, each key is a lower bound of its child's keys. */
export type SortedMap<K extends Key, V> =
  | { readonly isLeaf: true; readonly keys: readonly K[]; readonly items: readonly V[] }
  | { readonly isLeaf: false; readonly keys: readonly K[]; readonly items: readonly SortedMap<K, V>[] };

const NODE_MAX = 32;

export const EMPTY_SORTED: SortedMap<never, never> = { isLeaf: true, keys: [], items: [] };

/** Returns the index of the last key that is at most `key`, or -1. */
function indexOf<K extends Key>(keys: readonly K[], key: K): number {
  let high = keys.length - 1;
  // Most look-ups are for the latest key.
  if (high < 0 || keys[high]! <= key) return high;
  for (let low = 0; low < high;) {
    const middle = (low + high) >> 1;
    if (keys[middle]! <= key) low = middle + 1;
    else high = middle;
  }
  return high - 1;
}

export function getSorted<K extends Key, V>(map: SortedMap<K, V>, key: K): V | undefined {
  const at = indexOf(map.keys, key);
  if (at < 0) return undefined;
  if (!map.isLeaf) return getSorted(map.items[at]!, key);
  return map.keys[at] === key ? map.items[at] : undefined;
}

export function withSorted<K extends Key, V>(map: SortedMap<K, V>, key: K, value: V): SortedMap<K, V> {
  // Many maps never get a second entry, and `toSpliced` is slow.
  if (map.isLeaf && map.keys.length === 0) return { isLeaf: true, keys: [key], items: [value] };
  const items = split(inserted(map, key, value));
  return items.length === 1 ? items[0]! : { isLeaf: false, keys: items.map(({ keys }) => keys[0]!), items };
}

function inserted<K extends Key, V>(map: SortedMap<K, V>, key: K, value: V): SortedMap<K, V> {
  const { isLeaf, keys, items } = map;
  const at = indexOf(keys, key);
  if (isLeaf && at >= 0 && keys[at] === key) return { isLeaf, keys, items: items.with(at, value) };
  if (isLeaf) return { isLeaf, keys: keys.toSpliced(at + 1, 0, key), items: items.toSpliced(at + 1, 0, value) };
  const child = Math.max(0, at);
  const parts = split(inserted(items[child]!, key, value));
  const bounds = parts.map((part) => part.keys[0]!);
  return { isLeaf, keys: keys.toSpliced(child, 1, ...bounds), items: items.toSpliced(child, 1, ...parts) };
}

function split<K extends Key, V>(map: SortedMap<K, V>): SortedMap<K, V>[] {
  const { isLeaf, keys, items } = map;
  if (keys.length <= NODE_MAX) return [map];
  const part = (from: number, to?: number) =>
    ({ isLeaf, keys: keys.slice(from, to), items: items.slice(from, to) }) as SortedMap<K, V>;
  return [part(0, NODE_MAX / 2), part(NODE_MAX / 2)];
}

/** Nodes are not merged, because removals are rare. */
export function withoutSorted<K extends Key, V>(map: SortedMap<K, V>, key: K): SortedMap<K, V> {
  const { isLeaf, keys, items } = map;
  const at = indexOf(keys, key);
  if (at < 0) return map;
  if (!isLeaf) return { isLeaf, keys, items: items.with(at, withoutSorted(items[at]!, key)) };
  return keys[at] === key ? { isLeaf, keys: keys.toSpliced(at, 1), items: items.toSpliced(at, 1) } : map;
}

/** Returns the value with the highest key that fits, among the keys from `first` to `last` if they are given. */
export function findLastSorted<K extends Key, V>(
  { isLeaf, keys, items }: SortedMap<K, V>,
  fits: (value: V, key: K) => boolean = () => true,
  range?: readonly [first: K, last: K],
): V | undefined {
  for (let at = range ? indexOf(keys, range[1]) : keys.length - 1; at >= 0; at--) {
    const isBelow = range !== undefined && keys[at]! < range[0];
    if (isLeaf && !isBelow && fits(items[at]!, keys[at]!)) return items[at];
    const found = isLeaf ? undefined : findLastSorted(items[at]!, fits, range);
    if (found !== undefined || isBelow) return found;
  }
  return undefined;
}

/** Returns the entries in ascending order: all, or those from `first` to `last`. */
export function sortedEntries<K extends Key, V>(map: SortedMap<K, V>, range?: readonly [first: K, last: K]): [K, V][] {
  const entries: [K, V][] = [];
  const collect = (value: V, key: K): boolean => {
    entries.push([key, value]);
    return false;
  };
  findLastSorted(map, collect, range);
  return entries.reverse();
}

export function sortedValues<K extends Key, V>(map: SortedMap<K, V>, range?: readonly [first: K, last: K]): V[] {
  return sortedEntries(map, range).map(([, value]) => value);
}

/**
 * Returns a function that selects a few values from a range of keys. It remembers what each node has yielded, so after a
 * change it reads only the new nodes.
 * @param select takes values in key order. Applying it to parts of them first must not change its result.
 */
export function sortedSelector<K extends Key, V>(select: (values: readonly V[]) => readonly V[]) {
  const known = new WeakMap<SortedMap<K, V>, readonly V[]>();
  const ofWhole = (map: SortedMap<K, V>): readonly V[] => {
    if (!known.has(map)) known.set(map, select(map.isLeaf ? map.items : map.items.flatMap(ofWhole)));
    return known.get(map)!;
  };
  return function ofRange({ isLeaf, keys, items }: SortedMap<K, V>, range: readonly [first: K, last: K]): readonly V[] {
    const [low, high] = [indexOf(keys, range[0]), indexOf(keys, range[1])];
    if (isLeaf) return select(items.slice(keys[low] === range[0] ? low : low + 1, high + 1));
    const children = items.slice(Math.max(0, low), high + 1);
    const isAtEdge = (at: number): boolean => at === 0 || at === children.length - 1;
    return select(children.flatMap((child, at) => (isAtEdge(at) ? ofRange(child, range) : ofWhole(child))));
  };
}
