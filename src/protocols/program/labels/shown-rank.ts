import type { Rank } from '#protocols/kit/votes/rank.ts';
import { excerpt } from '../json-text.ts';
import { elementsOf, isPair, type OwnBallot } from './ballot.ts';

const TEXT_MAX = 16;
const COUNTER_MAX = 2 ** 20;

/** Returns a ballot's rank for the views, which write it as the program does unless it is a round and a node. */
export function shownRank({ ballot, rank }: OwnBallot): Rank {
  if (isPair({ ballot, rank })) return rank.round > 0 ? rank : { ...rank, text: `0.${rank.node}` };
  const plain = excerpt(ballot, Infinity).replaceAll('"', '');
  // Long ballots, such as times, differ at their end.
  const text = plain.length > TEXT_MAX ? `…${plain.slice(1 - TEXT_MAX)}` : plain;
  // Of an epoch, a counter and a node, the epoch alone would not tell two ballots apart.
  const [, second, third] = elementsOf(ballot);
  const counter = third !== undefined && rank.round < COUNTER_MAX ? Math.min(Number(second), COUNTER_MAX - 1) : NaN;
  return { round: counter >= 0 ? rank.round * COUNTER_MAX + Math.floor(counter) : rank.round, node: rank.node, text };
}
