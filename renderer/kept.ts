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

/** A list that is kept whole. */
export function keptWhole<T>(items: readonly T[]): Kept<T> {
  const { length } = items;
  return { capacity: length, start: 0, end: length, length, at: (position) => items[position] };
}
