/** Finds the islands that have a row in the account, whether a partition or single links made them. */
import { isEqual } from 'es-toolkit/predicate';
import { hasStatedQuorums } from '#protocols/kit/votes/quorum.ts';
import { connected, linkedGroups } from '../network/topology.ts';
import { outageSplitEnd } from '../network/outages.ts';
import { linkStop, type LinkStop } from '../world/open-links.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import type { Reach } from './cause/reach.ts';
import type { Island } from './period.ts';

/** The islands that have the rows of a period, if it ends by `until` (µs). */
export interface Layout {
  readonly islands: readonly Island[];
  readonly until: number;
}

/** A flapping link is cut only for a period that it spends down. The last layout lasts for ever. */
export function layoutsIn(reach: Reach): Layout[] {
  const lasting = { islands: islandsIn(reach, ['cut', 'loss']), until: Infinity };
  const until = outageSplitEnd(reach.world);
  const islands = until === 0 ? lasting.islands : islandsIn(reach);
  return isEqual(islands, lasting.islands) ? [lasting] : [{ islands, until }, lasting];
}

/**
 * Servers share an island while packets pass between them in either direction, if only by way of other servers. A
 * client that reaches several belongs to one with a quorum, or else to the majority, as on the stage, or else to the first.
 * @param stops what counts as a cut
 */
export function islandsIn(reach: Reach, stops: readonly LinkStop[] = ['cut', 'loss', 'outage']): Island[] {
  const { world, servers, down } = reach;
  const sends = (from: NodeId, to: NodeId): boolean =>
    connected(world.groups, from, to) && !stops.includes(linkStop(world, from, to)!);
  const touch = (a: NodeId, b: NodeId): boolean => sends(a, b) || sends(b, a);
  const islands: (Island & { readonly clients: NodeId[] })[] = [];
  for (const nodes of linkedGroups(servers, touch)) {
    islands.push({
      nodes,
      down: nodes.filter((node) => down.includes(node)),
      clients: [],
      quorum: hasQuorum(reach, nodes, (a, b) => sends(a, b) && sends(b, a)),
      ...(hasStatedQuorums(world.config) && { isQuorumStated: true }),
    });
  }
  islands.sort((a, b) => Number(b.quorum) - Number(a.quorum));
  for (const client of [...world.nodes.keys()].filter(isClient).sort((a, b) => a - b)) {
    const reached = islands.filter(({ nodes, clients }) =>
      (nodes.length > 0 ? nodes : clients).some((one) => touch(client, one)),
    );
    const island = reached.find(({ quorum, nodes }) => quorum || 2 * nodes.length > servers.length) ?? reached[0];
    if (island === undefined) islands.push({ nodes: [], down: [], clients: [client], quorum: false });
    else island.clients.push(client);
  }
  return islands;
}

/** Whether one of these servers talks to a quorum of them. Partial loss, delay and freezes do not count. */
function hasQuorum(reach: Reach, servers: readonly NodeId[], talks: (a: NodeId, b: NodeId) => boolean): boolean {
  const voters = reach.world.members?.members ?? reach.members();
  const voting = servers.filter((node) => !reach.down.includes(node) && reach.hasVote(node));
  // Without quorums, the first server coordinates.
  const able = reach.system === null ? voting.filter((node) => node === voters[0]) : voting;
  return able.some((node) => reach.isQuorum(node, voters, (one) => voting.includes(one) && talks(node, one)));
}
