/**
 * Network partitions. The cluster is split into groups (islands), and packets travel only within a group. These pure
 * functions serve both the scheduler and the window's preview while a node is dragged.
 */
import { isClient, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { Refusal } from '#util/refusal.ts';

/** A partition: every node is in exactly one group. Groups are sorted, and ordered by their first node. */
export type Groups = readonly (readonly NodeId[])[];

export interface Direction {
  readonly from: NodeId;
  readonly to: NodeId;
}

/** Encodes a direction as a number, for maps and sets. Actor IDs are below 32. */
export function directionKey(from: NodeId, to: NodeId): number {
  return from * 32 + to;
}

export function directionOf(key: number): Direction {
  return { from: key >> 5, to: key & 31 };
}

export function joinsTwoOf(nodes: readonly NodeId[], { from, to }: Direction): boolean {
  return nodes.includes(from) && nodes.includes(to);
}

/** All directions between two different nodes for which the test holds, ascending by `from`, then `to`. */
export function directionsWhere(nodes: readonly NodeId[], test: (from: NodeId, to: NodeId) => boolean): Direction[] {
  const directions: Direction[] = [];
  for (const from of nodes) for (const to of nodes) if (to !== from && test(from, to)) directions.push({ from, to });
  return directions;
}

export class TopologyError extends Refusal {
  constructor(message: string) {
    super(message);
    this.name = 'TopologyError';
  }
}

export function unpartitioned(nodes: readonly NodeId[]): Groups {
  return normalise([nodes]);
}

export function normalise(groups: Groups): Groups {
  return groups
    .filter((group) => group.length > 0)
    .map((group) => [...group].sort((a, b) => a - b))
    .sort((a, b) => a[0]! - b[0]!);
}

/** Checks that every node is in exactly one group. @throws TopologyError naming the offending node */
export function checkGroups(groups: Groups, nodes: readonly NodeId[]): Groups {
  const seen = new Set<NodeId>();
  for (const group of groups) {
    for (const node of group) {
      if (!nodes.includes(node)) throw new TopologyError(`${nameOf(node)} is not a node of this cluster`);
      if (seen.has(node)) throw new TopologyError(`${nameOf(node)} is in two groups`);
      seen.add(node);
    }
  }
  for (const node of nodes) if (!seen.has(node)) throw new TopologyError(`${nameOf(node)} is in no group`);
  return normalise(groups);
}

/** Adds unlisted clients to the largest group (the first, on a tie), so that a partition need list only servers. */
export function withClients(groups: Groups, actors: readonly NodeId[]): Groups {
  const named = new Set(groups.flat());
  const others = actors.filter((node) => isClient(node) && !named.has(node));
  const largest = groups.reduce<readonly NodeId[]>((best, group) => (group.length > best.length ? group : best), []);
  if (others.length === 0 || largest.length === 0) return groups;
  return groups.map((group) => (group === largest ? [...group, ...others] : group));
}

/** Position of a node's group in `groups`; -1 when it is in none. */
export function groupOf(groups: Groups, node: NodeId): number {
  return groups.findIndex((group) => group.includes(node));
}

export function connected(groups: Groups, a: NodeId, b: NodeId): boolean {
  return groupOf(groups, a) === groupOf(groups, b);
}

export function isolate(groups: Groups, moved: readonly NodeId[]): Groups {
  return normalise([...groups.map((group) => group.filter((node) => !moved.includes(node))), [...moved]]);
}

export function join(groups: Groups, moved: readonly NodeId[], host: NodeId): Groups {
  return normalise(
    groups.map((group) => {
      const rest = group.filter((node) => !moved.includes(node));
      return group.includes(host) ? [...new Set([...rest, host, ...moved])] : rest;
    }),
  );
}

/** Returns the pairs of nodes (lower first) that are connected in `before` but not in `after`. */
export function cutLinks(before: Groups, after: Groups): [NodeId, NodeId][] {
  const nodes = before.flat().sort((a, b) => a - b);
  const links: [NodeId, NodeId][] = [];
  nodes.forEach((a, i) => {
    for (const b of nodes.slice(i + 1)) if (connected(before, a, b) && !connected(after, a, b)) links.push([a, b]);
  });
  return links;
}

export function sameGroups(a: Groups, b: Groups): boolean {
  return (
    a.length === b.length &&
    a.every((group, i) => group.length === b[i]!.length && group.every((n, j) => n === b[i]![j]))
  );
}

/** Returns all groups except the largest. On a tie, the first counts as the largest. */
export function cutOff(groups: Groups, sizeOf = (group: readonly NodeId[]) => group.length): Groups {
  const largest = groups.reduce((best, group) => (sizeOf(group) > sizeOf(best) ? group : best));
  return groups.filter((group) => group !== largest);
}

/** Groups the nodes between which packets can pass in either direction, if only by way of others. */
export function linkedGroups(nodes: readonly NodeId[], isOpen: (from: NodeId, to: NodeId) => boolean): Groups {
  const groups: NodeId[][] = [];
  for (const first of nodes) {
    if (groupOf(groups, first) >= 0) continue;
    const found = new Set([first]);
    for (const node of found)
      for (const other of nodes)
        if (!found.has(other) && (isOpen(node, other) || isOpen(other, node))) found.add(other);
    groups.push([...found]);
  }
  return normalise(groups);
}
