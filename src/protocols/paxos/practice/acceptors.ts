import { stateOf, type GivenState } from '#protocols/kit/given.ts';
import type { Dice } from '#protocols/kit/practice.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { formatBallot } from '../../paxos-family/ballot.ts';
import { promiseText } from '../../paxos-family/given/ballots.ts';
import { sampleVotes, inSlot } from '../../paxos-family/practice/sample.ts';
import type { SlotAcceptor } from '../../paxos-family/practice/votes.ts';

export const INSTANCE = 1;
/** All are equally long, so that the length of an answer says nothing about it. */
export const VALUES = ['blue', 'gold', 'jade', 'lime', 'pink', 'plum', 'ruby', 'teal'];

export function sampleAcceptors(dice: Dice, nodes: readonly NodeId[]): SlotAcceptor[] {
  return inSlot(sampleVotes(dice, nodes, INSTANCE, VALUES), INSTANCE);
}

export function givenOf(acceptors: readonly SlotAcceptor[]): GivenState {
  return stateOf(acceptors, ({ promised, vote }) => ({
    promised: promiseText(promised),
    ...(vote !== null && { accepted: { ballot: formatBallot(vote.ballot), value: vote.value } }),
  }));
}
