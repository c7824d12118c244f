/** The newest `capacity` items of a list. Positions count from the first item ever pushed, so they never shift. */
export interface RetainedList<T> {
  readonly capacity: number;
  /** `start` is the position of the oldest retained item; `end` is the number of items ever pushed. */
  readonly start: number;
  readonly end: number;
  readonly length: number;
  /** Returns `undefined` for a position that was evicted or not yet pushed. */
  at(position: number): T | undefined;
}

export function retainAll<T>(items: readonly T[]): RetainedList<T> {
  const { length } = items;
  return { capacity: length, start: 0, end: length, length, at: (position) => items[position] };
}
