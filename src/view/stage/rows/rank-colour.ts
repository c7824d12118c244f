/** The colour of a term, for the rows, the timeline and the exports. */
import type { World } from '#cluster/world/world.ts';
import { compareRanks, type Rank } from '#protocols/kit/votes/rank.ts';

export interface RankColour {
  /** A design token: the colour of the term's leader. */
  readonly hue: string;
  /** The terms of one leader alternate between a plain and a deep shade. */
  readonly isDeep?: boolean;
}

export type RankColours = (rank: Rank | null) => RankColour;

export const NEUTRAL: RankColour = { hue: '--text-3' };
/** The opacity of a cell's hue. */
export const TINT = { plain: 0.15, deep: 0.3 };
/** Terms without a known leader borrow the colours of these nodes, which few clusters have. */
const SPARE_NODES = [6, 11, 16, 13, 20, 14, 17];
const GIVEN_SLOTS_MAX = 64;

/** Returns the terms that had a leader, including those in the logs with which the run began. */
export function ledRanks({ terms, votes }: World): Rank[] {
  const ranks = terms.map(({ rank }) => rank);
  for (let slot = 1; slot <= GIVEN_SLOTS_MAX; slot++)
    for (const { rank } of votes?.log?.slots.get(slot) ?? []) ranks.push(rank);
  return ranks;
}

export function rankColours(led: readonly Rank[]): RankColours {
  const sorted = led.toSorted(compareRanks);
  const keyOf = ({ round, node }: Rank): string => `${round}.${node}`;
  const deep = new Set<string>();
  const latest = new Map<number, Rank>();
  for (const rank of sorted) {
    // Two terms can be neighbours in a log although another server led between them.
    const before = latest.get(rank.node);
    if (before !== undefined && before.round < rank.round && !deep.has(keyOf(before))) deep.add(keyOf(rank));
    latest.set(rank.node, rank);
  }
  return (rank) => {
    if (rank === null) return NEUTRAL;
    const known = rank.node > 0 ? rank : sorted.find(({ round }) => round === rank.round);
    if (known !== undefined) return { hue: `--node-${known.node}`, isDeep: deep.has(keyOf(known)) };
    const before = sorted.findLast(({ round }) => round < rank.round);
    const after = sorted.find(({ round }) => round > rank.round);
    const free = SPARE_NODES.filter((node) => node !== before?.node && node !== after?.node);
    return { hue: `--node-${free[rank.round % free.length]}` };
  };
}
