/**
 * A specification in the style of TLA+: states, and actions between them. There are no processes, network or time: a
 * sent message stays available, and may be handled at any point or never.
 *
 * A state is packed into a few 32-bit words, so that millions fit in memory; `inspect` unpacks one.
 */
import { Refusal } from '#util/refusal.ts';

export type PackedState = Int32Array;

export interface Sink {
  /** The buffer to fill with a successor state before calling `step`. */
  readonly next: PackedState;
  /**
   * Reports that an action leads to the state in `next`.
   * @param ways number of ways to take the action, such as one per quorum, counted as the model checker TLC does
   */
  step(action: number, ways: number): void;
  /** Reports `ways` enabled actions that leave the state unchanged (stuttering steps). */
  stutter(ways: number): void;
}

export interface Invariant {
  readonly name: string;
  readonly meaning: string;
  holds(state: PackedState): boolean;
}

/** A property of every step, used for refinement: a more abstract specification must allow the step. */
export interface StepProperty {
  readonly name: string;
  readonly meaning: string;
  /** Sets the source state for the following calls of `holds`. Do not keep a reference to `from`. */
  begin(from: PackedState): void;
  holds(to: PackedState): boolean;
}

/** Writes a symmetric copy of a state, with servers and values permuted. */
export type StatePermutation = (from: PackedState, to: PackedState) => void;

export interface Specification {
  readonly name: string;
  readonly words: number;
  initial(): PackedState;
  successors(state: PackedState, sink: Sink): void;
  /** Formats an action as `Phase2b(a1, 0, v2)`, reading its details from the state `before`. */
  describe(action: number, before: PackedState): string;
  /** Unpacks a state into readable JSON. Different states give different results. */
  inspect(state: PackedState): Inspected;
  readonly invariants: readonly Invariant[];
  readonly steps: readonly StepProperty[];
  /** All symmetry permutations except the identity. @default none */
  readonly renamings?: readonly StatePermutation[];
}

export interface Inspected {
  readonly [variable: string]: string | number | readonly (string | number)[];
}

export class ScopeError extends Refusal {
  constructor(message: string) {
    super(message);
    this.name = 'ScopeError';
  }
}

/** The quorums of both phases, as bit masks of voters numbered from 0. */
export interface Quorums {
  readonly phase1: readonly number[];
  readonly phase2: readonly number[];
}

export function bitsOf(set: number): number[] {
  const bits: number[] = [];
  for (let left = set; left !== 0; left &= left - 1) bits.push(31 - Math.clz32(left & -left));
  return bits;
}

export function countBits(set: number): number {
  let count = 0;
  for (let left = set; left !== 0; left &= left - 1) count++;
  return count;
}
