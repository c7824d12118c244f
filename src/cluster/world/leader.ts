import { compareRanks } from '#protocols/kit/votes/rank.ts';
import type { Term, World } from './world-types.ts';

/** Returns the leadership period of the running leader with the highest rank (such as a term), or `null`. */
export function leaderOf(world: World): Term | null {
  let best: Term | null = null;
  for (const term of world.terms) {
    if (term.until !== null || world.nodes.get(term.node)?.up !== true) continue;
    if (best === null || compareRanks(term.rank, best.rank) > 0) best = term;
  }
  return best;
}
