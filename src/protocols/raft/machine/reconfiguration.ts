/**
 * Membership changes. The leader either adds or removes one server at a time, so that old and new majorities overlap
 * (thesis, section 4.1), or uses joint consensus (section 4.3). Only one change runs at a time, and only after the
 * leader has committed an entry of its own term. Otherwise two leaders could create configurations with disjoint
 * majorities (erratum to section 4.1).
 *
 * A new server first catches up as a non-voting learner (section 4.2.1), unless `joining` is `at-once`. A server that
 * restarts with an empty disk has forgotten its vote, so its old identity is removed and it joins as a new
 * member.
 */
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { wasAdmitted } from '#protocols/log-service/database/admissions.ts';
import { retryReply, sendChangeReply } from '#protocols/log-service/members/change-replies.ts';
import { keepsUp } from '#protocols/log-service/members/catch-up.ts';
import { textOf, type Member } from '#protocols/log-service/command.ts';
import type { ChangeRequest, Join } from '#protocols/log-service/members/messages.ts';
import {
  alreadyMembers,
  CHANGE_IN_PROGRESS,
  forwardChange,
  includesMember,
  sortMembers,
  membersAfter,
  NO_MEMBERS_LEFT,
  nodesOf,
  sameMembers,
  type PendingChange,
} from '../../log-family/machine/members.ts';
import { HOPS_MAX } from '../../log-family/machine/requests.ts';
import { send } from '../../log-family/machine/state.ts';
import { needsElectionTimer } from './election-timeout.ts';
import { heedsRemoved, legacy } from './legacy.ts';
import { appendCommand } from './log.ts';
import { votersOf, hasMember, latestConfig } from './members.ts';
import type { Config } from './messages.ts';
import { hasProgress, newProgress, addLearner } from './progress.ts';
import type { Out, LeaderState, ServerState } from './state.ts';
import { stepDown } from './terms.ts';
import { ELECTION, JOIN } from './timers.ts';
import { promotionRefusal, isNonVoting } from '#protocols/log-service/members/non-voting.ts';
import { note } from './sentences.ts';

/** Number of retry intervals that the leader waits for a non-voting server before giving up on it. */
const CATCH_UP_TICKS = 5;

/** Handles a membership request at the leader, or forwards it to the leader. */
export function onChange(state: ServerState, change: ChangeRequest, out: Out): void {
  const refusal = promotionRefusal(state, change);
  if (refusal !== null) return sendChangeReply(state, change, refusal, out);
  const { leading } = state;
  if (leading !== null) considerChange(state, leading, change, out);
  else forwardChange(state, change, out);
}

function considerChange(state: ServerState, leading: LeaderState, change: ChangeRequest, out: Out): void {
  const { index, members: before } = latestConfig(state);
  const members = membersAfter(before, change, (node) => leading.followers.get(node)?.diskId ?? 1);
  const asker = { server: change.server, id: change.id };
  if (leading.change !== null) sendChangeReply(state, change, CHANGE_IN_PROGRESS, out);
  else if (members.length === 0) sendChangeReply(state, change, NO_MEMBERS_LEFT, out);
  else if (sameMembers(before, members) && isChangeComplete(state))
    sendChangeReply(state, asker, alreadyMembers(index, members), out);
  else startChange(state, leading, { members, asker, ticksLeft: CATCH_UP_TICKS }, out);
}

/** Whether the latest configuration is committed and not joint. A new leader can inherit an unfinished change. */
function isChangeComplete(state: ServerState): boolean {
  const { index, old } = latestConfig(state);
  return legacy(state)?.isChangeComplete ?? (old === null && index <= state.commit);
}

function startChange(state: ServerState, leading: LeaderState, change: PendingChange, out: Out): void {
  leading.change = change;
  note(state, 'change', { members: textOf({ type: 'members', members: change.members }) }, out);
  for (const member of change.members)
    if (member.node !== state.node && !hasProgress(leading, member)) addLearner(state, leading, member);
}

