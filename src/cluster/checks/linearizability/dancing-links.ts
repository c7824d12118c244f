/**
 * A doubly linked list of integers with O(1) removal and undo: Knuth's dancing links. (Lowe, *Testing for
 * Linearizability*, section 3, applies it to a history of events.)
 */
export class DancingLinks {
  readonly #next: Int32Array;
  readonly #previous: Int32Array;

  /** @param items distinct integers below `count`, in list order */
  constructor(count: number, items: readonly number[]) {
    this.#next = new Int32Array(count + 1);
    this.#previous = new Int32Array(count + 1);
    // The index `count` is the sentinel before the first item and after the last.
    let last = count;
    for (const item of items) {
      this.#next[last] = item;
      this.#previous[item] = last;
      last = item;
    }
    this.#next[last] = count;
    this.#previous[count] = last;
  }

  /** The first item; `count` if the list is empty. */
  get first(): number {
    return this.#next[this.#next.length - 1]!;
  }

  /** Returns the next item; `count` after the last. */
  after(item: number): number {
    return this.#next[item]!;
  }

  /** Removes an item, which must be in the list. */
  remove(item: number): void {
    const next = this.#next[item]!;
    const previous = this.#previous[item]!;
    this.#next[previous] = next;
    this.#previous[next] = previous;
  }

  /** Restores an item. Items must be restored in reverse order of removal. */
  restore(item: number): void {
    this.#next[this.#previous[item]!] = item;
    this.#previous[this.#next[item]!] = item;
  }
}
