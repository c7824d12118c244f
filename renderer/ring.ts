/** The newest `capacity` items of a list. Positions count from the first item ever pushed and stay valid. */
export interface Kept<T> {
  readonly capacity: number;
  /** Position of the oldest item kept, and that after the newest: how many were ever pushed. */
  readonly start: number;
  readonly end: number;
  readonly length: number;
  /** `undefined` when it is not kept any more, or not there yet. */
  at(position: number): T | undefined;
}

export class Ring<T> implements Kept<T> {
  readonly capacity: number;
  private readonly items: T[] = [];
  end = 0;

  constructor(capacity: number) {
    this.capacity = capacity;
  }

  get start(): number {
    return Math.max(0, this.end - this.capacity);
  }

  get length(): number {
    return this.end - this.start;
  }

  push(item: T): void {
    this.items[this.end % this.capacity] = item;
    this.end++;
  }

  at(position: number): T | undefined {
    if (position < this.start || position >= this.end) return undefined;
    return this.items[position % this.capacity];
  }
}
