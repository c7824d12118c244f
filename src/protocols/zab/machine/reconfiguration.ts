/**
 * Membership changes. (Shraer et al., 2012, section 3.) Only one change runs at a time, but it may add and remove any
 * number of servers, because it needs both an old and a new quorum. A new server follows without a vote until it has
 * caught up. A leader that removes itself starts an election.
 *
 * A server that restarts with an empty disk joins as a new member. Its old identity is removed first, so that the two
 * are never confused.
 */
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { wasAdmitted } from '#protocols/log-service/database/admissions.ts';
import { retryReply, sendChangeReply, type ChangeRequester } from '#protocols/log-service/members/change-replies.ts';
import { keepsUp } from '#protocols/log-service/members/catch-up.ts';
import { textOf, type Member } from '#protocols/log-service/command.ts';
import type { ChangeRequest } from '#protocols/log-service/members/messages.ts';
import {
  abandonChange,
  alreadyMembers,
  CHANGE_IN_PROGRESS,
  forwardChange,
  includesMember,
  sortMembers,
  membersAfter,
  NO_MEMBERS_LEFT,
  nodesOf,
  sameMembers,
} from '../../log-family/machine/members.ts';
import { appendCommand } from './history.ts';
import { legacy } from './legacy.ts';
import { followerOf, isSelf, isMajority, latestConfig } from './members.ts';
import type { Out, LeaderState, ServerState } from './state.ts';
import { promotionRefusal } from '#protocols/log-service/members/non-voting.ts';
import { note } from './sentences.ts';

/** Number of ping intervals that a membership change waits for servers to catch up. */
const CATCH_UP_TICKS = 8;

/** Handles a membership request at the leader, or forwards it to the leader. */
export function onChange(state: ServerState, change: ChangeRequest, out: Out): void {
  const refusal = promotionRefusal(state, change);
  if (refusal !== null) return sendChangeReply(state, change, refusal, out);
  const { leading, phase } = state;
  if (leading !== null && phase === 'broadcast') considerChange(state, leading, change, out);
  else forwardChange(state, change, out);
}

function considerChange(state: ServerState, leading: LeaderState, change: ChangeRequest, out: Out): void {
  const { index, members: before } = latestConfig(state);
  const members = membersAfter(before, change, (node) => leading.followers.get(node)?.disk ?? 1);
  const asker = { server: change.server, id: change.id };
  if (leading.change !== null || state.configs.length > 1) sendChangeReply(state, asker, CHANGE_IN_PROGRESS, out);
  else if (members.length === 0) sendChangeReply(state, asker, NO_MEMBERS_LEFT, out);
  else if (sameMembers(before, members)) sendChangeReply(state, asker, alreadyMembers(index, members), out);
  else startChange(state, leading, members, asker, out);
}

function startChange(
  state: ServerState,
  leading: LeaderState,
  members: readonly Member[],
  asker: ChangeRequester | null,
  out: Out,
): void {
  leading.change = { members, asker, ticksLeft: CATCH_UP_TICKS };
  note(state, 'change', { members: textOf({ type: 'members', members }) }, out);
}

/** Starts, proposes or completes a membership change when it is ready. Returns true if it appended a transaction. */
export function advanceChange(state: ServerState, leading: LeaderState, out: Out): boolean {
  const { index, members } = latestConfig(state);
  if (index > state.commit) return false;
  if (leading.change !== null && sameMembers(members, leading.change.members)) endChange(state, leading, out);
  if (leading.change === null) {
    const wanted = membersForJoin(state, leading, members);
    if (wanted === null) return false;
    startChange(state, leading, wanted, null, out);
  }
  const { members: next } = leading.change!;
  const isNew = (member: Member): boolean => !includesMember(members, member);
  if (!next.every((member) => !isNew(member) || hasCaughtUp(state, leading, member))) return false;
  // Wait until a majority of the new configuration has caught up; otherwise the change would block all commits.
  if (!isMajority({ index, members: next }, (member) => hasCaughtUp(state, leading, member))) return false;
  appendCommand(state, leading.epoch, { type: 'members', members: next, old: members });
  return true;
}

/**
 * Returns the next member list for a follower that has caught up and asks to join, or `null` if there is none. If the
 * follower is still a member with a lost disk, the list removes that identity first.
 */
function membersForJoin(
  state: ServerState,
  leading: LeaderState,
  members: readonly Member[],
): readonly Member[] | null {
  for (const [node, { joins, disk }] of leading.followers) {
    const joiner = { node, diskId: disk };
    // The join flag stays set for the whole connection, so skip servers that have joined before.
    if (!joins || wasAdmitted(state.database, joiner)) continue;
    if (includesMember(members, joiner) || !hasCaughtUp(state, leading, joiner)) continue;
    const others = members.filter((member) => member.node !== node);
    if (others.length === 0) continue;
    return others.length < members.length ? others : sortMembers([...members, joiner]);
  }
  return null;
}

/** Whether a server has every committed transaction, or lags by less than the sync limit. */
function hasCaughtUp(state: ServerState, leading: LeaderState, member: Member): boolean {
  if (isSelf(state, member)) return true;
  const follower = followerOf(leading, member);
  if (follower?.stage !== 'synced') return false;
  return (
    follower.match >= state.commit || (legacy(state)?.keepsUp ?? keepsUp(follower.catchUp, state.config.syncLimit))
  );
}

/** Completes the pending membership change and reports success to the operator. */
function endChange(state: ServerState, leading: LeaderState, out: Out): void {
  const { index, members } = latestConfig(state);
  const asker = leading.change?.asker ?? null;
  leading.change = null;
  const text = `${textOf({ type: 'members', members })}, from transaction ${index} on`;
  if (asker !== null)
    sendChangeReply(state, asker, { outcome: 'done', text, holds: { slot: index, members: nodesOf(members) } }, out);
}

/** Answers the pending membership request when the leader steps down: done if committed, otherwise unknown. */
export function resolveChange(state: ServerState, leading: LeaderState, out: Out): void {
  const { change } = leading;
  const { index, members } = latestConfig(state);
  if (change === null) return;
  if (index <= state.commit && sameMembers(members, change.members)) endChange(state, leading, out);
  else abandonChange(state, change, out);
}

/** On each ping tick, counts down a membership change that waits for slow servers, and abandons it at zero. */
export function expireChange(state: ServerState, leading: LeaderState, out: Out): void {
  const { change } = leading;
  if (change === null || latestConfig(state).index > state.commit || --change.ticksLeft > 0) return;
  const late = change.members.filter((member) => !hasCaughtUp(state, leading, member));
  leading.change = null;
  if (change.asker !== null)
    sendChangeReply(
      state,
      change.asker,
      retryReply(`${nodesOf(late).map(nameOf).join(', ')} did not catch up; try again later`),
      out,
    );
}

/** Whether a server is in any known configuration or in the pending membership change. */
export function isCurrentOrFutureMember({ configs }: ServerState, { change }: LeaderState, node: NodeId): boolean {
  return [...configs, ...(change === null ? [] : [change])].some(({ members }) => nodesOf(members).includes(node));
}
