/** A server's entry point: dispatches messages, timers and requests, and recovers from disk on start. */
import { nameOf, type Input, type NodeId, type Saved } from '#protocols/kit/protocol.ts';
import { onAnswer } from '#protocols/log-service/members/change-replies.ts';
import { recoverLog, staleEntryDeletions } from '../../log-family/machine/log.ts';
import { nodesOf, openChange } from '../../log-family/machine/members.ts';
import { reply } from '../../log-family/machine/requests.ts';
import { send } from '../../log-family/machine/state.ts';
import type { RaftConfig, RaftRequest } from './config.ts';
import {
  startFirstElectionTimer,
  mayCampaign,
  needsElectionTimer,
  onContactExpired,
  resetElectionTimer,
  rejectsForLease,
} from './election-timeout.ts';
import { onElectionTimer, onPreVote, onPreVoted, onRequestVote, onVote } from './election.ts';
import { onAppend, onHeartbeat } from './follower.ts';
import { onHeartbeatTimer, onRetryTimer, finishStep } from './leader.ts';
import { legacy } from './legacy.ts';
import { append, save } from './log.ts';
import { votersOf } from './members.ts';
import type { RaftMessage } from './messages.ts';
import { onAlive, onLeaseExpired } from './reads.ts';
import { dropsRemoved, onChange, onJoin, onJoinTimer, notifyRemoved } from './reconfiguration.ts';
import { diskRecord, readRecord } from './records.ts';
import { onAppended, onMismatch } from './replication.ts';
import { onClientRequest } from './requests.ts';
import { restoreSnapshot, onInstallSnapshot } from './snapshots.ts';
import type { Out, ServerState } from './state.ts';
import { enterTerm } from './terms.ts';
import { CONTACT, ELECTION, HEARTBEAT, JOIN, LEASE, RETRY, TRANSFER } from './timers.ts';
import { onTimeoutNow, onTransferTimeout, onTransferRequest } from './transfer.ts';
import { onPrompt } from './by-hand.ts';

export function stepServer(state: ServerState, input: Input<RaftMessage, RaftRequest>, out: Out): void {
  switch (input.type) {
    case 'message':
      onMessage(state, input.from, input.message, out);
      break;
    case 'timer':
      onTimer(state, input.name, out);
      break;
    case 'request':
      onRequest(state, input.id, input.request, out);
      break;
    case 'start':
      onStart(state, input.stored, out);
  }
  finishStep(state, out);
}

function onMessage(state: ServerState, from: NodeId, message: RaftMessage, out: Out): void {
  switch (message.type) {
    case 'request':
      return onClientRequest(state, message, out);
    case 'join':
      return onJoin(state, message, out);
    case 'change':
      return onChange(state, message, out);
    case 'answer':
      return onAnswer(state, message, out);
    case 'response':
    case 'redirect':
      // Only clients handle responses and redirects.
      return;
    case 'pre-vote':
      notifyRemoved(state, from, message.diskId);
      return onPreVote(state, from, message, out);
    case 'request-vote':
      notifyRemoved(state, from, message.diskId);
      if (rejectsForLease(state, message)) {
        // Do not adopt the candidate's term: a server returning from a partition must not depose a healthy leader.
        send(from, { type: 'refuse', term: state.term, why: 'leader' }, out);
        return;
      }
      break;
    case 'refuse':
      if (dropsRemoved(state, from)) return;
  }
  const term = message.type === 'pre-voted' ? message.own : message.term;
  if (term > state.term) enterTerm(state, term, out);
  const couldCampaign = mayCampaign(state);
  onServerMessage(state, from, message, out);
  if (!couldCampaign && needsElectionTimer(state)) resetElectionTimer(state, out);
}

type ServerMessage = Exclude<
  RaftMessage,
  { type: 'request' | 'response' | 'redirect' | 'join' | 'change' | 'answer' | 'pre-vote' }
>;

/** Dispatches a message from another server. The caller has already adopted the sender's term if it was higher. */
function onServerMessage(state: ServerState, from: NodeId, message: ServerMessage, out: Out): void {
  switch (message.type) {
    case 'pre-voted':
      return onPreVoted(state, from, message);
    case 'request-vote':
      return onRequestVote(state, from, message, out);
    case 'vote':
      return onVote(state, from, message);
  }
  if (message.term < state.term) {
    // Tell a deposed leader about the new term, and drop all other stale messages.
    if (message.type === 'append-entries' || message.type === 'heartbeat' || message.type === 'install-snapshot') {
      send(from, { type: 'refuse', term: state.term, why: 'term' }, out);
    }
    return;
  }
  switch (message.type) {
    case 'append-entries':
      return onAppend(state, from, message, out);
    case 'heartbeat':
      return onHeartbeat(state, from, message, out);
    case 'install-snapshot':
      return onInstallSnapshot(state, from, message, out);
    case 'appended':
      return onAppended(state, from, message);
    case 'mismatch':
      return onMismatch(state, from, message);
    case 'alive':
      return onAlive(state, from, message);
    case 'timeout-now':
      return onTimeoutNow(state, out);
    case 'refuse':
    // A rejection matters only for its term, which the caller has already handled.
  }
}

