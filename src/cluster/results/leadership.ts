import { membershipWith } from '../members/membership.ts';
import { isLinkOpen } from '../world/open-links.ts';
import { readerOf } from '../world/votes.ts';
import type { NodeWorld, World } from '../world/world.ts';
import { nodeFaults } from '../network/faults/registry.ts';
import { connected } from '../network/topology.ts';
import { hasUnknownDisk } from '#protocols/kit/votes/log-votes.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum, isQuorumMask } from '#protocols/kit/votes/quorum.ts';
import type { Stalls } from './stalls.ts';

export interface Leadership {
  /** The latest leader that can exchange messages with a quorum; `null` if there is none. */
  readonly leader: NodeId | null;
  /** Set if every leader is down, frozen or out of reach, while the others could elect a new one. */
  readonly isVacant?: boolean;
  /** When the next frozen server resumes and the result may change, µs; Infinity if none is frozen. */
  readonly until: number;
}

/** Maps each server with an erased disk to the slot of the last membership change before the erasure. */
export type ErasedServers = ReadonlyMap<NodeId, number>;

/** Finds the effective leader. A leader does not count if it is cut off from a quorum, or waits for a stalled disk. */
export function leadershipIn(world: World, erased: ErasedServers, stalls: Stalls = new Map()): Leadership {
  const reader = readerOf(world.protocol);
  const frozen = new Map([...world.nodes.values()].map((node) => [node.node, frozenUntil(node, world.at)]));
  const until = Math.min(Infinity, ...[...frozen.values()].filter((end) => end > world.at));
  const answers = (node: NodeId): boolean => world.nodes.get(node)?.up === true && frozen.get(node)! <= world.at;
  const applied = Math.max(0, ...[...world.nodes.values()].map((node) => node.applied));
  const { members } = membershipWith(world.members, world.founders, applied);
  const voters = members.filter((node) => hasVote(world, erased, node));
  const able = world.terms.findLast(({ node: leader, until: ended }) => {
    if (ended !== null || !answers(leader) || stalls.get(leader) === true) return false;
    if (reader === null) return true;
    let mask = 0;
    for (const node of voters)
      if (answers(node) && !stalls.has(node) && canReachEachOther(world, leader, node)) mask |= 1 << node;
    return isQuorumMask(reader.quorums(world.config), 2, members, mask);
  });
  if (able !== undefined) return { leader: able.node, until };
  const leaders = world.terms.flatMap(({ node, until: ended }) => (ended === null ? node : []));
  const reaches = (from: NodeId, among: readonly NodeId[]): boolean => {
    const heard = among.filter((one) => answers(one) && canReachEachOther(world, from, one));
    return answers(from) && (reader === null || isQuorum(reader.quorums(world.config), 2, members, heard));
  };
  const others = voters.filter((node) => !leaders.includes(node));
  const isVacant = !leaders.some((node) => reaches(node, voters)) && others.some((node) => reaches(node, others));
  return { leader: null, isVacant, until };
}

/** A server with an erased disk has no vote until it is admitted again. */
export function hasVote(world: World, erased: ErasedServers, node: NodeId): boolean {
  const log = world.votes?.log;
  return erased.get(node) !== (world.members?.slot ?? 0) && !(log && hasUnknownDisk(log, node));
}

export function canReachEachOther(world: World, a: NodeId, b: NodeId): boolean {
  return a === b || (connected(world.groups, a, b) && isLinkOpen(world, a, b) && isLinkOpen(world, b, a));
}

/** Returns when a node's freeze ends, or 0 if it is not frozen. A crash ends a freeze. */
export function frozenUntil({ faults, faultsAt, startedAt }: NodeWorld, now: number): number {
  let last = 0;
  for (const { name, freeze } of nodeFaults) {
    const [settings, from] = [faults.get(name), faultsAt.get(name)];
    if (freeze === undefined || settings === undefined || from === undefined || from < startedAt) continue;
    const end = from + freeze(settings);
    if (end > now) last = Math.max(last, end);
  }
  return last;
}
