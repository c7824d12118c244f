import { nameOf, NODES_MAX, type NodeId } from '#protocols/kit/protocol.ts';
import { normalise, type Groups } from '../network/topology.ts';
import { CommandError } from '../commands/command-error.ts';
import { loseAtCut } from './network-commands.ts';
import { createNodeState } from '../state/node-state.ts';
import type { Cluster } from '../state/cluster.ts';
import { regionOf, withNodeIn } from '../network/regions.ts';

/**
 * Adds a server with an empty disk, and returns its ID.
 * @param wanted the ID; by default the lowest never used, or else the lowest free
 * @param beside the node whose island and region it joins; by default one of the largest island
 * @throws CommandError if the ID is taken or none is free, leaving the run unchanged
 */
export function addServer(cluster: Cluster, wanted?: NodeId, beside?: NodeId): NodeId {
  const { nodes, router, log, now } = cluster;
  const node = wanted ?? freeNumber(cluster);
  if (nodes.get(node)?.present === true) throw new CommandError(`${nameOf(node)} already exists`);
  const host = beside ?? largest(router.groups)[0]!;
  cluster.stateOf(host);
  const groups = normalise(router.groups.map((group) => (group.includes(host) ? [...group, node] : group)));
  const incarnation = nodes.get(node)?.incarnation ?? 0;
  const state = { ...createNodeState(node), incarnation };
  const caught = cluster.populate(state, groups);
  log.write(now, { type: 'added', node, groups });
  const region = regionOf(router.regions, host)?.name;
  if (region !== undefined) {
    router.setRegions(withNodeIn(router.regions, node, region));
    log.write(now, { type: 'placed', node, region });
  }
  loseAtCut(cluster, caught);
  cluster.bringUp(state, 'new');
  if (incarnation === 0) requestMembership(cluster, node);
  return node;
}

/**
 * Asks the leader to count a new server, as `etcdctl member add` does, so that it counts even if it never starts. Without
 * a leader, or if its ID had another disk before, the server has to ask by itself.
 */
function requestMembership(cluster: Cluster, node: NodeId): void {
  const { protocol, config, header, roles } = cluster;
  if (!protocol.addsAtOnce?.(config) || roles.leader === null || header.nonVoting?.includes(node)) return;
  const change = protocol.request({ type: 'change-members', add: [node], remove: [] }, header.engine);
  cluster.ask(cluster.stateOf(roles.leader), 'operator', change);
}

/** Removes a server. Packets on their way to it are lost on arrival. @throws CommandError for the last server */
export function removeServer(cluster: Cluster, node: NodeId): void {
  const { router, log, now } = cluster;
  const state = cluster.stateOf(node);
  if (cluster.servers.length === 1) {
    throw new CommandError(`${nameOf(node)} is the last server; a run has at least one`);
  }
  if (state.up) cluster.bringDown(state, now, 'now', '');
  const groups = normalise(router.groups.map((group) => group.filter((one) => one !== node)));
  // A later server with this ID inherits only the incarnation counter.
  cluster.populate({ ...createNodeState(node), incarnation: state.incarnation, present: false }, groups);
  router.setRegions(withNodeIn(router.regions, node, null));
  log.write(now, { type: 'removed', node, groups });
}

function freeNumber({ nodes }: Cluster): NodeId {
  const numbers = Array.from({ length: NODES_MAX }, (_, index) => index + 1);
  const free = numbers.find((node) => !nodes.has(node)) ?? numbers.find((node) => !nodes.get(node)!.present);
  if (free === undefined) throw new CommandError(`there are already ${NODES_MAX} servers; remove one first`);
  return free;
}

function largest(groups: Groups): readonly NodeId[] {
  return groups.reduce((best, group) => (group.length > best.length ? group : best));
}
