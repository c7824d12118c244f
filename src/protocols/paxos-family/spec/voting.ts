/**
 * Voting (Lamport, the TLA+ module `Voting`): Paxos without messages. An acceptor either raises its `maxBal`, or votes
 * for a value when the state shows that no other can be chosen at a lower ballot. A value is chosen when a phase-2
 * quorum has voted for it at one ballot.
 *
 * Lamport requires all quorums to intersect. Here, as in *Flexible Paxos* (Howard, Malkhi, Spiegelman), phase-1 quorums
 * show that a value is safe, and phase-2 quorums choose.
 */
import { agreement, isConsensusStep } from './consensus.ts';
import { copy, BitLayout, read, times, write } from '#protocols/kit/spec/layout.ts';
import { bitsOf } from '#protocols/kit/spec/specification.ts';
import type { Invariant, Sink, Specification, PackedState, StepProperty } from '#protocols/kit/spec/specification.ts';
import { checkScope, countVotes, listVotes, type PaxosScope } from './scope.ts';

export interface VotingState {
  /** By acceptor: the votes it has cast, as bits. */
  readonly votes: Int32Array;
  /** By acceptor: the lowest ballot that it may vote at; initially −1. */
  readonly maxBal: Int32Array;
}

export function createVotingState({ acceptors }: PaxosScope): VotingState {
  return { votes: new Int32Array(acceptors), maxBal: new Int32Array(acceptors).fill(-1) };
}

function chosenVotes({ quorums }: PaxosScope, votes: Int32Array): number {
  let chosen = 0;
  for (const quorum of quorums.phase2) {
    let all = -1;
    for (let left = quorum; left !== 0; left &= left - 1) all &= votes[31 - Math.clz32(left & -left)]!;
    // Skip an empty quorum, which would match every vote.
    if (quorum !== 0) chosen |= all;
  }
  return chosen;
}

/** Returns the chosen values as a bit mask. */
export function chosenValues(scope: PaxosScope, votes: Int32Array): number {
  return valuesOf(scope, chosenVotes(scope, votes));
}

function valuesOf({ values }: PaxosScope, votes: number): number {
  let found = 0;
  for (let left = votes; left !== 0; left >>>= values) found |= left & ((1 << values) - 1);
  return found;
}

/**
 * Counts the ways in which a quorum satisfies `ShowsSafeAt`: every member has reached the ballot, and the highest
 * earlier vote, if any, is for the value. Each member that cast that vote is one way, as in the published counts.
 */
function waysToShow({ values }: PaxosScope, quorum: number, vote: number, { votes, maxBal }: VotingState): number {
  const ballot = Math.floor(vote / values);
  let cast = 0;
  for (let left = quorum; left !== 0; left &= left - 1) {
    const acceptor = 31 - Math.clz32(left & -left);
    if (maxBal[acceptor]! < ballot) return 0;
    cast |= votes[acceptor]!;
  }
  cast &= (1 << (ballot * values)) - 1;
  if (cast === 0) return 1;
  const highest = Math.floor((31 - Math.clz32(cast)) / values);
  const shown = 1 << (highest * values + (vote % values));
  let ways = 0;
  for (let left = quorum; left !== 0; left &= left - 1) {
    if ((votes[31 - Math.clz32(left & -left)]! & shown) !== 0) ways++;
  }
  return ways;
}

export function countShowing(scope: PaxosScope, vote: number, state: VotingState): number {
  let count = 0;
  for (const quorum of scope.quorums.phase1) count += waysToShow(scope, quorum, vote, state);
  return count;
}

/** Whether the acceptor is free to vote at the ballot, and no other has voted there for a different value. */
function mayVote(
  { acceptors, values }: PaxosScope,
  acceptor: number,
  vote: number,
  { votes, maxBal }: VotingState,
): boolean {
  const ballot = Math.floor(vote / values);
  const atBallot = ((1 << values) - 1) << (ballot * values);
  if (maxBal[acceptor]! > ballot || (votes[acceptor]! & atBallot) !== 0) return false;
  for (let other = 0; other < acceptors; other++) {
    if (other !== acceptor && (votes[other]! & atBallot & ~(1 << vote)) !== 0) return false;
  }
  return true;
}

export function isVotingStep(scope: PaxosScope, from: VotingState, to: VotingState): boolean {
  let changed = -1;
  for (let acceptor = 0; acceptor < scope.acceptors; acceptor++) {
    if (from.votes[acceptor] === to.votes[acceptor] && from.maxBal[acceptor] === to.maxBal[acceptor]) continue;
    if (changed >= 0) return false;
    changed = acceptor;
  }
  if (changed < 0) return true;
  const cast = from.votes[changed]! ^ to.votes[changed]!;
  if (cast === 0) return to.maxBal[changed]! > from.maxBal[changed]!;
  // Exactly one vote must be added, and none removed.
  if ((cast & (cast - 1)) !== 0 || (cast & to.votes[changed]!) === 0) return false;
  const vote = 31 - Math.clz32(cast);
  if (to.maxBal[changed] !== Math.floor(vote / scope.values)) return false;
  return mayVote(scope, changed, vote, from) && countShowing(scope, vote, from) > 0;
}

/** The property that every step is a Voting step or a stutter. `unpack` is the refinement mapping. */
export function refinesVoting(
  scope: PaxosScope,
  unpack: (state: PackedState, into: VotingState) => void,
): StepProperty {
  const [before, after] = [createVotingState(scope), createVotingState(scope)];
  return {
    name: 'Voting',
    meaning: 'Every step is one of Voting, or leaves votes and promises as they are.',
    begin: (from) => unpack(from, before),
    holds(to) {
      unpack(to, after);
      return isVotingStep(scope, before, after);
    },
  };
}

