/** Finds the faults that keep a node from a quorum. A fault that it can do without is no cause, and needs no remedy. */
import { isLinkOpen } from '#cluster/world/open-links.ts';
import type { World } from '#cluster/world/world.ts';
import { connected, directionKey } from '#cluster/network/topology.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { isFrozen } from '../freeze.ts';
import { quorumStatus } from '../islands.ts';
import { leadingOf } from '../leader.ts';
import { quorumsOf } from '../voters.ts';
import { isErased } from './erased.ts';
import type { Remedy, WhyContext } from './reason.ts';

export interface Need {
  readonly node: NodeId;
  /** The voters whose answers it already has. */
  readonly answered?: readonly NodeId[];
  /** Without quorums, the nodes that must all answer. */
  readonly awaited?: readonly NodeId[] | undefined;
}

export interface Prospect {
  /** The voters that have answered or can; `null` if they are too few. */
  readonly enough: readonly NodeId[] | null;
  /** What makes them enough. Empty if they already are, or if no action would do. */
  readonly remedies: readonly Remedy[];
}

export function prospectOf({ world, trace }: WhyContext, { node, answered = [], awaited }: Need): Prospect {
  const island = world.groups.find((nodes) => nodes.includes(node))!;
  const groups = awaited ? [awaited] : quorumStatus(world, island).shares.map(({ members }) => members);
  const phases = leadingOf(world, node) === null ? ([1, 2] as const) : ([2] as const);
  const suffice = (some: readonly NodeId[]): boolean =>
    groups.every((members) => {
      const present = members.filter((member) => some.includes(member));
      return world.votes === null
        ? present.length === members.length
        : phases.every((phase) => isQuorum(quorumsOf(world), phase, members, present));
    });
  const repairs = new Map<NodeId, readonly Remedy[]>();
  for (const voter of groups.flat()) {
    // Where slots are decided one by one, a server with a new disk has no vote on its own readmission.
    const isRebuilding = !world.votes?.log && world.nodes.get(voter)?.view?.replica?.memberStatus === 'rebuilding';
    const isLost = isRebuilding || isErased(trace, world, voter, world.seq);
    const needed = isLost ? null : answered.includes(voter) ? [] : repairsOf(world, node, voter);
    if (needed !== null) repairs.set(voter, needed);
  }
  const reached = [...repairs.keys()].filter((voter) => repairs.get(voter)!.length === 0);
  if (suffice(reached)) return { enough: reached, remedies: [] };
  return { enough: null, remedies: suffice([...repairs.keys()]) ? uniqueRemedies([...repairs.values()].flat()) : [] };
}

/** Returns the actions after which two nodes can exchange packets; `null` if no action would do. */
function repairsOf(world: World, from: NodeId, to: NodeId): Remedy[] | null {
  const other = world.nodes.get(to);
  const uncut = { ...world, cuts: new Set<number>() };
  if (!other || isFrozen(other, world.at) || !isLinkOpen(uncut, from, to) || !isLinkOpen(uncut, to, from)) return null;
  const isCut = world.cuts.has(directionKey(from, to)) || world.cuts.has(directionKey(to, from));
  return [
    ...(other.up ? [] : [{ action: 'restart', node: to }]),
    ...(connected(world.groups, from, to) && !isCut ? [] : [{ action: 'heal', node: null }]),
  ];
}

export function uniqueRemedies(remedies: readonly Remedy[]): readonly Remedy[] {
  return [...new Map(remedies.map((one) => [`${one.action} ${one.node}`, one])).values()];
}
