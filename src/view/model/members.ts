import { membershipWith, type Membership } from '#cluster/members/membership.ts';
import type { World } from '#cluster/world/world.ts';
import { isClient, NODES_MAX, type NodeId } from '#protocols/kit/protocol.ts';

export function membershipOf(world: World): Membership {
  return membershipWith(world.members, world.founders, highestApplied(world));
}

function highestApplied(world: World): number {
  let most = 0;
  for (const { node, up, applied } of world.nodes.values()) if (up && !isClient(node) && applied > most) most = applied;
  return most;
}

/** Returns the number for a new server: the lowest never used, else the lowest free; null if the cluster is full. */
export function nextServerNumber(there: readonly NodeId[], seen: ReadonlySet<NodeId>): NodeId | null {
  const numbers = Array.from({ length: NODES_MAX }, (_, i) => i + 1);
  return (
    numbers.find((node) => !seen.has(node) && !there.includes(node)) ??
    numbers.find((node) => !there.includes(node)) ??
    null
  );
}