function refinesConsensus(chosen: (state: PackedState) => number): StepProperty {
  let before = 0;
  return {
    name: 'Consensus',
    meaning: 'Every step chooses the first value, or leaves the chosen values as they are.',
    begin(from) {
      before = chosen(from);
    },
    holds: (to) => isConsensusStep(before, chosen(to)),
  };
}

export function votingInvariants(
  scope: PaxosScope,
  unpack: (state: PackedState, into: VotingState) => void,
): readonly Invariant[] {
  const now = createVotingState(scope);
  return [
    {
      name: 'OneValuePerBallot',
      meaning: 'All votes of a ballot are for one value.',
      holds(state) {
        unpack(state, now);
        let all = 0;
        for (const votes of now.votes) all |= votes;
        return isOneValuePerBallot(scope, all);
      },
    },
    {
      name: 'VotesSafe',
      meaning: 'Of every vote, no other value was or will be chosen at a lower ballot.',
      holds(state) {
        unpack(state, now);
        return votesSafe(scope, now);
      },
    },
  ];
}

export function isOneValuePerBallot({ values }: PaxosScope, votes: number): boolean {
  for (let left = votes; left !== 0; left >>>= values) {
    const atBallot = left & ((1 << values) - 1);
    if ((atBallot & (atBallot - 1)) !== 0) return false;
  }
  return true;
}

function votesSafe(scope: PaxosScope, now: VotingState): boolean {
  let all = 0;
  for (const votes of now.votes) all |= votes;
  for (let left = all; left !== 0; left &= left - 1) {
    if (!isSafeAt(scope, 31 - Math.clz32(left & -left), now)) return false;
  }
  return true;
}

/** `SafeAt`: at every lower ballot, each member of some phase-1 quorum voted for the value or will never vote. */
function isSafeAt(scope: PaxosScope, vote: number, now: VotingState): boolean {
  const { values, quorums } = scope;
  for (let lower = vote - values; lower >= 0; lower -= values) {
    if (!quorums.phase1.some((quorum) => isNoneOtherChoosable(scope, quorum, lower, now))) return false;
  }
  return true;
}

function isNoneOtherChoosable(
  { values }: PaxosScope,
  quorum: number,
  vote: number,
  { votes, maxBal }: VotingState,
): boolean {
  const ballot = Math.floor(vote / values);
  const atBallot = ((1 << values) - 1) << (ballot * values);
  for (let left = quorum; left !== 0; left &= left - 1) {
    const acceptor = 31 - Math.clz32(left & -left);
    if ((votes[acceptor]! & (1 << vote)) !== 0) continue;
    if (maxBal[acceptor]! <= ballot || (votes[acceptor]! & atBallot) !== 0) return false;
  }
  return true;
}

/** @throws ScopeError */
export function votingSpec(scope: PaxosScope): Specification {
  checkScope(scope);
  const { acceptors, values, maxBallot } = scope;
  const layout = new BitLayout();
  const votes = times(acceptors, () => layout.bits(countVotes(scope)));
  const maxBal = times(acceptors, () => layout.upTo(maxBallot + 1));
  const unpack = (state: PackedState, into: VotingState): void => {
    for (let acceptor = 0; acceptor < acceptors; acceptor++) {
      into.votes[acceptor] = read(state, votes[acceptor]!);
      into.maxBal[acceptor] = read(state, maxBal[acceptor]!) - 1;
    }
  };
  const now = createVotingState(scope);
  const counted = createVotingState(scope);
  const chosen = (state: PackedState): number => {
    unpack(state, counted);
    return chosenValues(scope, counted.votes);
  };

  const raise = (acceptor: number, ballot: number): number => (ballot * acceptors + acceptor) * 2;
  const cast = (acceptor: number, vote: number): number => (vote * acceptors + acceptor) * 2 + 1;

  function successors(state: PackedState, sink: Sink): void {
    unpack(state, now);
    for (let acceptor = 0; acceptor < acceptors; acceptor++) {
      for (let ballot = now.maxBal[acceptor]! + 1; ballot <= maxBallot; ballot++) {
        copy(state, sink.next);
        write(sink.next, maxBal[acceptor]!, ballot + 1);
        sink.step(raise(acceptor, ballot), 1);
      }
      for (let vote = 0; vote < countVotes(scope); vote++) {
        const ways = mayVote(scope, acceptor, vote, now) ? countShowing(scope, vote, now) : 0;
        if (ways === 0) continue;
        copy(state, sink.next);
        write(sink.next, votes[acceptor]!, now.votes[acceptor]! | (1 << vote));
        write(sink.next, maxBal[acceptor]!, Math.floor(vote / values) + 1);
        sink.step(cast(acceptor, vote), ways);
      }
    }
  }

  return {
    name: 'voting',
    words: layout.words,
    initial: () => new Int32Array(layout.words),
    successors,
    describe(action) {
      const [what, isVote] = [action >> 1, (action & 1) === 1];
      const [acceptor, rest] = [`a${(what % acceptors) + 1}`, Math.floor(what / acceptors)];
      if (!isVote) return `IncreaseMaxBal(${acceptor}, ${rest})`;
      return `VoteFor(${acceptor}, ${Math.floor(rest / values)}, v${(rest % values) + 1})`;
    },
    inspect(state) {
      unpack(state, now);
      const cast = times(acceptors, (acceptor) => listVotes(scope, now.votes[acceptor]!).join(' '));
      return { votes: cast, maxBal: [...now.maxBal], chosen: bitsOf(chosen(state)).map((value) => `v${value + 1}`) };
    },
    invariants: [agreement(chosen), ...votingInvariants(scope, unpack)],
    steps: [refinesConsensus(chosen)],
  };
}
