/** Connectivity after healing. Nodes outside the core are either isolated or partly connected, possibly one way. */
import { directionKey, directionsWhere, type Direction } from '#cluster/network/topology.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { nextFloat, nextItem, type Random } from '#util/random.ts';

export interface HealedConnectivity {
  /** Servers and clients that are guaranteed to be up and healthy. */
  readonly up: readonly NodeId[];
  /** `groups` lists the sides of the partition, and `cuts` the directed links that are cut in addition. */
  readonly groups: readonly (readonly NodeId[])[];
  readonly cuts: readonly Direction[];
}

export function isolatedCore(core: readonly NodeId[], actors: readonly NodeId[]): HealedConnectivity {
  const rest = actors.filter((node) => !core.includes(node));
  return { up: core, groups: [core, ...rest.map((node) => [node])], cuts: [] };
}

export function partialConnectivity(
  random: Random,
  actors: readonly NodeId[],
  needed: readonly NodeId[],
  isNeeded: (from: NodeId, to: NodeId) => boolean,
): HealedConnectivity {
  const up = actors.filter((node) => needed.includes(node) || isClient(node) || nextFloat(random) < 0.7);
  const share = nextItem(random, [0.3, 0.6, 1]);
  const cuts = directionsWhere(actors, (from, to) => !isNeeded(from, to)).filter(() => nextFloat(random) < share);
  return { up, groups: [actors], cuts };
}

export function joinedTo(server: NodeId, { up, cuts }: HealedConnectivity): readonly NodeId[] {
  const cut = new Set(cuts.map(({ from, to }) => directionKey(from, to)));
  return up.filter((node) => !cut.has(directionKey(server, node)) && !cut.has(directionKey(node, server)));
}

export function outsidersReaching(core: readonly NodeId[], { groups, cuts }: HealedConnectivity): readonly NodeId[] {
  const isOpen = (from: NodeId, to: NodeId): boolean => !cuts.some((cut) => cut.from === from && cut.to === to);
  return groups.flatMap((group) =>
    group.filter((from) => !core.includes(from) && core.some((to) => group.includes(to) && isOpen(from, to))),
  );
}
