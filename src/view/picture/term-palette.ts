/** The colours of the terms, ballots or epochs of a log, as design tokens. */
import type { World } from '#cluster/world/world.ts';
import { compareRanks, type Rank } from '#protocols/kit/votes/rank.ts';
import { faceIn } from '../model/cluster.ts';

const TERM_HUES = 8;
/** Two terms can be neighbours in a log although others had a leader between them. */
const NEIGHBOURS = 4;
const GIVEN_SLOTS_MAX = 64;

type TermHues = (rank: Rank) => string;

const cache = new WeakMap<World, { readonly seq: number; readonly hues: TermHues }>();

/** Returns the hue of the term with this number, unless a neighbour has taken it. */
export const hueOfRound = (round: number): string => `--hue-${((round + TERM_HUES - 1) % TERM_HUES) + 1}`;

/** A term's hue depends only on the terms that had a leader before it, so it stays as the run goes on. */
export function termHues(world: World): TermHues {
  if (cache.get(world)?.seq !== world.seq) cache.set(world, { seq: world.seq, hues: assignHues(world) });
  return cache.get(world)!.hues;
}

function assignHues(world: World): TermHues {
  const face = faceIn(world);
  // A server can know a term without its leader. Only ballots of the same round differ by their node.
  const keyOf = (rank: Rank): number => face.rank(rank).order;
  const hues = new Map<number, string>();
  const firstFree = ({ round }: Rank): string => {
    const taken = [...hues.values()].slice(-NEIGHBOURS);
    while (taken.includes(hueOfRound(round))) round++;
    return hueOfRound(round);
  };
  const led = world.terms.map(({ rank }) => rank);
  const ledKeys = new Set(led.map(keyOf));
  const given = firstRanks(world).filter((rank) => !ledKeys.has(keyOf(rank)));
  for (const rank of [...given, ...led]) if (!hues.has(keyOf(rank))) hues.set(keyOf(rank), firstFree(rank));
  const latest = Math.max(...hues.keys());
  return (rank) => hues.get(keyOf(rank)) ?? (keyOf(rank) > latest ? firstFree(rank) : hueOfRound(rank.round));
}

/** Returns the terms of the first entries, which include those in the logs with which the run began. */
function firstRanks({ votes }: World): Rank[] {
  const ranks: Rank[] = [];
  for (let slot = 1; slot <= GIVEN_SLOTS_MAX; slot++)
    for (const { rank } of votes?.log?.slots.get(slot) ?? []) ranks.push(rank);
  return ranks.sort(compareRanks);
}
