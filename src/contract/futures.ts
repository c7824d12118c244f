/** What can still happen, as the window asks for it and hears of it. */
import * as z from 'zod';
import { TEXT_LENGTH_MAX } from '../protocol/protocol.ts';

const count = z.int().min(0);
const placeSchema = z.strictObject({ at: count, seq: count });

export const futureRequests = {
  /**
   * From the moment at `place`, or from now on: what can be chosen in the slot. The answer is called off by
   * `future:cancel`.
   */
  'future:ask': z.strictObject({
    place: placeSchema.nullable(),
    slot: z.int().min(1),
  }),
  /** When the last other outcome of a slot in which something is chosen became impossible. */
  'future:decision': z.strictObject({ slot: z.int().min(1) }),
  /** What a violation can lead to: whether two values can be chosen from here, and how soon. */
  'future:disaster': z.strictObject({ place: placeSchema.nullable(), slot: z.int().min(0) }),
  /** Plays the adversary from there on: packets come in an order in which more than one outcome stays possible. */
  'future:adversary': z.strictObject({ place: placeSchema.nullable(), slot: z.int().min(1) }),
  'future:cancel': z.undefined(),
  /** The run in which this value was chosen becomes the run that goes on; empty: the one in which nothing was. */
  'future:open': z.strictObject({ value: z.string().max(TEXT_LENGTH_MAX) }),
} as const;

export type FutureQuestion = z.output<(typeof futureRequests)['future:ask']>;

/** What may come of it. `value` is empty: nothing is chosen. */
export interface FutureOutcome {
  readonly value: string;
  /** The value stands for whatever is asked for next. */
  readonly free: boolean;
  /** How many packets and timers lead to it, at the least; 0: not known, or none. */
  readonly steps: number;
  /** Of a sample, the share of the futures that ended so. */
  readonly share: number;
}

/** The event after which nothing else could be chosen in a slot. */
export interface Decision {
  readonly slot: number;
  /** After how many events of the run; virtual time, µs. */
  readonly seq: number;
  readonly at: number;
  /** Found by looking at every future. Otherwise there were too many, and it is the deciding vote. */
  readonly exact: boolean;
  /** What could have been chosen instead, right before; empty: nothing was found. It opens as ` otherwise`. */
  readonly otherwise: string;
  /** That stands for whatever somebody had asked for. */
  readonly free: boolean;
}

/** How soon two values can be chosen. */
export interface Disaster {
  /** 0: not within what was looked at. */
  readonly steps: number;
  /** There is no such future. */
  readonly impossible: boolean;
}

/** How long the adversary kept the choice open. */
export interface Delay {
  readonly steps: number;
  /** Somebody has won in spite of it. */
  readonly beaten: boolean;
}

/**
 * `all`: every future was looked at, and the outcomes are all there are. `found`: ways to more than one outcome were
 * found. `settled`: every later quorum has a node in it that voted for what is chosen. `sample`: some futures were
 * played.
 */
type FutureBasis = 'all' | 'found' | 'settled' | 'sample';

export interface FutureAnswer {
  readonly basis: FutureBasis;
  /** Of a sample: why not every future was looked at. */
  readonly why: string;
  /** How many states, or futures. */
  readonly looked: number;
  readonly outcomes: readonly FutureOutcome[];
}