/** Handles a server's request to join with its current disk. Followers forward the request to the leader. */
export function onJoin(state: ServerState, message: Join, out: Out): void {
  const { leading, leader } = state;
  if (leading === null) {
    if (leader !== null && leader !== message.node && message.hops < HOPS_MAX)
      send(leader, { ...message, hops: message.hops + 1 }, out);
    return;
  }
  const { node, diskId } = message;
  const { members } = latestConfig(state);
  if (members.some((member) => member.node === node && member.diskId >= diskId)) return;
  // This server has already joined and been removed. Send it the log so that it finds out.
  if (wasAdmitted(state.database, message)) return notifyRemoved(state, node, diskId);
  if (!hasProgress(leading, message)) addLearner(state, leading, message);
  if (leading.change !== null || !mayBeAdded(state, leading, message)) return;
  // Wait for the first commit of this term: until then, the leader may not know that the server joined before.
  if (state.commit < leading.first && !legacy(state)?.forgetsAdmissions) return;
  // If the server is still a member with its lost disk, remove that identity. The server keeps asking to join.
  const others = members.filter((member) => member.node !== node);
  const isOld = others.length < members.length;
  const wanted = isOld && state.config.changes === 'single' ? others : sortMembers([...others, { node, diskId }]);
  if (wanted.length > 0) startChange(state, leading, { members: wanted, asker: null, ticksLeft: CATCH_UP_TICKS }, out);
}

/** Whether a joining server need not catch up, has every committed entry, or lags by less than an election timeout. */
function mayBeAdded(state: ServerState, { followers }: LeaderState, member: Member): boolean {
  const { commit, node, diskId, config } = state;
  if (member.node === node) return member.diskId === diskId;
  if (config.joining === 'at-once') return true;
  const progress = followers.get(member.node);
  if (progress?.diskId !== member.diskId) return false;
  return progress.match >= commit || (legacy(state)?.keepsUp ?? keepsUp(progress.catchUp, config.electionMin));
}

/** Appends the next configuration of a pending change, once the last is committed and new servers have caught up. */
export function advanceChange(state: ServerState, leading: LeaderState, out: Out): void {
  const { change } = leading;
  const { index, members, old } = latestConfig(state);
  if (change === null || old !== null || index > state.commit || state.commit < leading.first) return;
  if (sameMembers(members, change.members)) {
    endChange(state, leading, latestConfig(state), out);
    return;
  }
  const added = change.members.filter((member) => !includesMember(members, member));
  if (!added.every((member) => mayBeAdded(state, leading, member))) return;
  if (state.config.changes === 'joint')
    appendCommand(state, { type: 'members', members: change.members, old: members });
  else appendCommand(state, { type: 'members', members: nextSingleChange(state.node, members, change.members, added) });
}

/** Completes the pending membership change and reports success to the operator. */
function endChange(state: ServerState, leading: LeaderState, { index, members }: Config, out: Out): void {
  const asker = leading.change?.asker ?? null;
  leading.change = null;
  if (asker === null) return;
  const text = `${textOf({ type: 'members', members })}, from entry ${index} on`;
  sendChangeReply(state, asker, { outcome: 'done', text, holds: { slot: index, members: nodesOf(members) } }, out);
}

/**
 * Returns the next configuration toward `wanted`, with one server added or removed. Additions come first, to preserve
 * fault tolerance. The leader is removed last, because its removal ends the change.
 */
function nextSingleChange(
  leader: NodeId,
  before: readonly Member[],
  wanted: readonly Member[],
  [added]: readonly Member[],
): readonly Member[] {
  if (added !== undefined && !before.some(({ node }) => node === added.node)) return sortMembers([...before, added]);
  const unwanted = before.filter((member) => !includesMember(wanted, member));
  const gone = unwanted.find(({ node }) => node !== leader) ?? unwanted[0];
  return before.filter((member) => member !== gone);
}

/** Appends the final configuration once the joint configuration and an entry of the leader's term are committed. */
export function leaveJointConfig(state: ServerState, leading: LeaderState): void {
  if (state.commit < leading.first && !legacy(state)?.endsJointAtOnce) return;
  const { index, members, old } = latestConfig(state);
  if (old !== null && index <= state.commit) appendCommand(state, { type: 'members', members });
}

/**
 * Reacts to a committed configuration that excludes this server. A removed leader asks the most up-to-date voter to
 * take over, then steps down. (Thesis, section 4.2.2.)
 */
