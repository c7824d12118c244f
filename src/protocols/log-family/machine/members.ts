/** Member lists, and the handling of membership requests that does not depend on the protocol. */
import { nameOf, type NodeId } from '#protocols/kit/actors.ts';
import type { MemberStatus } from '#protocols/kit/protocol.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import {
  retryReply,
  sendChangeReply,
  type ChangeRequester,
  type ChangeReply,
} from '#protocols/log-service/members/change-replies.ts';
import type { Member } from '#protocols/log-service/command.ts';
import type { ChangeRequest } from '#protocols/log-service/members/messages.ts';
import { HOPS_MAX } from './requests.ts';
import { send, type Effects, type LogState } from './state.ts';

/** A membership change that the leader has accepted but not completed. */
export interface PendingChange {
  /** The members once the change is complete. */
  readonly members: readonly Member[];
  /** The operator's request to answer; `null` if a server asked to join by itself. */
  readonly asker: ChangeRequester | null;
  /** Timer ticks left for the new members to catch up before the change is abandoned. */
  ticksLeft: number;
}

export function nodesOf(members: readonly Member[]): NodeId[] {
  return members.map(({ node }) => node);
}

export function sortMembers(members: readonly Member[]): readonly Member[] {
  return [...members].sort((a, b) => a.node - b.node);
}

/** Whether the list contains the given server with the given disk. */
export function includesMember(members: readonly Member[], { node, diskId }: Member): boolean {
  return members.some((member) => member.node === node && member.diskId === diskId);
}

export function sameMembers(a: readonly Member[], b: readonly Member[]): boolean {
  return a.length === b.length && a.every(({ node, diskId }, i) => b[i]!.node === node && b[i]!.diskId === diskId);
}

/** Whether more than half of the members satisfy the predicate. */
export function isMajorityOf(members: readonly Member[], has: (member: Member) => boolean): boolean {
  let count = 0;
  for (const member of members) if (has(member)) count++;
  return count >= majorityOf(members.length);
}

/** Says why a server has no vote: it never has one, it was removed, it has lost its disk, or it is new to the cluster. */
export function nonVoterStatus({ wasMember, founders, nonVoting, node }: LogState): MemberStatus {
  if (nonVoting.includes(node)) return 'non-voting';
  if (wasMember) return 'removed';
  return founders.includes(node) ? 'rebuilding' : 'joining';
}

/** Records the operator's membership request as unanswered, and returns it as a message for the leader. */
export function openChange(
  state: LogState,
  id: number,
  { add, remove }: Pick<ChangeRequest, 'add' | 'remove'>,
): ChangeRequest {
  state.changes.push(id);
  return { type: 'change', server: state.node, id, add, remove, hops: 0 };
}

/** Forwards a membership request to the leader, or tells the operator to retry if no leader can be reached. */
export function forwardChange(state: LogState, change: ChangeRequest, out: Effects): void {
  const { leader, node } = state;
  if (leader === null || leader === node)
    sendChangeReply(state, change, retryReply('no server leads; try again later'), out);
  else if (change.hops >= HOPS_MAX)
    sendChangeReply(
      state,
      change,
      retryReply(`forwarded ${HOPS_MAX} times without reaching the leader; try again later`),
      out,
    );
  else send(leader, { ...change, hops: change.hops + 1 }, out);
}

/** Returns the members after a change. `diskOf` gives the ID of an added server's disk. */
export function membersAfter(
  before: readonly Member[],
  change: ChangeRequest,
  diskOf: (node: NodeId) => number,
): readonly Member[] {
  const kept = before.filter(({ node }) => !change.remove.includes(node));
  const added = change.add.filter((node) => !kept.some((member) => member.node === node));
  return sortMembers([...kept, ...added.map((node) => ({ node, diskId: diskOf(node) }))]);
}

export const CHANGE_IN_PROGRESS = retryReply('another membership change is in progress; try again later');
export const NO_MEMBERS_LEFT: ChangeReply = { outcome: 'refused', text: 'at least one member must remain' };

export function alreadyMembers(slot: number, members: readonly Member[]): ChangeReply {
  const text = `the members are already ${nodesOf(members).map(nameOf).join(', ')}`;
  return { outcome: 'done', text, holds: { slot, members: nodesOf(members) } };
}

/** Tells the operator that the outcome of a membership change is unknown, because the leader has stepped down. */
export function abandonChange(state: LogState, change: PendingChange | null, out: Effects): void {
  if (change === null || change.asker === null) return;
  const text = `${nameOf(state.node)} no longer leads, and does not know whether the change will be committed`;
  sendChangeReply(state, change.asker, { outcome: 'unknown', text }, out);
}
