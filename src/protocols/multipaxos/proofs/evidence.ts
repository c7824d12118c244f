import { compareBallots, NO_BALLOT, sameBallot, type Ballot } from '../../paxos-family/ballot.ts';
import { textOf } from '#protocols/log-service/command.ts';
import type { MultiPaxosMessage, Promised } from '../machine/messages.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { ObservedOutput } from '#protocols/kit/proofs/model.ts';
import { BitNumbering } from '../../paxos-family/numbered.ts';

export interface SlotVote {
  readonly slot: number;
  readonly ballot: Ballot;
  readonly value: string;
}

export interface LogEvidence {
  readonly node: NodeId;
  readonly votes: readonly SlotVote[];
  readonly promises: readonly Promised[];
  readonly prepared: readonly Ballot[];
  readonly chosen: readonly (SlotVote & { readonly quorum: readonly NodeId[] })[];
  /** The ranges of slots that the server applied, one per `apply` effect. */
  readonly applied: readonly { readonly first: number; readonly last: number }[];
  /** The highest slot up to which the server announced that all slots are chosen. */
  readonly upTo: number;
  readonly asked: readonly string[];
  /** The highest ballot that the server announced as promised, accepted or prepared. */
  readonly highest: Ballot;
  /** The votes and proposals as bit sets (`BitNumbering`). */
  readonly voteBits: number;
  readonly proposalBits: number;
}

export type NumberedSlotVotes = BitNumbering<SlotVote>;

export function numberSlotVotes(): NumberedSlotVotes {
  return new BitNumbering<SlotVote>(
    (a, b) => a.slot === b.slot && a.value === b.value && sameBallot(a.ballot, b.ballot),
    ({ slot, ballot, value }) => ({ slot, ballot, value }),
  );
}

export function logEvidenceOf(node: NodeId, said: readonly ObservedOutput[], numbers: NumberedSlotVotes): LogEvidence {
  const promises: Promised[] = [];
  const prepared: Ballot[] = [];
  const chosen: (SlotVote & { readonly quorum: readonly NodeId[] })[] = [];
  const applied: { readonly first: number; readonly last: number }[] = [];
  const asked: string[] = [];
  let [highest, upTo, voteBits, proposalBits] = [NO_BALLOT, 0, 0, 0];
  for (const saying of said) {
    if (saying.type === 'asked') asked.push(saying.value);
    else if (saying.type === 'found')
      voteBits |= numbers.bit({ slot: saying.slot, ballot: saying.rank, value: saying.value });
    else if (saying.type === 'chosen')
      chosen.push({ slot: saying.slot, ballot: saying.rank, value: saying.value, quorum: saying.quorum });
    else if (saying.type === 'applied') applied.push({ first: saying.first, last: saying.last });
    else {
      const message = saying.message as MultiPaxosMessage;
      if (message.type === 'prepare' && !prepared.some((known) => sameBallot(known, message.ballot)))
        prepared.push(message.ballot);
      if (message.type === 'promise') promises.push(message);
      if (message.type === 'accept')
        proposalBits |= numbers.bit({ slot: message.slot, ballot: message.ballot, value: textOf(message.command) });
      upTo = Math.max(upTo, claimOf(message));
      const stated = statedBallotOf(message);
      if (compareBallots(stated, highest) > 0) highest = stated;
    }
  }
  return {
    node,
    votes: numbers.of(voteBits),
    promises,
    prepared,
    chosen,
    applied,
    upTo,
    asked,
    highest,
    voteBits,
    proposalBits,
  };
}

/** Returns the slot up to which a message claims that all slots are chosen; 0 without a claim. */
function claimOf(message: MultiPaxosMessage): number {
  switch (message.type) {
    case 'accept':
    case 'decide':
    case 'heartbeat':
    case 'promise':
    case 'prevoted':
      return message.upTo;
    default:
      return 0;
  }
}

/** Returns the ballot that a message's sender has promised. A vote or a prepare implies a promise. */
export function statedBallotOf(message: MultiPaxosMessage): Ballot {
  return message.type === 'promise' || message.type === 'accepted' || message.type === 'prepare'
    ? message.ballot
    : NO_BALLOT;
}
