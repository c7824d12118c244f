/** Finds new promises and votes (*pledges*) in saved records, which also repeat the unchanged ones. */
import type { Json, NodeId, Saved, VoteReader } from '#protocols/kit/protocol.ts';
import { formatRank, isRank, type Rank } from '#protocols/kit/votes/rank.ts';
import { withoutNames } from '#util/names.ts';

export type Pledge = { readonly rank: Rank } & (
  | { readonly type: 'promises' }
  | { readonly type: 'votes'; readonly to: NodeId }
  | { readonly type: 'accepts'; readonly slot: number; readonly command: Json }
);

/** The rank (such as a term) of each node's latest promise or vote, keyed by node, type and slot. */
export type Pledged = Map<string, { readonly node: NodeId; readonly text: string }>;

/** The number of promises and votes remembered. The oldest are evicted first. */
const PLEDGED_MAX = 4_096;

/**
 * Records the promises and votes in a durable save, and returns the new ones.
 * @param comparesValues whether another value in the same rank is a new vote
 */
export function takePledges(
  pledged: Pledged,
  reader: VoteReader<unknown>,
  node: NodeId,
  records: readonly Saved[],
  comparesValues: boolean,
): Pledge[] {
  const news: Pledge[] = [];
  const addIfNew = (pledge: Pledge, slot: number): void => {
    const key = `${node} ${pledge.type} ${slot}`;
    const subject = 'to' in pledge ? pledge.to : 'command' in pledge && comparesValues ? pledge.command : '';
    const text = `${withoutNames(() => formatRank(pledge.rank))} ${JSON.stringify(subject)}`;
    if (!isRank(pledge.rank) || pledged.get(key)?.text === text) return;
    pledged.set(key, { node, text });
    if (pledged.size > PLEDGED_MAX) pledged.delete(pledged.keys().next().value!);
    news.push(pledge);
  };
  for (const record of records) {
    if (record.value === null) continue;
    const slot = reader.slotOf(record);
    const rank = reader.promiseOf?.(record) ?? null;
    if (rank !== null) {
      addIfNew({ type: 'promises', rank }, slot);
      const to = reader.candidateOf?.(record) ?? null;
      if (to !== null) addIfNew({ type: 'votes', rank, to }, slot);
    }
    const vote = slot === 0 ? null : reader.voteOf(record);
    if (vote === null) continue;
    const accepted = { type: 'accepts', slot, rank: vote.rank, command: vote.command } as const;
    if (rank === null && reader.labels === undefined) news.push(accepted);
    else addIfNew(accepted, slot);
  }
  return news;
}

/** Forgets a node's promises and votes, because its disk has lost some. */
export function forgetPledges(pledged: Pledged, node: NodeId): void {
  for (const [key, pledge] of pledged) if (pledge.node === node) pledged.delete(key);
}
