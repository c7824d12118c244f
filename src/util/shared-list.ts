/**
 * An immutable list: a B-tree whose versions share their unchanged nodes, so that a change takes logarithmic time.
 * Unlike a library's classes, it is plain data that can pass between threads. sorted-map.ts is the same for keys.
 */
export type SharedList<T> =
  | { readonly isLeaf: true; readonly length: number; readonly items: readonly T[] }
  | { readonly isLeaf: false; readonly length: number; readonly items: readonly SharedList<T>[] };

const NODE_MAX = 48;

const leafOf = <T>(items: readonly T[]): SharedList<T> => ({ isLeaf: true, length: items.length, items });

function branchOf<T>(items: readonly SharedList<T>[]): SharedList<T> {
  return { isLeaf: false, length: items.reduce((sum, { length }) => sum + length, 0), items };
}

/** Splits a node that is too large into parts that have room to grow. */
function split<T>(list: SharedList<T>): SharedList<T>[] {
  if (list.items.length <= NODE_MAX) return [list];
  const count = Math.floor((2 * list.items.length) / NODE_MAX);
  return Array.from({ length: count }, (_, part) => {
    const [from, to] = [part, part + 1].map((edge) => Math.floor((edge * list.items.length) / count));
    return list.isLeaf ? leafOf(list.items.slice(from, to)) : branchOf(list.items.slice(from, to));
  });
}

function rootOf<T>(list: SharedList<T>): SharedList<T> {
  return list.items.length <= NODE_MAX ? list : rootOf(branchOf(split(list)));
}

export const sharedListOf = <T>(items: readonly T[]): SharedList<T> => rootOf(leafOf(items));

export function itemsOf<T>(list: SharedList<T>): readonly T[] {
  return list.isLeaf ? list.items : list.items.flatMap(itemsOf);
}

/** Returns the child that holds an index, and the index within it. It starts at the end, where most work is. */
function childAt<T>(children: readonly SharedList<T>[], length: number, index: number): [child: number, index: number] {
  let [child, start] = [children.length, length];
  do start -= children[--child]!.length;
  while (child > 0 && index < start);
  return [child, index - start];
}

export function itemAt<T>(list: SharedList<T>, index: number): T | undefined {
  if (list.isLeaf) return list.items[index];
  const [child, within] = childAt(list.items, list.length, index);
  return itemAt(list.items[child]!, within);
}

export function withItem<T>(list: SharedList<T>, index: number, item: T): SharedList<T> {
  if (list.isLeaf) return leafOf(list.items.with(index, item));
  const [child, within] = childAt(list.items, list.length, index);
  return { ...list, items: list.items.with(child, withItem(list.items[child]!, within, item)) };
}

export function withInserted<T>(list: SharedList<T>, index: number, item: T): SharedList<T> {
  const into = (node: SharedList<T>, at: number): SharedList<T> => {
    if (node.isLeaf) return leafOf(node.items.toSpliced(at, 0, item));
    const [child, within] = childAt(node.items, node.length, at);
    return branchOf(node.items.toSpliced(child, 1, ...split(into(node.items[child]!, within))));
  };
  return rootOf(into(list, index));
}

/** Sums up lists, and searches them by their summaries. It remembers each node's, so after a change it reads only new nodes. */
export class ListSummaries<T, Summary> {
  readonly #known = new WeakMap<SharedList<T>, Summary>();
  readonly #ofItem: (item: T) => Summary;
  readonly #merge: (parts: readonly Summary[]) => Summary;

  constructor(ofItem: (item: T) => Summary, merge: (parts: readonly Summary[]) => Summary) {
    this.#ofItem = ofItem;
    this.#merge = merge;
  }

  of(list: SharedList<T>): Summary {
    if (!this.#known.has(list)) {
      const parts = list.isLeaf ? list.items.map(this.#ofItem) : list.items.map((child) => this.of(child));
      this.#known.set(list, this.#merge(parts));
    }
    return this.#known.get(list)!;
  }

  /**
   * Yields the indices of the items before `end` whose summary fits, descending.
   * @param fits must hold for a merged summary if it holds for one of its parts
   */
  *find(
    list: SharedList<T>,
    fits: (summary: Summary) => boolean,
    end = Infinity,
    offset = 0,
  ): Generator<number, undefined> {
    let start = offset + list.length;
    for (let at = list.items.length - 1; at >= 0; at--) {
      if (list.isLeaf) {
        if (offset + at < end && fits(this.#ofItem(list.items[at]!))) yield offset + at;
        continue;
      }
      const child = list.items[at]!;
      start -= child.length;
      if (start < end && fits(this.of(child))) yield* this.find(child, fits, end, start);
    }
  }
}
