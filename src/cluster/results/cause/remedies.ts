/** The plain remedies for what stands in the way. Only runs whose futures cannot be played offer them. */
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { connected } from '../../network/topology.ts';
import { canReachEachOther, linkStop } from '../../world/open-links.ts';
import type { World } from '../../world/world.ts';
import type { Cause } from './cause.ts';

/** A fix to offer the user: the ID of a registered action, and its target node. */
export interface Remedy {
  readonly action: 'heal' | 'end-loss' | 'restart';
  readonly node: NodeId | null;
}

const HEAL: Remedy = { action: 'heal', node: null };
const END_LOSS: Remedy = { action: 'end-loss', node: null };

/** Returns the remedies that end an obstacle together; none for any other cause. */
export function remediesOf(cause: Cause, world: World): Remedy[] {
  const isDown = (node: NodeId): boolean => world.nodes.get(node)?.up === false;
  const each = (action: Remedy['action'], nodes: readonly NodeId[]): Remedy[] =>
    nodes.map((node) => ({ action, node }));
  const reconnect = reconnecting(cause, world);
  switch (cause.kind) {
    case 'no-quorum': {
      const { nodes, members, needed, down, cutOff, voteless, frozen } = cause;
      const able = (some: readonly NodeId[]) =>
        some.filter((node) => world.nodes.has(node) && !voteless.includes(node));
      const missing = (needed ?? members.length) - nodes.length;
      const healed = able(cutOff).filter((node) => !down.includes(node) && !frozen.includes(node));
      const near = able(down).filter((node) => !cutOff.includes(node));
      if (healed.filter((node) => onlyFlaps(world, cause.from, node)).length >= Math.max(missing, 1)) return [];
      if (healed.length >= missing) return reconnect;
      if (near.length >= missing) return each('restart', near.slice(0, missing));
      const far = able(down).slice(0, missing - healed.length);
      // Frozen servers resume by themselves. Those without a vote need a quorum to get it back.
      if (healed.length + far.length + frozen.length < missing && needed !== null) return [];
      return [...(cutOff.length > 0 ? reconnect : []), ...each('restart', far)];
    }
    case 'no-leader':
      return cause.stale !== null && cause.stale.held === undefined ? reconnect : [];
    case 'no-learner':
      return cause.learners.every(isDown) ? each('restart', cause.learners.slice(0, 1)) : reconnect;
    case 'unreachable':
      if (cause.state !== 'cut off') return each('restart', cause.nodes.filter(isDown).slice(0, 1));
      return hasWayRound(world, cause.from, cause.nodes) ? [] : reconnect;
    default:
      return [];
  }
}

/** Whether two nodes will reach each other again by themselves. */
function onlyFlaps(world: World, a: NodeId, b: NodeId): boolean {
  const stops = [linkStop(world, a, b), linkStop(world, b, a)];
  return connected(world.groups, a, b) && stops.every((stop) => stop === null || stop === 'outage');
}

/** A client's retry goes to another server, which may reach the leader for it. */
function hasWayRound(world: World, asker: NodeId, leaders: readonly NodeId[]): boolean {
  const relays = ({ node, up }: { readonly node: NodeId; readonly up: boolean }): boolean =>
    up &&
    !isClient(node) &&
    canReachEachOther(world, asker, node) &&
    leaders.some((one) => canReachEachOther(world, node, one));
  return isClient(asker) && [...world.nodes.values()].some(relays);
}

/** A heal ends partitions and cuts, but no loss. A flapping link comes back by itself. */
function reconnecting(cause: Cause, world: World): Remedy[] {
  const ends = 'from' in cause ? [cause.from] : 'stale' in cause && cause.stale ? [cause.stale.leader] : cause.nodes;
  const stops = ends.flatMap((end) =>
    [...world.nodes.keys()].flatMap((other) => [linkStop(world, end, other), linkStop(world, other, end)]),
  );
  const isLosing = stops.includes('loss');
  const isCut = world.groups.length > 1 || (isLosing ? stops.includes('cut') : world.cuts.size > 0);
  return [...(isCut ? [HEAL] : []), ...(isLosing ? [END_LOSS] : [])];
}
