/** Compares logs as voters do. (Paper, section 5.4.1.) */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { termAt } from '../machine/log.ts';
import type { ServerState } from '../machine/state.ts';

/** The index and term of a log's last entry. */
export interface LogEnd {
  readonly index: number;
  readonly term: number;
}

export function endOf(server: ServerState): LogEnd {
  return { index: server.last, term: termAt(server, server.last)! };
}

export function isAtLeastAsUpToDate(log: LogEnd, other: LogEnd): boolean {
  return log.term === other.term ? log.index >= other.index : log.term > other.term;
}

/** Returns `first` and enough of the servers that `fit` to make a majority; null if there are too few. */
export function majorityWith(
  first: NodeId,
  voters: readonly ServerState[],
  fits: (voter: ServerState) => boolean,
): readonly NodeId[] | null {
  // A leader comes last, because it has to be deposed before it votes.
  const others = voters
    .filter((voter) => voter.node !== first && fits(voter))
    .sort((a, b) => Number(a.mode === 'leader') - Number(b.mode === 'leader'));
  const needed = majorityOf(voters.length) - 1;
  return others.length < needed ? null : [first, ...others.slice(0, needed).map(({ node }) => node)];
}

/** The majority that would elect `candidate` in a new term if it had this log. */
export function electorsOf(candidate: NodeId, log: LogEnd, voters: readonly ServerState[]): readonly NodeId[] | null {
  return majorityWith(candidate, voters, (voter) => isAtLeastAsUpToDate(log, endOf(voter)));
}
