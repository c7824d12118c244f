import { isMember, type Membership } from '#cluster/members/membership.ts';
import type { World } from '#cluster/world/world.ts';
import { nodeList } from '#protocols/kit/face/listing.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { describeQuorums, majorityOf } from '#protocols/kit/votes/quorum.ts';
import { leaderOf } from './leader.ts';
import { quorumsOf } from './voters.ts';

export function addText(world: World, { members, next }: Membership, node: NodeId): string {
  if (world.nonVoting.includes(node)) return `${nameOf(node)} returns as a non-voting member`;
  const after = [...new Set([...(next?.members ?? members), node])].sort((a, b) => a - b);
  return `${nameOf(node)} joins and catches up · ${fromText(world)} it is a member: ${quorumText(world, after)}`;
}

export function removeText(world: World, membership: Membership, nodes: readonly NodeId[]): string {
  const going = nodes.filter((node) => isMember(membership, node));
  const gone = nodes.filter((node) => !going.includes(node));
  const after = (membership.next?.members ?? membership.members).filter((node) => !going.includes(node));
  const noun = gone.some((node) => world.nonVoting.includes(node)) ? 'voter' : 'member';
  const atOnce =
    gone.length === 0 ? [] : [`removes ${nodeList(gone)} at once: not ${gone.length === 1 ? `a ${noun}` : `${noun}s`}`];
  if (going.length === 0) return atOnce.join(' · ');
  if (after.length === 0) return 'the last server cannot be removed';
  const who =
    leaderOf(world) === null
      ? `removes ${nodeList(going)} once there is a leader`
      : `${nodeList(going)} ${going.length === 1 ? 'leaves' : 'leave'} through the log`;
  return [...atOnce, who, `${fromText(world)} ${quorumText(world, after)}`].join(' · ');
}

export function memberCountText(members: readonly NodeId[]): string {
  return members.length === 1 ? '1 member' : `${members.length} members`;
}

function quorumText(world: World, members: readonly NodeId[]): string {
  const system = quorumsOf(world);
  if (system.type === 'majority') return `${memberCountText(members)}, majority ${majorityOf(members.length)}`;
  return `${memberCountText(members)}, ${describeQuorums(system, members)}`;
}

/** Estimates the slot from which a membership change proposed now would apply. */
function fromText(world: World): string {
  const window = (world.config as { readonly window?: number } | null)?.window;
  const leader = leaderOf(world);
  const highest = leader === null ? undefined : world.nodes.get(leader.node)?.view?.replica?.highest;
  if (window === undefined || highest === undefined) return 'then';
  return `from about slot ${highest + 1 + window} on`;
}
