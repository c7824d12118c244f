import type { NodeId } from '#protocols/kit/protocol.ts';
import { isIsolated, LEADERS_REGION, noRegionText, regionNamed, regionOf, type Region } from '../network/regions.ts';
import { isolate, join, sameGroups, unpartitioned, type Groups } from '../network/topology.ts';
import type { Cluster } from '../state/cluster.ts';
import { CommandError } from '../commands/command-error.ts';
import { crashNow } from './crash.ts';
import { executeOnNetwork } from './network-commands.ts';

export function failRegion(cluster: Cluster, given: string, isPowerCut = false): void {
  const { name, nodes } = find(cluster, given);
  const running = nodes.map((node) => cluster.stateOf(node)).filter(({ up }) => up);
  if (running.length === 0) throw new CommandError(`region ${name} is already down`);
  for (const state of running) crashNow(cluster, state, isPowerCut);
}

export function cutOffRegion(cluster: Cluster, given: string): void {
  const region = find(cluster, given);
  const { groups, cutOffRegions } = cluster.router;
  if (isIsolated(region, groups)) throw new CommandError(`region ${region.name} is not connected to any other region`);
  partition(cluster, isolate(groups, region.nodes), [...cutOffRegions, region.name]);
}

export function restoreRegion(cluster: Cluster, given?: string): void {
  const { router, actors } = cluster;
  if (router.regions.length === 0) throw new CommandError('this run has no regions');
  const region = given === undefined ? null : find(cluster, given);
  const down = (region?.nodes ?? actors).map((node) => cluster.stateOf(node)).filter(({ up }) => !up);
  const groups =
    region === null
      ? unpartitioned(actors)
      : join(router.groups, region.nodes, hostOf(cluster, region, down.length > 0));
  const isConnected = sameGroups(groups, router.groups);
  if (isConnected && down.length === 0)
    throw new CommandError(`${region === null ? 'every region' : `region ${region.name}`} is already up and connected`);
  if (!isConnected)
    partition(
      cluster,
      groups,
      router.cutOffRegions.filter((name) => region !== null && name !== region.name),
    );
  for (const state of down) cluster.bringUp(state, 'kept');
}

/**
 * Returns a node of the island that a restored region joins: the largest one, avoiding deliberately cut-off regions
 * unless the command would otherwise do nothing.
 */
function hostOf({ router: { groups, regions, cutOffRegions } }: Cluster, { nodes }: Region, restarts: boolean): NodeId {
  const others = groups
    .map((group) => group.filter((node) => !nodes.includes(node)))
    .sort((a, b) => b.length - a.length)
    .flat();
  const host = others.find((node) => !cutOffRegions.includes(regionOf(regions, node)!.name));
  return host ?? (restarts ? undefined : others[0]) ?? nodes[0]!;
}

function partition(cluster: Cluster, groups: Groups, cutOffRegions: readonly string[]): void {
  executeOnNetwork(cluster, { type: 'partition', groups: groups.map((group) => [...group]) });
  cluster.router.cutOffRegions = cutOffRegions;
}

function find({ router: { regions }, roles }: Cluster, name: string): Region {
  if (name === LEADERS_REGION && roles.leader === null) throw new CommandError('no node leads now');
  const region = name === LEADERS_REGION ? regionOf(regions, roles.leader) : regionNamed(regions, name);
  if (region === undefined) throw new CommandError(noRegionText(regions, name));
  if (region.nodes.length === 0) throw new CommandError(`region ${region.name} has no nodes`);
  return region;
}
