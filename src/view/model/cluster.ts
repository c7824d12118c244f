/** Converts the world state to the cluster view that a protocol's presentation code expects (src/protocols/kit/face/face.ts). */
import { arrivalsAbout } from '#cluster/world/arrivals.ts';
import { chanceOf } from '#cluster/world/chances.ts';
import { chosenValues } from '#cluster/world/credits.ts';
import { isLinkOpen } from '#cluster/world/open-links.ts';
import type { NodeWorld, World } from '#cluster/world/world.ts';
import { defaultNetwork } from '#cluster/network/settings.ts';
import { connected } from '#cluster/network/topology.ts';
import type { FaceCluster, Face, ShownRank, FaceServer } from '#protocols/kit/face/face.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { isRank, type Rank } from '#protocols/kit/votes/rank.ts';
import { faceOf } from '#protocols/kits.ts';
import { isFrozen } from './freeze.ts';
import { termOf } from './leader.ts';
import { rolesOf, votersOf } from './voters.ts';

export function faceIn({ protocol }: Pick<World, 'protocol'>): Face {
  return faceOf({ name: protocol });
}

/** Returns a rank's display form, or null for no rank or round 0. */
export function rankOf(face: Face, rank: Rank | null): ShownRank | null {
  return rank === null || !isRank(rank) ? null : face.rank(rank);
}

export function clusterOf(world: World): FaceCluster {
  return {
    config: world.config,
    servers: [...world.nodes.values()].filter(({ node }) => !isClient(node)).map((node) => serverOf(world, node)),
    voters: votersOf(world),
    isChosen: (slot) => world.chosen.has(slot),
    chosenCount: world.chosenCount - believedCount(world),
    isSameIsland: (a, b) => connected(world.groups, a, b),
    reaches: (from, to, lossless = false) => isLinkOpen(lossless ? { ...world, ...noLoss } : world, from, to),
    arriving: (from, to, slot) => arrivalsAbout(world, from, to, slot).map((one) => one.message),
    // A user's program may break its promise, or repeat a request.
    chance: (bid) => (world.votes === null || faceIn(world).isOpaque ? null : chanceOf(world, bid)),
  };
}

/** Counts the slots that nodes learned although no quorum decided them. Only a run with a violation has any. */
function believedCount({ breach, chosen, votes }: World): number {
  if (breach === null) return 0;
  const all = [...chosen.values()];
  const decided = all.filter((one) => chosenValues(one).length > 0);
  if (!votes?.log) return all.length - decided.length;
  // Committing an entry commits all earlier entries, even those that its voters received only in a snapshot.
  const last = Math.max(0, ...decided.map(({ slot }) => slot));
  return all.filter(({ slot }) => slot > last).length;
}

export function serverOf(world: World, shown: NodeWorld): FaceServer {
  const { node, up, view } = shown;
  const leads = up ? (termOf(world, node)?.rank ?? null) : null;
  return {
    node,
    up,
    responsive: up && !isFrozen(shown, world.at),
    hasRestarted: shown.incarnation > 1,
    isSaving: world.saves.waiting.has(node),
    roles: rolesOf(world, node),
    view,
    leads,
  };
}

/** Overrides that remove packet loss, so that only cuts block a link. */
const noLoss: Pick<World, 'network' | 'links'> = { network: defaultNetwork(), links: new Map() };

/**
 * Returns the voters that `from` can reach (`heard`), and those that can also reply (`answering`). Ignores partitions.
 */
export function reachableVoters(
  world: World,
  from: NodeId,
  voters: readonly NodeId[],
): { readonly heard: readonly NodeId[]; readonly answering: readonly NodeId[] } {
  const heard = voters.filter((to) => isLinkOpen(world, from, to));
  return { heard, answering: heard.filter((to) => isLinkOpen(world, to, from)) };
}
