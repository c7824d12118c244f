import type { World } from '#cluster/world/world.ts';
import { isIsolated, roundTripsOf, type Region } from '#cluster/network/regions.ts';
import { connected } from '#cluster/network/topology.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { latencyText } from '#util/format.ts';

export interface RegionStatus {
  readonly name: string;
  /** The region's index in the run, which determines its colour. */
  readonly index: number;
  readonly nodes: readonly NodeId[];
  readonly isDown: boolean;
  /** Other regions have nodes, and none of them shares an island with this one. */
  readonly isCutOff: boolean;
  /** Restoring the region would restart or reconnect a node. */
  readonly isImpaired: boolean;
}

/** Leaves out regions without nodes. */
export function regionStatuses({ regions, groups, nodes: actors }: World): RegionStatus[] {
  return regions.flatMap(({ name, nodes }, index) => {
    if (nodes.length === 0) return [];
    // A node without a view has not started yet, so it does not count as crashed.
    const down = nodes.map((node) => actors.get(node)!).filter(({ up, view }) => !up && view !== null);
    const isCutOff = nodes.length < actors.size && isIsolated({ nodes }, groups);
    const isSplit = nodes.some((node) => !connected(groups, node, nodes[0]!));
    return {
      name,
      index,
      nodes,
      isDown: down.length === nodes.length,
      isCutOff,
      isImpaired: down.length > 0 || isCutOff || isSplit,
    };
  });
}

export function regionLabel({ name, isDown, isCutOff }: RegionStatus): string {
  return isDown ? `${name}: down` : isCutOff ? `${name}: cut off` : name;
}

/** `Round trips: America–Europe 80 ms, …`; empty for a single region. */
export function roundTripsText(regions: readonly Region[]): string {
  const pairs = roundTripsOf(regions);
  if (pairs.length === 0) return '';
  if (pairs.every(({ time }) => time === pairs[0]!.time))
    return `Round trips between regions: ${latencyText(pairs[0]!.time)}`;
  return `Round trips: ${pairs.map(({ between, time }) => `${between.join('–')} ${latencyText(time)}`).join(', ')}`;
}
