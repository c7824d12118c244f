import { leaderOf } from '#cluster/world/leader.ts';
import type { Term, World } from '#cluster/world/world.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { compareRanks } from '#protocols/kit/votes/rank.ts';
import { faceOf, protocolNamed } from '#protocols/kits.ts';

export { leaderOf };

/**
 * Returns whether a server leads. `deposed`: it believes so, but has a successor. In a protocol without leaders, a node
 * that requests votes counts as leading.
 */
export function leadingOf(world: World, node: NodeId): 'leader' | 'deposed' | null {
  const shown = world.nodes.get(node);
  if (shown?.up !== true) return null;
  const term = termOf(world, node);
  if (term !== null) return successorOf(world, term) === null ? 'leader' : 'deposed';
  return shown.view !== null && shown.view.replica === undefined && shown.view.leading ? 'leader' : null;
}

/** Returns the term that a server believes it leads, or null. */
export function termOf(world: World, node: NodeId): Term | null {
  return world.terms.findLast((term) => term.node === node && term.until === null) ?? null;
}

/**
 * Returns the latest higher-ranked term that overlaps or follows `own`, or null. A term that has ended counts too,
 * because its voters never go back to a lower rank. Two leaders of one term are rivals, and neither succeeds the other.
 */
export function successorOf(world: World, own: Term): Term | null {
  const face = faceOf(protocolNamed(world.protocol));
  const isHigher = ({ rank }: Term) =>
    compareRanks(rank, own.rank) > 0 && face.rank(rank).text !== face.rank(own.rank).text;
  return world.terms.findLast((term) => (term.until ?? Infinity) >= own.from && isHigher(term)) ?? null;
}
