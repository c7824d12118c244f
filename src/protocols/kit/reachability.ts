/** The verdict on whether any run reaches a given state, and the limit on the searches that decide it. */
import type { TraceStep } from './trace.ts';

/** A way from empty disks to a state. It has been replayed by the paper's rules. */
export interface StateHistory {
  /** A few sentences for each rank. */
  readonly steps: readonly string[];
  /** The same history as steps By hand, if they can say it. A `remark` says what the step does not. */
  readonly trace?: readonly { readonly step: TraceStep; readonly remark?: string }[];
  /** False if it needs a liberty that textbooks leave out: a leader that sends what it has not saved. */
  readonly isPlain: boolean;
}

export type Reachability =
  | {
      readonly type: 'reachable';
      history(): StateHistory;
      /** Says why a textbook's answer differs, as a clause; `null` if it does not. */
      caveat?(): string | null;
    }
  | { readonly type: 'unreachable'; readonly why: string }
  /** The state is too large to decide. */
  | { readonly type: 'undecided'; readonly why: string };

/** The verdict on empty disks. */
export const REACHABLE: Reachability = { type: 'reachable', history: () => ({ steps: [], isPlain: true }) };

export const TOO_LARGE: Reachability = { type: 'undecided', why: 'it has too many possible histories to try them all' };

/** Counts steps instead of time, so that every machine gives the same verdict. */
const STEPS_MAX = 300_000;

class OutOfSteps extends Error {}

/** Counts steps of a search, and ends the search at the limit. */
export type Spend = (steps: number) => void;

/** Returns the result of a search, or `null` if it needs too many steps. */
export function withinLimit<Result>(search: (spend: Spend) => Result): Result | null {
  let left = STEPS_MAX;
  try {
    return search((steps) => {
      left -= steps;
      if (left < 0) throw new OutOfSteps();
    });
  } catch (error) {
    if (error instanceof OutOfSteps) return null;
    throw error;
  }
}

/** Yields every way to pick `count` of the items, in their order. */
export function* combinations<Item>(items: readonly Item[], count: number): Generator<Item[]> {
  if (count <= 0) yield [];
  else
    for (let first = 0; first + count <= items.length; first++)
      for (const rest of combinations(items.slice(first + 1), count - 1)) yield [items[first]!, ...rest];
}
