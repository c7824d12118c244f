/**
 * The faulty rules of engines 3 and 4, kept so that their runs replay exactly. They are not part of Multi-Paxos: when you
 * read the other files, take `legacy(…)` to be null.
 */
import { ENGINE_LOG_RULES } from '#protocols/kit/engine.ts';
import type { Correction } from '#protocols/kit/proofs/checker.ts';

const RULES = {
  /** Old bug: with PreVote, only heartbeats reset the election timer. */
  ignoresAccepts: true,
  /** Old bug: a server with a new disk voted in applied slots, whose acceptor may have been its former self. */
  mayPredateDisk: false,
  /** Old bug: nothing recorded past members, so a removed server could join again. */
  forgetsAdmissions: true,
  /** Old bug: a removed server did not catch up with a candidate, so it could miss that it was added again. */
  missesReadmission: true,
  /** Old bug: a server that learned of its removal during a PreVote could still become the leader. */
  campaignsAfterRemoval: true,
  /** Old bug: if a server crashed while starting, the safety checks could miss that its disk had been erased. */
  countsOnlyStarts: true,
} as const;

/** The rules that an old run follows instead of the current ones; `null` in new runs. */
export function legacy({ engine }: { readonly engine: number }): typeof RULES | null {
  return engine < ENGINE_LOG_RULES ? RULES : null;
}

export const corrections: readonly Correction[] = [
  {
    since: ENGINE_LOG_RULES,
    checks: ['OnlyMembersVote'],
    fault: 'mistook the disk of a server that had crashed before it started',
  },
];
