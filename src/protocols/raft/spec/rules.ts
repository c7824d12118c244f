/**
 * The rules of Raft that the specification and the live check share, and that can be broken on purpose in the
 * specification.
 */

export interface RaftRules {
  /** A server votes only for a candidate whose log has all that its own has (paper, section 5.4.1). */
  readonly comparesLogs: boolean;
  /** A server has one vote in a term (5.2). */
  readonly votesOnce: boolean;
  /** A follower takes an entry only if it has the one before it (5.3). */
  readonly checksPrevious: boolean;
  /** A follower removes entries only where one conflicts (5.3). */
  readonly cutsAtConflicts: boolean;
  /** A leader commits only entries of its own term by counting (5.4.2). */
  readonly countsOwnTerm: boolean;
}

export const RAFTS_RULES: RaftRules = {
  comparesLogs: true,
  votesOnce: true,
  checksPrevious: true,
  cutsAtConflicts: true,
  countsOwnTerm: true,
};

/** The last entry of a log; both 0 for an empty one. */
export interface LogEnd {
  readonly term: number;
  readonly index: number;
}

/** Whether a server whose log ends like this may vote for a candidate whose log ended like that when it asked. */
export function mayVoteFor(rules: Pick<RaftRules, 'comparesLogs'>, own: LogEnd, candidate: LogEnd): boolean {
  return (
    !rules.comparesLogs || candidate.term > own.term || (candidate.term === own.term && candidate.index >= own.index)
  );
}

/**
 * Whether a follower may take the entry after one of this term.
 * @param own the term that it has there; `null`: it has none
 */
export function mayFollow(rules: Pick<RaftRules, 'checksPrevious'>, own: number | null, previous: number): boolean {
  return own === previous || (!rules.checksPrevious && own !== null);
}

/** Whether an entry that a quorum has in a term is committed by that. */
export function isCommitted(rules: Pick<RaftRules, 'countsOwnTerm'>, entry: number, term: number): boolean {
  return !rules.countsOwnTerm || entry === term;
}
