/**
 * Follows the servers that have been added as voters, but that must be reachable to become members, whereas a real
 * system may count them at once. In both functions, `world` is the state before the event.
 */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import type { RunEvent } from '../events/events.ts';
import { nodeFaultNamed } from '../network/faults/conditions.ts';
import { connected } from '../network/topology.ts';
import { leaderOf } from './leader.ts';
import { isLinkOpen } from './open-links.ts';
import type { World } from './world-types.ts';

/** Deleting such a server does not end its joining: only a change of members does. */
export function joiningAfter(joining: readonly NodeId[], event: RunEvent, world: World): readonly NodeId[] {
  switch (event.type) {
    case 'added': {
      const isCounted = world.nonVoting.includes(event.node) || (addsAtOnce(world) && leaderOf(world) !== null);
      return isCounted ? joining : changed(joining, [event.node], [], world);
    }
    case 'request': {
      const {
        type,
        add = [],
        remove = [],
      } = JSON.parse(event.body) as { type: string; add?: NodeId[]; remove?: NodeId[] };
      return type === 'change-members' ? changed(joining, addsAtOnce(world) ? [] : add, remove, world) : joining;
    }
    case 'members':
      return joining.filter((node) => !event.members.includes(node));
    case 'retiring':
      return event.on ? joining.filter((node) => node !== event.node) : joining;
    default:
      return joining;
  }
}

const addsAtOnce = ({ protocol, config }: World): boolean => protocolNamed(protocol).addsAtOnce?.(config) === true;

function changed(
  joining: readonly NodeId[],
  add: readonly NodeId[],
  remove: readonly NodeId[],
  world: World,
): NodeId[] {
  const voters = world.members?.members ?? world.founders;
  return [...new Set([...joining, ...add])].filter((node) => !voters.includes(node) && !remove.includes(node));
}

/** Whether a joining server is down, frozen or out of the leader's reach. */
export function isAbsent(node: NodeId, event: RunEvent, world: World): boolean {
  if ('node' in event && event.node === node) {
    if (event.type === 'added' || event.type === 'start') return false;
    if (event.type === 'crash' || (event.type === 'fault' && nodeFaultNamed(event.fault)!.freeze)) return true;
  }
  const server = world.nodes.get(node);
  // One that was just added has yet to start.
  if (server?.incarnation === 0) return false;
  if (!server?.up) return true;
  const leader = leaderOf(world)?.node;
  if (leader === undefined || leader === node) return false;
  return !connected(world.groups, leader, node) || !isLinkOpen(world, leader, node) || !isLinkOpen(world, node, leader);
}
