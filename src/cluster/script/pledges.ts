/** Finds new promises and votes (*pledges*) in saved records, which also repeat the unchanged ones. */
import type { Json, NodeId, Saved, VoteReader } from '#protocols/kit/protocol.ts';
import { formatRank, isRank, type Rank } from '#protocols/kit/votes/rank.ts';
import { withoutNames } from '#util/names.ts';
import { createArchive, deletePaged, forkPaged, getPaged, setPaged, type Paged } from '#util/paged.ts';

export type Pledge = { readonly rank: Rank } & (
  | { readonly type: 'promises' }
  | { readonly type: 'votes'; readonly to: NodeId }
  | { readonly type: 'accepts'; readonly slot: number; readonly command: Json }
);

/** The rank (such as a term) of each node's latest promise or vote of each type in each slot. */
export interface Pledged {
  /** By node, and by `keyOf`. */
  readonly texts: Map<NodeId, Paged<string>>;
  /** In an engine that forgets, the pledges that it still has, oldest first; otherwise `null`. */
  readonly order: Map<string, { readonly node: NodeId; readonly key: number }> | null;
}

/** The number of promises and votes that an engine which forgets remembers. */
const PLEDGED_MAX = 4_096;

const TYPES: readonly Pledge['type'][] = ['promises', 'votes', 'accepts'];
const keyOf = ({ type }: Pledge, slot: number): number => slot * TYPES.length + TYPES.indexOf(type);

export function createPledged(forgets: boolean): Pledged {
  return { texts: new Map(), order: forgets ? new Map() : null };
}

export function forkPledged({ texts, order }: Pledged): Pledged {
  return { texts: new Map([...texts].map(([node, own]) => [node, forkPaged(own)])), order: order && new Map(order) };
}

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
  if (!pledged.texts.has(node)) pledged.texts.set(node, createArchive());
  const texts = pledged.texts.get(node)!;
  const addIfNew = (pledge: Pledge, slot: number): void => {
    const key = keyOf(pledge, slot);
    const subject = 'to' in pledge ? pledge.to : 'command' in pledge && comparesValues ? pledge.command : '';
    const text = `${withoutNames(() => formatRank(pledge.rank))} ${JSON.stringify(subject)}`;
    if (!isRank(pledge.rank) || getPaged(texts, key) === text) return;
    setPaged(texts, key, text);
    pledged.order?.set(`${node} ${key}`, { node, key });
    evictOldest(pledged);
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

function evictOldest({ texts, order }: Pledged): void {
  if (order === null || order.size <= PLEDGED_MAX) return;
  const [name, { node, key }] = order.entries().next().value!;
  order.delete(name);
  deletePaged(texts.get(node)!, key);
}

/** Forgets a node's promises and votes, because its disk has lost some. */
export function forgetPledges({ texts, order }: Pledged, node: NodeId): void {
  texts.delete(node);
  for (const [name, pledge] of order ?? []) if (pledge.node === node) order!.delete(name);
}
