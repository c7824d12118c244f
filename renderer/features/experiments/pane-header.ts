import type { World } from '#cluster/world/world.ts';
import { shortList } from '#protocols/kit/face/phrases.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { faceIn } from '#view/model/cluster.ts';
import { islandStatus, leaderObstacle } from '#view/model/network/islands.ts';
import { leaderOf } from '#view/model/leader.ts';
import { votersOf } from '#view/model/voters.ts';

/** @param withholds whether to leave out what hinders the leader, which is a verdict */
export function leaderIn(
  world: World,
  withholds = false,
): {
  readonly node: NodeId | null;
  readonly text: string;
  readonly rank?: string;
} {
  const term = leaderOf(world);
  if (term === null) return { node: null, text: 'no leader' };
  const obstacle = withholds ? null : leaderObstacle(world);
  if (obstacle !== null) return { node: term.node, text: obstacle.brief };
  const face = faceIn(world);
  const { name, text } = face.rank(term.rank);
  return { node: term.node, text: 'leads', rank: name ?? `in ${face.words.rank} ${text}` };
}

/** Returns the voters that are down or on an island that cannot decide, or `null` if there are none. */
export function absentVoters(world: World): { readonly nodes: readonly NodeId[]; readonly text: string } | null {
  const voters = votersOf(world);
  const down = voters.filter((node) => world.nodes.get(node)?.up === false && world.nodes.get(node)!.incarnation > 0);
  const islands = world.groups.filter((nodes) => nodes.some((node) => voters.includes(node)));
  const stuck = islands.length > 1 ? islands.filter((nodes) => !islandStatus(world, nodes).able) : [];
  if (stuck.length > 1 && stuck.length === islands.length) return { nodes: voters, text: 'no quorum' };
  const away = voters.filter((node) => !down.includes(node) && stuck.flat().includes(node));
  const nodes = [...down, ...away];
  const state = away.length === 0 ? 'down' : down.length === 0 ? 'cut off' : 'unreachable';
  return nodes.length === 0
    ? null
    : { nodes, text: `${nodes.length > 2 ? `${nodes.length} servers` : shortList(nodes)} ${state}` };
}
