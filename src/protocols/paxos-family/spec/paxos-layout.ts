import { BitLayout, read, times, type BitField } from '#protocols/kit/spec/layout.ts';
import { type PackedState } from '#protocols/kit/spec/specification.ts';
import { checkScope, countVotes, type PaxosScope } from './scope.ts';
import type { VotingState } from './voting.ts';

export interface PaxosLayout {
  readonly words: number;
  /** Each acceptor's maxBal plus one; 0 for none. */
  readonly maxBal: readonly BitField[];
  /** By acceptor: maxVBal and maxVal, as the vote's number plus one; 0 for none. */
  readonly last: readonly BitField[];
  /** Ballots of 1a messages. */
  readonly sent1a: BitField;
  /** By acceptor and ballot: the set of `last` values that its 1b messages report. */
  readonly sent1b: readonly (readonly BitField[])[];
  /** Votes that 2a messages ask for. */
  readonly sent2a: BitField;
  /** By acceptor: votes in its 2b messages. */
  readonly sent2b: readonly BitField[];
}

/** @throws ScopeError */
export function paxosLayout(scope: PaxosScope): PaxosLayout {
  checkScope(scope);
  const { acceptors, maxBallot } = scope;
  const votes = countVotes(scope);
  const layout = new BitLayout();
  // Allocate the widest fields first, to waste the fewest bits.
  const sent1b = times(acceptors, () => times(maxBallot + 1, () => layout.bits(votes + 1)));
  const sent2b = times(acceptors, () => layout.bits(votes));
  const sent2a = layout.bits(votes);
  const last = times(acceptors, () => layout.upTo(votes));
  const sent1a = layout.bits(maxBallot + 1);
  const maxBal = times(acceptors, () => layout.upTo(maxBallot + 1));
  return { words: layout.words, maxBal, last, sent1a, sent1b, sent2a, sent2b };
}

/** Maps a state to Voting: an acceptor's votes are its 2b messages. */
export function votingOf({ acceptors }: PaxosScope, { sent2b, maxBal }: PaxosLayout) {
  return (state: PackedState, into: VotingState): void => {
    for (let acceptor = 0; acceptor < acceptors; acceptor++) {
      into.votes[acceptor] = read(state, sent2b[acceptor]!);
      into.maxBal[acceptor] = read(state, maxBal[acceptor]!) - 1;
    }
  };
}
