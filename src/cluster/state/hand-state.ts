import type { Answers, HandAction, TraceStep } from '#protocols/kit/trace.ts';
import type { Standings } from '../by-hand/standings.ts';

/** The scheduler's state while a run is By hand. Immutable plain data, so that checkpoints share it. */
export interface HandState {
  /** What `hold` and `packet` commands have held, which stays held afterwards. */
  readonly before: { readonly isHolding: boolean; readonly held: readonly number[] };
  readonly standings: Standings;
  readonly answers: Answers;
  /** Whether the last step proved impossible after it had begun. */
  readonly isStuck: boolean;
  /** Whether a step has asked a user's program, whose replies from then on reach the clients by themselves. */
  readonly hasAsked?: boolean;
  readonly previous: TraceStep | null;
  /** Set by a step that partitions or cuts. Only a timeout reveals a cut, so its ends then learn of a break at the heal. */
  readonly hidesCuts?: true;
  /** The moves that the current step has yet to make, and the number of packets before it; `null` between steps. */
  readonly turn: { readonly actions: readonly HandAction[]; readonly packets: number } | null;
}
