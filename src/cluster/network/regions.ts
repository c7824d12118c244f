/**
 * Regions: named groups of servers and clients. Half the round trip between two regions is added to their packets'
 * latency.
 */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Groups } from './topology.ts';

export interface Region {
  readonly name: string;
  /** Servers and clients, ascending. */
  readonly nodes: readonly NodeId[];
  /** The round-trip time to each region of the run, in their order, µs; 0 to itself. */
  readonly roundTrips: readonly number[];
}

export const REGIONS_MAX = 8;
export const REGION_NAME_MAX = 24;
export const ROUND_TRIP_MAX_US = 60_000_000;
/** In a command, stands for the region of the server that leads when the command runs. */
export const LEADERS_REGION = 'leader';

export function regionOf(regions: readonly Region[], node: NodeId | null): Region | undefined {
  return regions.find(({ nodes }) => node !== null && nodes.includes(node));
}

export function regionNamed<T extends Pick<Region, 'name'>>(regions: readonly T[], name: string): T | undefined {
  return regions.find((region) => region.name.toLowerCase() === name.toLowerCase());
}

export function noRegionText(regions: readonly Pick<Region, 'name'>[], name: string): string {
  const known =
    regions.length === 0 ? 'this run has no regions' : `use one of ${regions.map((one) => one.name).join(', ')}`;
  return `there is no region ${JSON.stringify(name)}: ${known}`;
}

/** The time that distance adds to the latency of a packet, µs. */
export function regionDelay(regions: readonly Region[], from: NodeId, to: NodeId): number {
  const target = regions.findIndex(({ nodes }) => nodes.includes(to));
  return Math.round((regionOf(regions, from)?.roundTrips[target] ?? 0) / 2);
}

/** Each pair of regions once, with its round-trip time in µs. */
export function roundTripsOf(regions: readonly Region[]): { between: [string, string]; time: number }[] {
  return regions.flatMap(({ name, roundTrips }, i) =>
    regions.flatMap((other, j) => (j > i ? [{ between: [name, other.name], time: roundTrips[j]! }] : [])),
  );
}

/** Returns the regions with a node moved to the named one; `null` takes the node out of all. */
export function withNodeIn(regions: readonly Region[], node: NodeId, name: string | null): readonly Region[] {
  return regions.map((region) => {
    const others = region.nodes.filter((one) => one !== node);
    return { ...region, nodes: region.name === name ? [...others, node].sort((a, b) => a - b) : others };
  });
}

/** Whether none of the region's nodes shares an island with a node of another region. */
export function isIsolated({ nodes }: Pick<Region, 'nodes'>, groups: Groups): boolean {
  const isInside = (node: NodeId): boolean => nodes.includes(node);
  return groups.every((group) => group.every(isInside) || !group.some(isInside));
}
