export class MinQueue<T> {
  private items: T[] = [];
  private readonly less: (a: T, b: T) => boolean;

  /** @param less a strict total order; two items never compare equal, or their order would not be determined. */
  constructor(less: (a: T, b: T) => boolean) {
    this.less = less;
  }

  static restore<T>(less: (a: T, b: T) => boolean, items: readonly T[]): MinQueue<T> {
    const queue = new MinQueue(less);
    queue.items = [...items];
    return queue;
  }

  /** Returns a shallow copy of the items in heap order, for `restore`. */
  save(): readonly T[] {
    return [...this.items];
  }

  get size(): number {
    return this.items.length;
  }

  peek(): T | undefined {
    return this.items[0];
  }

  push(item: T): void {
    this.items.push(item);
    this.siftUp(item, this.items.length - 1);
  }

  private siftUp(item: T, from: number): void {
    const items = this.items;
    let at = from;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      const above = items[parent]!;
      if (!this.less(item, above)) break;
      items[at] = above;
      at = parent;
    }
    items[at] = item;
  }

  pop(): T | undefined {
    const items = this.items;
    const top = items[0];
    const last = items.pop();
    if (last !== undefined && items.length > 0) this.siftDown(last, 0);
    return top;
  }

  find(wanted: (item: T) => boolean): T | undefined {
    return this.items.find(wanted);
  }

  /** Removing one item is much faster than `extract`. */
  remove(item: T): void {
    const at = this.items.indexOf(item);
    if (at < 0) return;
    const last = this.items.pop()!;
    if (at === this.items.length) return;
    this.siftDown(last, at);
    if (this.items[at] === last) this.siftUp(last, at);
  }

  extract(wanted: (item: T) => boolean): T[] {
    const taken = this.items.filter(wanted);
    if (taken.length === 0) return taken;
    this.items = this.items.filter((item) => !wanted(item));
    for (let at = (this.items.length >> 1) - 1; at >= 0; at--) this.siftDown(this.items[at]!, at);
    return taken.sort((a, b) => (this.less(a, b) ? -1 : 1));
  }

  private siftDown(item: T, from: number): void {
    const items = this.items;
    const half = items.length >> 1;
    let at = from;
    while (at < half) {
      let child = 2 * at + 1;
      let best = items[child] as T;
      const right = items[child + 1];
      if (right !== undefined && this.less(right, best)) {
        child++;
        best = right;
      }
      if (!this.less(best, item)) break;
      items[at] = best;
      at = child;
    }
    items[at] = item;
  }
}
