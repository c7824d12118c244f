/**
 * Membership changes. Any server forwards the operator's request to the leader, which makes one change at a time so
 * that each is validated against the membership it replaces. members.ts explains when a change takes effect.
 */
import { nameOf } from '#protocols/kit/protocol.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { describeQuorums, holdsFor } from '#protocols/kit/votes/quorum.ts';
import { wasAdmitted } from '#protocols/log-service/database/admissions.ts';
import { textOf } from '#protocols/log-service/command.ts';
import type { Member } from '#protocols/log-service/command.ts';
import { latestConfig, nodesOf } from './members.ts';
import {
  retryReply,
  sendChangeReply,
  type ChangeRequester,
  type ChangeReply,
} from '#protocols/log-service/members/change-replies.ts';
import type { ChangeRequest, Join } from '#protocols/log-service/members/messages.ts';
import { HOPS_MAX } from './queue.ts';
import { note, sentencesOf } from './sentences.ts';
import { send } from './state.ts';
import type { Out, ServerState, Term } from './state.ts';
import { promotionRefusal } from '#protocols/log-service/members/non-voting.ts';

/** Handles the operator's request to add or remove members. */
export function onChangeRequest(
  state: ServerState,
  id: number,
  add: readonly NodeId[],
  remove: readonly NodeId[],
  out: Out,
): void {
  state.changes.push(id);
  onChange(state, { type: 'change', server: state.node, id, add, remove, hops: 0 }, out);
}

/** Handles a membership change at the leader, or forwards the change to the leader. */
export function onChange(state: ServerState, change: ChangeRequest, out: Out): void {
  const refusal = promotionRefusal(state, change);
  if (refusal !== null) return sendChangeReply(state, change, refusal, out);
  const leader = state.leader?.node ?? 0;
  if (state.mode === 'leader') considerChange(state, state.term!, change, out);
  else if (leader === 0 || leader === state.node)
    sendChangeReply(state, change, retryReply(sentencesOf(state).noLeader), out);
  else if (change.hops >= HOPS_MAX)
    sendChangeReply(state, change, retryReply(sentencesOf(state).notForwarded(HOPS_MAX)), out);
  else send(leader, { ...change, hops: change.hops + 1 }, out);
}

function considerChange(state: ServerState, term: Term, change: ChangeRequest, out: Out): void {
  const { from, members: before } = latestConfig(state);
  const kept = before.filter(({ node }) => !change.remove.includes(node));
  const added = change.add.filter((node) => !kept.some((member) => member.node === node));
  const withDisk = (node: NodeId): Member =>
    state.database.admitted.find((member) => member.node === node) ?? { node, diskId: 1 };
  const members = [...kept, ...added.map(withDisk)].sort((a, b) => a.node - b.node);
  const why = changeRefusal(state, term, members);
  if (why !== null) sendChangeReply(state, change, why, out);
  else if (sameMembers(before, members)) {
    const text = sentencesOf(state).alreadyMembers(namesOf(members));
    sendChangeReply(state, change, { outcome: 'done', text, holds: { slot: from, members: nodesOf(members) } }, out);
  } else start(state, term, members, { server: change.server, id: change.id }, out);
}

/** Handles a join request at the leader. A server that lost its disk replaces its old identity as a member. */
export function considerJoin(state: ServerState, { node, diskId }: Join, out: Out): void {
  const { term } = state;
  const { members: before } = latestConfig(state);
  const old = before.find((member) => member.node === node);
  if (term === null || (old !== undefined && old.diskId >= diskId)) return;
  // The server was removed. Only the operator can add it again.
  if (wasAdmitted(state.database, { node, diskId })) return;
  const members = [...before.filter((member) => member.node !== node), { node, diskId }].sort(
    (a, b) => a.node - b.node,
  );
  // A rejected join needs no reply, because the server retries.
  if (changeRefusal(state, term, members) === null) start(state, term, members, null, out);
}

/** Returns the reason why the membership cannot change to `members` now, or `null` if it can. */
function changeRefusal(state: ServerState, term: Term, members: readonly Member[]): ChangeReply | null {
  const before = latestConfig(state);
  if (state.applied < term.reportedUpTo) return retryReply(sentencesOf(state).slotsOpen);
  if (term.change !== null) return retryReply(sentencesOf(state).changeUnderWay);
  if (before.from > state.applied + 1) return retryReply(sentencesOf(state).changeAhead(before.from));
  if (members.length === 0) return { outcome: 'refused', text: sentencesOf(state).lastMember };
  if (!holdsFor(state.config.quorum, nodesOf(members), nodesOf(before.members))) {
    const quorums = describeQuorums(state.config.quorum, nodesOf(members));
    return { outcome: 'refused', text: sentencesOf(state).quorumsUnsafe(namesOf(members), quorums) };
  }
  return null;
}

function start(
  state: ServerState,
  term: Term,
  members: readonly Member[],
  asker: ChangeRequester | null,
  out: Out,
): void {
  term.change = { members, asker, proposed: false };
  note(state, 'change', { members: textOf({ type: 'members', members }) }, out);
}

/** Replies to the operator once a membership change is applied. The change takes effect at `slot`. */
export function onChangeApplied(state: ServerState, members: readonly Member[], slot: number, out: Out): void {
  const { term } = state;
  if (term === null || term.change === null) return;
  const { change } = term;
  term.change = null;
  if (change.asker === null) return;
  const done = sameMembers(members, change.members);
  const text = `${textOf({ type: 'members', members })}, from slot ${slot} on`;
  const holds = { slot, members: nodesOf(members) };
  if (done) sendChangeReply(state, change.asker, { outcome: 'done', text, holds }, out);
  else
    sendChangeReply(
      state,
      change.asker,
      { outcome: 'retry', text: sentencesOf(state).changedOtherwise(text), holds },
      out,
    );
}

/** Reports an unknown outcome for the pending membership change when the leader steps down. */
export function refuseChange(state: ServerState, term: Term, text: string, out: Out): void {
  const { change } = term;
  term.change = null;
  if (change !== null && change.asker !== null) sendChangeReply(state, change.asker, { outcome: 'unknown', text }, out);
}

function sameMembers(a: readonly Member[], b: readonly Member[]): boolean {
  return a.length === b.length && a.every(({ node, diskId }, i) => b[i]!.node === node && b[i]!.diskId === diskId);
}

function namesOf(members: readonly Member[]): string {
  return members.map(({ node }) => nameOf(node)).join(', ');
}
