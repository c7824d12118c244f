import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { topologyAfter, type Topology } from '../network/bridges.ts';
import { connected, directionKey, directionsWhere } from '../network/topology.ts';
import type { RunEvent } from '../events/events.ts';
import { leaderOf } from './leader.ts';
import type { World } from './world-types.ts';

export const HEALED = 'healed';

type LinkTest = (from: NodeId, to: NodeId) => boolean;

/**
 * Names the links that are down after an event, whether islands or single cuts took them down.
 * @param world the state before the event
 * @returns `null` if the event changes no link
 */
export function cutShape(
  world: World,
  event: Extract<RunEvent, { type: 'partition' | 'cut' | 'mend' }>,
): string | null {
  const { groups, cuts } = topologyAfter(world, event);
  const isDown = downIn({ groups, cuts });
  const actors = [...world.nodes.keys()];
  const servers = actors.filter((node) => !isClient(node));
  const matches = (nodes: readonly NodeId[], test: LinkTest): boolean =>
    directionsWhere(nodes, (from, to) => !(isClient(from) && isClient(to)) && isDown(from, to) !== test(from, to))
      .length === 0;
  if (matches(actors, downIn(world))) return null;
  if (matches(actors, () => false)) return HEALED;
  if (matches(servers, () => false)) return 'links of clients cut';
  if (matches(servers, () => true)) return 'all links between servers down';
  const leader = leaderOf(world)?.node;
  for (const node of servers) {
    const role = leader === undefined ? 'server' : node === leader ? 'leader' : 'follower';
    const shapes: Record<string, LinkTest> = {
      'cut off': (from, to) => from === node || to === node,
      'cannot send': (from) => from === node,
      'cannot receive': (_, to) => to === node,
    };
    for (const [shape, test] of Object.entries(shapes)) {
      if (!matches(servers, test)) continue;
      if (matches(actors, test)) return `${role} ${shape}`;
      const sparesClients = matches(actors, (from, to) => !isClient(from) && !isClient(to) && test(from, to));
      return `${role} ${shape} (${sparesClients ? 'except for clients' : 'with clients'})`;
    }
  }
  const sizes = groups.map((group) => group.filter((node) => !isClient(node)).length).filter(Boolean);
  return cuts.size > 0 ? 'some links cut' : `a partition of ${sizes.sort((a, b) => b - a).join(' | ')} servers`;
}

function downIn({ groups, cuts }: Topology): LinkTest {
  return (from, to) => !connected(groups, from, to) || cuts.has(directionKey(from, to));
}
