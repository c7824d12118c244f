/**
 * Sends partition commands. If the main process refuses one, the nodes on the stage return to their previous islands.
 */
import type { CommandPlace } from '#contract/index.ts';
import { join, sameGroups, type Groups } from '#engine/network/topology.ts';
import { nodeList } from '#kit/face/listing.ts';
import { nameOf, type NodeId } from '#kit/protocol.ts';
import { companionsOf } from '#protocols/program/names.ts';
import type { RunStore } from '../stores/run.ts';

/**
 * Partitions the network into `groups`.
 * @param what names the command in the toast if it is refused
 * @returns the command's position in the run; `null` if it was refused or changes nothing
 */
export async function partition(run: RunStore, groups: Groups, what: string): Promise<CommandPlace | null> {
  if (run.world === null || sameGroups(run.world.groups, groups)) return null;
  return run.command({ type: 'partition', groups: groups.map((group) => [...group]) }, what);
}

/**
 * Returns the nodes, plus any clients on their island that talk only to these nodes. Moving the nodes alone would cut
 * those clients off.
 */
export function withCompanions(run: RunStore, nodes: readonly NodeId[]): NodeId[] {
  const near = (run.world?.groups ?? []).filter((group) => nodes.some((node) => group.includes(node))).flat();
  const companions = companionsOf(run.protocol.name, run.actors, nodes).filter((client) => near.includes(client));
  return [...new Set([...nodes, ...companions])];
}

/** Whether the node has an island to itself, apart from its own clients. */
export function isAlone(run: RunStore, node: NodeId): boolean {
  return run.world?.groups.find((group) => group.includes(node))?.length === withCompanions(run, [node]).length;
}

export function moveToIsland(run: RunStore, nodes: readonly NodeId[], host: NodeId): Promise<CommandPlace | null> {
  return partition(
    run,
    join(run.world?.groups ?? [], withCompanions(run, nodes), host),
    `Move ${nodeList(nodes)} to the island of ${nameOf(host)}`,
  );
}
