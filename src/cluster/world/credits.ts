import type { NodeId } from '#protocols/kit/protocol.ts';
import { acceptedBy } from './votes.ts';
import type { ChosenWorld, World } from './world-types.ts';

/** The nodes that have learned the value, or have its slot from a snapshot, ascending. */
export function knownTo(world: World, { slot, knownTo: learned, mistaken }: ChosenWorld): readonly NodeId[] {
  return [...world.nodes.values()]
    .filter(({ node, applied }) => (learned.has(node) ? !mistaken?.includes(node) : applied >= slot))
    .map(({ node }) => node)
    .sort((a, b) => a - b);
}

/**
 * The deciding quorum and the other voters of the deciding rank (such as a term), ascending. In a log, the others are
 * the servers that stored the same entry. A quorum's entries may have moved into snapshots since.
 */
export function votersFor({ votes }: World, { slot, value, rank, quorum }: ChosenWorld): readonly NodeId[] {
  const others = votes === null || rank === null ? [] : acceptedBy(votes, slot, value, rank);
  return [...new Set([...quorum, ...others])].sort((a, b) => a - b);
}

/** Whether the slot's first value is really chosen, and not just believed by a learner. */
export function isDecided({ rank, quorum }: ChosenWorld): boolean {
  return rank === null || quorum.length > 0;
}

/** Returns the values chosen in a slot. More than one value violates Agreement. */
export function chosenValues(chosen: ChosenWorld): readonly string[] {
  return [...(isDecided(chosen) ? [chosen.value] : []), ...(chosen.alsoChosen ?? [])];
}
