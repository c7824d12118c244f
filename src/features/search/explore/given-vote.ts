import type { AnyProtocol, Saved } from '#protocols/kit/protocol.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';

/**
 * Returns the vote for a slot on a server's initial disk, or null. Searches treat the vote's value as one that was
 * requested. Returns null for replicated logs, whose entries need no request.
 */
export function givenVote(
  records: readonly Saved[],
  { votes, propose }: AnyProtocol,
  slot: number,
): { readonly rank: Rank; readonly value: string } | null {
  if (votes === undefined || propose === null) return null;
  const record = records.find((one) => votes.slotOf(one) === slot);
  const vote = record === undefined ? null : votes.voteOf(record);
  return vote && { rank: vote.rank, value: votes.valueOf(vote.command) };
}
