/** A rank is a ballot, a term or an epoch: the pair (round, node), ordered lexicographically. The higher rank wins. */
import { keyWithActor, nameOrNumber, type NodeId } from '../actors.ts';

export interface Rank {
  /** The round number, from 1. Only `NO_RANK` and a rank with a `text` can have round 0. */
  readonly round: number;
  readonly node: NodeId;
  /** How a user's program writes the rank, if not as a round and a node. Only for display. */
  readonly text?: string;
}

/** Lower than every rank that a node can use. */
export const NO_RANK: Rank = Object.freeze({ round: 0, node: 0 });

/** Negative when a < b, zero when equal, positive when a > b. */
export function compareRanks(a: Rank, b: Rank): number {
  return a.round - b.round || a.node - b.node;
}

export function sameRank(a: Rank, b: Rank): boolean {
  return a.round === b.round && a.node === b.node;
}

/** Returns a whole number that sorts as the rank does. */
export function rankKey({ round, node }: Rank): number {
  return keyWithActor(round, node);
}

export function isRank(rank: Rank): boolean {
  return rank.round > 0 || rank.text !== undefined;
}

/** Formats round 3 of node 1 as `3.1`, or with its name as `3.P1`, and no rank as `–`. */
export function formatRank(rank: Rank | null): string {
  return rank === null || !isRank(rank) ? '–' : (rank.text ?? `${rank.round}.${nameOrNumber(rank.node)}`);
}
