import { bitsOf, ScopeError, type Quorums } from '#protocols/kit/spec/specification.ts';

/** Acceptors are a1, a2, …; values v1, v2, …; ballots 0, 1, …. */
export interface PaxosScope {
  readonly acceptors: number;
  readonly values: number;
  readonly maxBallot: number;
  readonly quorums: Quorums;
}

/**
 * Ballot b and value v (from 0) are vote number b × values + v. A set of votes is thus one word, with higher ballots in
 * higher bits.
 */
export function countVotes({ values, maxBallot }: PaxosScope): number {
  return (maxBallot + 1) * values;
}

/** A set of votes, plus a bit for no vote, must fit in a word. */
const VOTES_MAX = 30;
const ACCEPTORS_MAX = 8;

/** @throws ScopeError when states of the scope cannot be packed. */
export function checkScope(scope: PaxosScope): void {
  if (scope.acceptors < 1 || scope.acceptors > ACCEPTORS_MAX)
    throw new ScopeError(`there can be 1 to ${ACCEPTORS_MAX} acceptors`);
  if (scope.values < 1 || scope.maxBallot < 0) throw new ScopeError('there must be a value and a ballot');
  if (countVotes(scope) > VOTES_MAX) {
    throw new ScopeError(`values × ballots can be at most ${VOTES_MAX}, not ${countVotes(scope)}`);
  }
}

export function nameVote({ values }: PaxosScope, vote: number): string {
  return `(${Math.floor(vote / values)}, v${(vote % values) + 1})`;
}

export function listVotes(scope: PaxosScope, votes: number): string[] {
  return bitsOf(votes).map((vote) => nameVote(scope, vote));
}
