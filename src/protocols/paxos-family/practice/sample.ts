/** Plays a few ballots by the rules of *Paxos Made Simple*, in which each proposal reaches only some acceptors. */
import { rolledOrder, type Dice } from '#protocols/kit/practice.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { NO_BALLOT, type Ballot } from '../ballot.ts';
import { boundValueOf, type SlotAcceptor, type SlotVote } from './votes.ts';

export interface SampledAcceptor {
  readonly node: NodeId;
  promised: Ballot;
  /** By slot, from 0. It ends with a vote. */
  readonly votes: (SlotVote | undefined)[];
}

const BALLOTS_MAX = 6;
/** The row of dice that is left for a question's own choices. */
export const QUESTION_ROW = BALLOTS_MAX + 1;

/** @param names at least one for each ballot and slot */
export function sampleVotes(
  dice: Dice,
  nodes: readonly NodeId[],
  slots: number,
  names: readonly string[],
): SampledAcceptor[] {
  const acceptors = nodes.map((node): SampledAcceptor => ({ node, promised: NO_BALLOT, votes: [] }));
  const first = dice(0);
  const count = BALLOTS_MAX - first(3);
  // Names in the order of the ballots would give the highest vote away.
  const unused = [...names];
  const newName = (): string => unused.splice(first(unused.length), 1)[0]!;
  let ballot = NO_BALLOT;
  for (let turn = 1; turn <= count; turn++) {
    const roll = dice(turn);
    const quorum = rolledOrder(roll, acceptors).slice(0, majorityOf(nodes.length));
    const proposer = quorum[0]!;
    const isSameRound = roll(2) === 0 && turn > 1 && proposer.node > ballot.node;
    ballot = { round: ballot.round + Number(!isSameRound), node: proposer.node };
    const bound = Array.from({ length: slots }, (_, at) => boundValueOf(inSlot(quorum, at + 1)));
    const proposed = Math.max(bound.findLastIndex((value) => value !== null) + 1, 1 + roll(slots));
    for (const one of quorum) one.promised = ballot;
    for (let at = 0; at < proposed; at++) {
      const vote = { ballot, value: bound[at] ?? newName() };
      for (const one of acceptors) {
        if (roll(10) >= (one === proposer ? 6 : turn === 1 ? 3 : 1)) continue;
        one.promised = ballot;
        one.votes[at] = vote;
      }
    }
  }
  return acceptors;
}

export function inSlot(acceptors: readonly SampledAcceptor[], slot: number): SlotAcceptor[] {
  return acceptors.map(({ node, promised, votes }) => ({
    node,
    promised,
    vote: votes[slot - 1] ?? null,
    hasLaterVote: votes.length > slot,
  }));
}
