/**
 * The faulty rules of engines 3 to 5, kept so that their runs replay exactly. They are not part of Raft: when you
 * read the other files, take `legacy(…)` to be null.
 */
import { ENGINE_IGNORES_REMOVED, ENGINE_LOG_RULES } from '#protocols/kit/engine.ts';
import type { Correction } from '#protocols/kit/proofs/checker.ts';
import { hasMember, isVoter, latestConfig } from './members.ts';
import type { LeaderState, ServerState } from './state.ts';

function isLeaving(state: ServerState): boolean {
  return latestConfig(state).index > state.commit && hasMember(state.configs[0]!, state.node, state.diskId);
}

const RULES = {
  /** Old bug: a lease held off only candidates of later terms, and any contact or election timeout ended it. */
  isBoundByLease: false,
  /** Old bug: a leader's lease stayed valid after the members that had granted it were removed. */
  holdsLease: ({ confirmed, expiredRound }: LeaderState): boolean => confirmed > expiredRound,
  /** Old bug: entries from a known leader did not reset the election timer. */
  ignoresContact: (isNewLeader: boolean, lease: number | null): boolean => !isNewLeader && lease === null,
  /** Old bug: a server that had just become a voter had no election timer until the next heartbeat. */
  needsElectionTimer: false,
  /** Old bug: any acknowledgement released the next append-entries, so each duplicate started another stream. */
  answersLatestAppend: true,
  /** Old bug: a heartbeat's commit index was accepted even if the follower's log did not match the leader's. */
  matchesLeader: true,
  /** Old bug: a joining server had to reach the commit index exactly, which it might never do under load. */
  keepsUp: false,
  /** Old bug: a server considered itself a member once an uncommitted entry added it, but not when a snapshot did. */
  hasJoined: (state: ServerState): boolean => state.saved < state.last && isVoter(state),
  asksToJoin: (state: ServerState): boolean => !state.wasMember && !isVoter(state),
  startsJoinTimer: (state: ServerState): boolean => !isVoter(state) && !isLeaving(state),
  /** Old bug: a joining server asked only the last leader that it knew, even a dead one. */
  hearsLeader: true,
  /** Old bug: nothing recorded past members, so a removed server could join again. */
  forgetsAdmissions: true,
  /** Old bug: a server whose removal was uncommitted campaigned only if the last applied configuration named it. */
  isLeaving,
  /** Old bug: a leader stepped down on applying a configuration from before it had joined. */
  isSuperseded: false,
  /** Old bug: a new leader reported its predecessor's membership change as done before the change was committed. */
  isChangeComplete: true,
  /** Old bug: a new leader ended a joint configuration before it had committed an entry of its own term. */
  endsJointAtOnce: true,
  /** Old bug: the durability check still expected acknowledged entries that a later leader had replaced. */
  expectsReplacedEntries: true,
  /** Old bug: the checks counted a server with a new disk as its former self. */
  ignoresNewDisks: true,
  /** Old bug: the conformance check kept a configuration whose entry had been overwritten. */
  keepsOverwrittenConfigs: true,
} as const;

/** Returns the faulty rules that a run of an old engine must follow, or `null` for a current run. */
export function legacy({ engine }: { readonly engine: number }): typeof RULES | null {
  return engine < ENGINE_LOG_RULES ? RULES : null;
}

/** Old bug: a leader adopted the term of a removed server that rejected the log. */
export function heedsRemoved({ engine }: { readonly engine: number }): boolean {
  return engine < ENGINE_IGNORES_REMOVED;
}

export const corrections: readonly Correction[] = [
  {
    since: ENGINE_LOG_RULES,
    checks: ['StateMachineSafety', 'LeaderCompleteness'],
    fault: 'counted a server with an erased disk as its former self',
  },
  {
    since: ENGINE_LOG_RULES,
    checks: ['TermNeverFalls', 'OneVotePerTerm', 'Stutter'],
    fault: 'missed a disk erasure if the server crashed again before it started',
  },
  {
    since: ENGINE_LOG_RULES,
    checks: ['EntriesDurable'],
    fault: 'reported entries as lost that a later leader had replaced',
  },
  {
    since: ENGINE_LOG_RULES,
    checks: ['BecomeLeader'],
    fault: 'counted votes by a change of members that had been overwritten',
  },
];