export function onConfigCommitted(state: ServerState, config: Config, out: Out): void {
  const { leading, term } = state;
  if (config.old !== null || hasMember(config, state.node, state.diskId)) return;
  if (leading === null) {
    if (!needsElectionTimer(state)) out.push({ type: 'cancelTimer', name: ELECTION });
    return;
  }
  // After a restart the leader applies its log again, including configurations from before it joined.
  if (legacy(state)?.isSuperseded ?? config.index < latestConfig(state).index) return;
  if (leading.change !== null && sameMembers(config.members, leading.change.members))
    endChange(state, leading, config, out);
  note(state, 'removed', {}, out);
  const voters = [...leading.followers].filter(([node, { diskId }]) => hasMember(config, node, diskId));
  for (const [node, { match }] of leading.followers) sendCommit(state, leading, node, match, out);
  const best = voters.toSorted(([, a], [, b]) => b.match - a.match)[0];
  if (best !== undefined) send(best[0], { type: 'timeout-now', term }, out);
  stepDown(state, out);
}

function sendCommit(
  { term, commit }: ServerState,
  { round }: LeaderState,
  node: NodeId,
  match: number,
  out: Out,
): void {
  send(node, { type: 'heartbeat', term, commit: Math.min(match, commit), round, lease: 0 }, out);
}

/** Stops replicating to removed servers once they have the committed entry that removes them. */
export function dropRemovedFollowers(state: ServerState, leading: LeaderState, out: Out): void {
  const config = latestConfig(state);
  if (config.index > state.commit) return;
  for (const [node, progress] of leading.followers) {
    if (hasMember(config, node, progress.diskId) || progress.isJoining || progress.match < config.index) continue;
    sendCommit(state, leading, node, progress.match, out);
    leading.followers.delete(node);
  }
}

/** On each retry tick, drops unresponsive non-members and abandons a change whose new servers are too slow. */
export function expireStragglers(state: ServerState, leading: LeaderState, out: Out): void {
  const config = latestConfig(state);
  for (const [node, { diskId, missedRetries }] of [...leading.followers]) {
    if (isNonVoting(state, node)) continue;
    if (missedRetries > CATCH_UP_TICKS && !hasMember(config, node, diskId)) leading.followers.delete(node);
  }
  const { change } = leading;
  if (change === null || --change.ticksLeft > 0) return;
  const late = change.members.filter(
    (member) => !hasMember(config, member.node, member.diskId) && !mayBeAdded(state, leading, member),
  );
  if (late.length === 0) return;
  leading.change = null;
  if (change.asker !== null)
    sendChangeReply(
      state,
      change.asker,
      retryReply(`${nodesOf(late).map(nameOf).join(', ')} did not catch up with the log; try again later`),
      out,
    );
}

/** Resumes replication to a removed server that is unaware of its removal, so that it learns of it from the log. */
export function notifyRemoved(state: ServerState, node: NodeId, diskId: number): void {
  const { leading, last } = state;
  if (
    leading === null ||
    leading.followers.has(node) ||
    votersOf(latestConfig(state)).some((member) => member.node === node)
  )
    return;
  leading.followers.set(node, newProgress(diskId, last - 1));
}

/**
 * Handles a rejection from a removed server: the leader stops sending it the log, and returns true so that its term is
 * ignored. That server may have campaigned alone into a high term, which must not depose the leader (thesis, section
 * 4.2.3). Ignoring a message is always safe. A server that is being added is heard, or it could never catch up.
 */
export function dropsRemoved(state: ServerState, node: NodeId): boolean {
  const { leading } = state;
  if (leading === null || heedsRemoved(state) || isNonVoting(state, node)) return false;
  const wanted = [...votersOf(latestConfig(state)), ...(leading.change?.members ?? [])];
  if (nodesOf(wanted).includes(node) || leading.followers.get(node)?.isJoining) return false;
  leading.followers.delete(node);
  return true;
}

/** Repeats this server's join request until its membership is committed: an uncommitted entry can still be lost. */
export function onJoinTimer(state: ServerState, out: Out): void {
  if (isNonVoting(state) || !(legacy(state)?.asksToJoin(state) ?? !state.wasMember)) return;
  out.push({ type: 'setTimer', name: JOIN, after: state.config.retryAfter });
  const { node, diskId } = state;
  // Ask all servers if the leader is silent: it may have a successor that does not know about this server.
  const leader = (legacy(state)?.hearsLeader ?? state.heardFromLeader) ? state.leader : null;
  const known = new Set([...state.peers, ...nodesOf(votersOf(latestConfig(state)))]);
  const others = [...known].filter((peer) => peer !== node).sort((a, b) => a - b);
  for (const peer of leader === null ? others : [leader]) send(peer, { type: 'join', node, diskId, hops: 0 }, out);
}
