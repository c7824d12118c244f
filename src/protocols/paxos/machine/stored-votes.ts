/** Reads votes from the acceptor's disk records, each of which holds the promise and vote of one instance. */
import type { Json, Saved, StoredVote, VoteReader } from '#protocols/kit/protocol.ts';
import type { PaxosConfig } from './config.ts';
import { SLOT_KEY } from './state.ts';
import type { Ballot } from '../../paxos-family/ballot.ts';
import type { Accept } from './messages.ts';

export const votes: VoteReader<PaxosConfig> = {
  slotOf: ({ key }) => (key.startsWith(SLOT_KEY) ? Number(key.slice(SLOT_KEY.length)) : 0),
  voteOf,
  promiseOf,
  rankAsked: (message) => (message as Accept).ballot,
  valueOf: String,
  voters: ({ roles }, nodes) => nodes.filter((_, i) => roles[i]?.includes('acceptor') ?? false),
  quorums: ({ quorum }) => quorum,
};

function voteOf({ value }: Saved): StoredVote | null {
  const { accepted } = value as { readonly accepted: readonly [number, number, Json] | null };
  return accepted && { rank: { round: accepted[0], node: accepted[1] }, command: accepted[2] };
}

function promiseOf({ value }: Saved): Ballot | null {
  const { promised } = value as { readonly promised?: readonly [number, number] };
  return promised === undefined ? null : { round: promised[0], node: promised[1] };
}
