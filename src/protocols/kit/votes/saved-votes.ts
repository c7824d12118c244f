/** The votes that disks have held By hand, by slot, ballot and value. Immutable. */
import { EMPTY_SORTED, getSorted, withSorted, type SortedMap } from '#util/sorted-map.ts';
import type { NodeId } from '../actors.ts';
import type { Rank } from './rank.ts';

export interface SavedTally {
  readonly slot: number;
  readonly rank: Rank;
  readonly value: string;
  /** For each voter, the number of votes that any node had saved before. */
  readonly order: { readonly [voter: NodeId]: number };
}

export interface SavedVotes {
  readonly count: number;
  readonly tallies: SortedMap<string, SavedTally>;
}

export const NO_SAVED_VOTES: SavedVotes = { count: 0, tallies: EMPTY_SORTED };

/** Returns the range of the keys of a slot, or of one of its rounds or ballots. */
export function tallyRange(slot: number, rank?: Partial<Rank>): readonly [string, string] {
  const path = [slot, rank?.round, rank?.node].filter((part) => part !== undefined).join('/');
  return [`${path}/`, `${path}/~`];
}

export function withSavedVote(saved: SavedVotes, voter: NodeId, vote: Omit<SavedTally, 'order'>): SavedVotes {
  const key = `${tallyRange(vote.slot, vote.rank)[0]}=${vote.value}`;
  const order = getSorted(saved.tallies, key)?.order ?? {};
  // A promise saves the latest vote again.
  if (voter in order) return saved;
  const tally = { ...vote, order: { ...order, [voter]: saved.count } };
  return { count: saved.count + 1, tallies: withSorted(saved.tallies, key, tally) };
}
