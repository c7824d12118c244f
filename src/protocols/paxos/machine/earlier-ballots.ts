/**
 * By hand, a proposer keeps the ballots that it has moved on from, because an accept that leaves late is no different
 * from one that arrives late.
 */
import { isBallot } from '../../paxos-family/ballot.ts';
import { copyProposal, type PaxosState, type ProposalState } from './state.ts';

const keyOf = (instance: number, round: number): string => `${instance}/${round}`;

export function keepAsEarlier({ hand }: PaxosState, proposal: ProposalState): void {
  const { instance, ballot } = proposal;
  if (isBallot(ballot)) hand?.earlier.set(keyOf(instance, ballot.round), copyProposal(proposal));
}

/** Returns the proposal that works on a round: the current one, or an earlier one. */
export function proposalAt(state: PaxosState, instance: number, round: number): ProposalState | undefined {
  const current = state.proposer.proposals.get(instance);
  if (current?.ballot.round === round) return current;
  return state.hand?.earlier.get(keyOf(instance, round));
}
