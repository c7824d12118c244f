/** Who leads. Pure: every part of the window asks here. */
import { compareRanks, type NodeId, type Term, type World } from '../../src/contract/index.ts';

/**
 * The term of the leader with the highest rank, of those that are up; `null`: nobody leads. Any other node that still believes
 * that it leads is outdated: those that follow this one turn it away.
 */
export function leaderOf(world: World): Term | null {
  let best: Term | null = null;
  for (const term of world.terms) {
    if (term.until !== null || world.nodes.get(term.node)?.up !== true) continue;
    if (best === null || compareRanks(term.rank, best.rank) > 0) best = term;
  }
  return best;
}

/**
 * Whether a server leads. `deposed`: it believes so, and somebody leads with a higher rank. Where no server says that it
 * leads, the one that asks for votes does. `null`: it does not.
 */
export function leadingOf(world: World, node: NodeId): 'leader' | 'deposed' | null {
  const shown = world.nodes.get(node);
  if (shown?.up !== true) return null;
  if (termOf(world, node) !== null) return leaderOf(world)?.node === node ? 'leader' : 'deposed';
  return shown.view !== null && shown.view.replica === undefined && shown.view.leading ? 'leader' : null;
}

/** The term of office that a server is in, if only in its own opinion; `null` for none. */
export function termOf(world: World, node: NodeId): Term | null {
  return world.terms.findLast((term) => term.node === node && term.until === null) ?? null;
}
