/**
 * Leadership transfer (thesis, section 3.10). The leader stops accepting requests, brings the target up to date and
 * sends it TimeoutNow. If the target has not taken over within an election timeout, the leader resumes.
 */
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { reply } from '../../log-family/machine/requests.ts';
import { send } from '../../log-family/machine/state.ts';
import { mayCampaign } from './election-timeout.ts';
import { campaign } from './election.ts';
import { hasMember, latestConfig } from './members.ts';
import type { Out, LeaderState, ServerState } from './state.ts';
import { endTransfer } from './terms.ts';
import { TRANSFER } from './timers.ts';

/** Starts a leadership transfer at the operator's request, or replies with the reason why it cannot. */
export function onTransferRequest(state: ServerState, id: number, to: NodeId, out: Out): void {
  const { leading, node } = state;

  const progress = leading?.followers.get(to);
  if (leading === null) reply(id, 'retry', `${nameOf(node)} does not lead, and can hand nothing over`, out);
  else if (to === node) reply(id, 'done', `${nameOf(node)} already leads`, out);
  else if (progress === undefined || !hasMember(latestConfig(state), to, progress.diskId))
    reply(id, 'refused', `${nameOf(to)} is not a member, and cannot lead`, out);
  else if (leading.transfer !== null)
    reply(id, 'retry', `${nameOf(node)} is already handing over to ${nameOf(leading.transfer.to)}`, out);
  else {
    leading.transfer = { to, id, timeoutNowSent: false };
    out.push({ type: 'setTimer', name: TRANSFER, after: state.config.electionMin });
  }
}

/** Sends TimeoutNow to the transfer's target as soon as the target has the whole log. */
export function advanceTransfer({ term, last }: ServerState, leading: LeaderState, out: Out): void {
  const { transfer, followers } = leading;
  if (transfer === null || transfer.timeoutNowSent || (followers.get(transfer.to)?.match ?? 0) < last) return;
  transfer.timeoutNowSent = true;
  leading.leaseRevoked = true;
  send(transfer.to, { type: 'timeout-now', term }, out);
}

/** Starts an election immediately at the leader's request, skipping PreVote. */
export function onTimeoutNow(state: ServerState, out: Out): void {
  if (mayCampaign(state) && state.mode === 'follower') campaign(state, true, out);
}

export function onTransferTimeout(state: ServerState, out: Out): void {
  endTransfer(
    state.leading,
    'retry',
    `${nameOf(state.leading?.transfer?.to ?? 0)} did not take over within the election timeout`,
    out,
  );
}
