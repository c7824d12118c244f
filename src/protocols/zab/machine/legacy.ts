/**
 * The faulty rules of engines 3 and 4, kept so that their runs replay exactly. They are not part of ZAB: when you
 * read the other files, take `legacy(…)` to be null.
 */
import { ENGINE_LOG_RULES } from '#protocols/kit/engine.ts';
import type { Correction } from '#protocols/kit/proofs/checker.ts';
import { isVoter } from './members.ts';
import type { ZabMessage } from './messages.ts';
import type { ServerState } from './state.ts';

const RULES = {
  /** Old bug: proposals and commits did not reset the follower's timer. */
  ignoresContact: ({ type }: ZabMessage): boolean => type !== 'ping',
  /** Old bug: a joining server had to reach the commit index exactly, which it might never do under load. */
  keepsUp: false,
  /** Old bug: a server stopped asking to join as soon as an uncommitted membership change included it. */
  asksToJoin: (state: ServerState): boolean => !state.wasMember && !isVoter(state),
  /** Old bug: nothing recorded past members, so a removed server could join again. */
  forgetsAdmissions: true,
  /** Old bug: any server answered local reads, and responses did not report how much it had applied. */
  readsAnywhere: true,
  /** Old bug: the durability check still expected acknowledged transactions that a later leader had replaced. */
  expectsReplacedEntries: true,
  /** Old bug: elections ignored membership changes that a server had not seen yet, which could cause a deadlock. */
  ignoresPendingChanges: true,
  /** Old bug: the conformance check kept a membership change that a snapshot had replaced. */
  keepsReplacedConfigs: true,
  /** Old bug: the checks read a committed transaction's zxid from the last server to vote, which might not have it. */
  readsZxidAtLastVoter: true,
  /** Old bug: the conformance check let a server's votes with a new disk overwrite the votes cast with its old disk. */
  mergesDisks: true,
} as const;

/** Returns the faulty rules that a run of an old engine must follow, or `null` for a current run. */
export function legacy({ engine }: { readonly engine: number }): typeof RULES | null {
  return engine < ENGINE_LOG_RULES ? RULES : null;
}

export const corrections: readonly Correction[] = [
  {
    since: ENGINE_LOG_RULES,
    checks: ['Accept'],
    fault: 'missed a disk erasure if the server crashed again before it started',
  },
  {
    since: ENGINE_LOG_RULES,
    checks: ['CommittedHistory'],
    fault: 'counted a server with an erased disk as its former self',
  },
  {
    since: ENGINE_LOG_RULES,
    checks: ['HistoryDurable'],
    fault: 'reported transactions as lost that a later leader had replaced',
  },
  {
    since: ENGINE_LOG_RULES,
    checks: ['BeginEpoch'],
    fault: 'miscounted after a snapshot had replaced a change of members, or a disk was erased',
  },
  {
    since: ENGINE_LOG_RULES,
    checks: ['PrimaryIntegrity'],
    fault: 'lost the zxid of a transaction that was committed with a change of members',
  },
];