function onTimer(state: ServerState, name: string, out: Out): void {
  switch (name) {
    case ELECTION:
      return onElectionTimer(state, out);
    case CONTACT:
      return onContactExpired(state);
    case HEARTBEAT:
      return onHeartbeatTimer(state, out);
    case RETRY:
      return onRetryTimer(state, out);
    case JOIN:
      return onJoinTimer(state, out);
    case TRANSFER:
      return onTransferTimeout(state, out);
  }
  onLeaseExpired(state, Number(name.slice(LEASE.length)));
}

function onRequest(state: ServerState, id: number, request: RaftRequest, out: Out): void {
  const name = nameOf(state.node);
  switch (request.type) {
    case 'operate':
      return reply(id, 'refused', `${name} is a server; only clients can do that`, out);
    case 'change-members':
      return onChange(state, openChange(state, id, request), out);
    case 'transfer':
      onTransferRequest(state, id, request.to, out);
      return;
    case 'prompt':
      return onPrompt(state, id, request, out);
    case 'campaign':
      if (!mayCampaign(state)) reply(id, 'refused', `${name} is not a member, and cannot lead`, out);
      else if (state.mode !== 'follower')
        reply(id, 'refused', `${name} ${state.mode === 'leader' ? 'already leads' : 'is already a candidate'}`, out);
      else if (state.leaseGranted) reply(id, 'retry', `${name} has granted a lease that has not expired`, out);
      else {
        onElectionTimer(state, out);
        reply(id, 'done', `${name} starts an election`, out);
      }
      return;
    case 'configure':
      configure(state, request.config, out);
      reply(id, 'done', `${name} uses the new configuration`, out);
  }
}

function configure(state: ServerState, config: RaftConfig, out: Out): void {
  const { electionMin, electionMax } = state.config;
  // Expire the lease: heartbeats sent under the old settings may not have requested one.
  if (state.leading !== null) state.leading.expiredRound = state.leading.round;
  state.config = config;
  if (config.electionMin !== electionMin || config.electionMax !== electionMax) resetElectionTimer(state, out);
}

/**
 * Recovers from disk and starts the timers. With an empty disk, only an initial member on its first start may vote; any
 * other server must join first (see reconfiguration.ts).
 */
function onStart(state: ServerState, stored: readonly Saved[], out: Out): void {
  const isNew = !load(state, stored);
  if (isNew) {
    state.wasMember = state.incarnation === 1 && state.founders.includes(state.node);
    save(state, out, [...stored.map(({ key }) => ({ key, value: null })), diskRecord(state.diskId, state.wasMember)]);
  } else {
    save(state, out, staleEntryDeletions(state, stored));
  }
  if (state.snapshot !== null) {
    const { upTo, config } = state.snapshot;
    out.push({ type: 'apply', from: 1, to: upTo, by: 'snapshot' });
    if (config.index > 0) out.push({ type: 'members', slot: config.index, members: nodesOf(votersOf(config)) });
  }
  if (state.config.reads === 'lease' && state.incarnation > 1) {
    // Leases are not saved, so assume that this server granted one just before it crashed.
    state.heardFromLeader = true;
    state.leaseGranted = true;
    out.push({ type: 'setTimer', name: CONTACT, after: state.config.electionMin });
  }
  if (legacy(state)?.startsJoinTimer(state) ?? !state.wasMember) onJoinTimer(state, out);
  if (isNew && mayCampaign(state)) startFirstElectionTimer(state, out);
  else resetElectionTimer(state, out);
}

/** Restores the durable state. Returns false, and ignores all records, if the disk has no ID record. */
function load(state: ServerState, stored: readonly Saved[]): boolean {
  const facts = stored.map(readRecord);
  const born = facts.find((fact) => fact?.type === 'born');
  if (born?.type !== 'born') return false;
  state.diskId = born.diskId;
  state.wasMember = born.member;
  for (const fact of facts) {
    if (fact?.type === 'term') [state.term, state.vote] = [fact.term, fact.vote];
    else if (fact?.type === 'snapshot') restoreSnapshot(state, fact.snapshot);
  }
  const entries = facts.filter((fact) => fact?.type === 'entry');
  recoverLog(state, entries, append);
  return true;
}
