import { compareBallots, isBallot, NO_BALLOT, sameBallot, type Ballot } from '../../paxos-family/ballot.ts';
import type { PaxosMessage, Promised } from '../machine/messages.ts';
import { readRecord, type AcceptorSlot } from '../machine/state.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import type { ObservedOutput } from '#protocols/kit/proofs/model.ts';
import { BitNumbering } from '../../paxos-family/numbered.ts';

export interface ValueVote {
  readonly ballot: Ballot;
  readonly value: string;
}

export interface PaxosEvidence {
  readonly node: NodeId;
  /** Every vote that the node has announced, or had on disk between two steps. */
  readonly votes: readonly ValueVote[];
  readonly proposals: readonly ValueVote[];
  readonly promises: readonly Promised[];
  readonly prepared: readonly Ballot[];
  readonly chosen: readonly (ValueVote & { readonly quorum: readonly NodeId[] })[];
  readonly asked: readonly string[];
  readonly highest: Ballot;
  /** The votes and proposals as bit sets (`BitNumbering`). */
  readonly voteBits: number;
  readonly proposalBits: number;
}

export type NumberedVotes = BitNumbering<ValueVote>;

export function numberVotes(): NumberedVotes {
  return new BitNumbering<ValueVote>(sameVote, ({ ballot, value }) => ({ ballot, value }));
}

export function slotOf(disk: readonly Saved[], instance: number): AcceptorSlot | null {
  for (const record of disk) {
    const fact = readRecord(record);
    if (fact.type === 'slot' && fact.instance === instance) return fact.slot;
  }
  return null;
}

/** The highest round on the disk; 0 for none. */
export function roundOf(disk: readonly Saved[]): number {
  for (const record of disk) {
    const fact = readRecord(record);
    if (fact.type === 'round') return fact.round;
  }
  return 0;
}

export function evidenceOf(
  node: NodeId,
  said: readonly ObservedOutput[],
  disk: readonly Saved[],
  instance: number,
  numbers: NumberedVotes,
): PaxosEvidence {
  const votes: ValueVote[] = [];
  const proposals: ValueVote[] = [];
  const promises: Promised[] = [];
  const prepared: Ballot[] = [];
  const chosen: (ValueVote & { readonly quorum: readonly NodeId[] })[] = [];
  const asked: string[] = [];
  let highest = NO_BALLOT;
  for (const saying of said) {
    if (saying.type === 'asked') asked.push(saying.value);
    else if (saying.type === 'found') addOnce(votes, { ballot: saying.rank, value: saying.value }, sameVote);
    else if (saying.type === 'chosen') {
      if (saying.slot === instance) chosen.push({ ballot: saying.rank, value: saying.value, quorum: saying.quorum });
    } else if (saying.type === 'message') {
      const message = saying.message as PaxosMessage;
      if (message.instance !== instance) continue;
      if (message.type === 'prepare') addOnce(prepared, message.ballot, sameBallot);
      if (message.type === 'promise') promises.push(message);
      if (message.type === 'accept') addOnce(proposals, message, sameVote);
      if (message.type === 'accepted') addOnce(votes, message, sameVote);
      const tells = message.type === 'promise' || message.type === 'accepted';
      if (tells && compareBallots(message.ballot, highest) > 0) highest = message.ballot;
    }
  }
  const slot = slotOf(disk, instance);
  if (slot !== null && isBallot(slot.acceptedBallot)) {
    addOnce(votes, { ballot: slot.acceptedBallot, value: slot.acceptedValue }, sameVote);
  }
  const bitsOf = (some: readonly ValueVote[]): number => some.reduce((bits, vote) => bits | numbers.bit(vote), 0);
  return {
    node,
    votes,
    proposals,
    promises,
    prepared,
    chosen,
    asked,
    highest,
    voteBits: bitsOf(votes),
    proposalBits: bitsOf(proposals),
  };
}

function sameVote(a: ValueVote, b: ValueVote): boolean {
  return a.value === b.value && sameBallot(a.ballot, b.ballot);
}

function addOnce<T>(list: T[], item: T, same: (a: T, b: T) => boolean): void {
  if (!list.some((known) => same(known, item))) list.push(item);
}
