/**
 * How a new server, or one that lost its disk, becomes a voting member.
 *
 * A server that restarts with an empty disk has forgotten its promises and votes, so voting under its old identity
 * could break them (*Paxos Made Live*, section 5.1). It therefore joins as a *new acceptor*, identified by the ID of
 * its new disk, through a membership change that is chosen without its vote. In slots before the change, the old
 * identity remains a member that never responds. In later slots, only the new identity counts. No quorum depends on the
 * lost data, so this is as safe as replacing the server.
 */
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { considerJoin } from './reconfiguration.ts';
import { rearmElection } from './election.ts';
import { memberStatusOf } from './members.ts';
import type { Join } from '#protocols/log-service/members/messages.ts';
import { bornRecord } from './records.ts';
import { HOPS_MAX } from './queue.ts';
import { note } from './sentences.ts';
import { send } from './state.ts';
import type { Out, ServerState } from './state.ts';
import { JOIN } from './timers.ts';

/** Sends a join request and a catch-up query, and repeats both until this server is a member. */
export function onJoinTimer(state: ServerState, out: Out): void {
  const memberStatus = memberStatusOf(state);
  if (memberStatus !== 'joining' && memberStatus !== 'rebuilding') return;
  out.push({ type: 'setTimer', name: JOIN, after: state.config.retryAfter });
  const { node, diskId } = state;
  for (const peer of state.leader === null ? peersOf(state) : [state.leader.node]) {
    send(peer, { type: 'join', node, diskId, hops: 0 }, out);
    send(peer, { type: 'query', from: state.applied + 1 }, out);
  }
}

/** Handles a join request at the leader, or forwards the request to the leader. */
export function onJoin(state: ServerState, message: Join, out: Out): void {
  if (state.mode === 'leader') {
    considerJoin(state, message, out);
  } else if (state.leader !== null && state.leader.node !== message.node && message.hops < HOPS_MAX) {
    send(state.leader.node, { ...message, hops: message.hops + 1 }, out);
  }
}

/**
 * Records that this server has been admitted with its current disk.
 * @returns the records to save atomically with the snapshot that contains the new membership
 */
export function becomeMember(state: ServerState, out: Out): Saved[] {
  rearmElection(state, out);
  if (state.wasMember) return [];
  state.wasMember = true;
  note(state, 'admitted', {}, out);
  return [bornRecord(state.diskId, true)];
}

function peersOf(state: ServerState): NodeId[] {
  const nodes = new Set([...state.peers, ...state.configs.flatMap(({ members }) => members.map(({ node }) => node))]);
  return [...nodes].filter((node) => node !== state.node).sort((a, b) => a - b);
}
