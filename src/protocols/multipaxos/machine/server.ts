/** Dispatches a server's inputs to their handlers, and restores its state at start-up. */
import { compareBallots } from '../../paxos-family/ballot.ts';
import { deletePaged, setPaged } from '#util/paged.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import type { Input, NodeId, Saved } from '#protocols/kit/protocol.ts';
import { replyWith, type ReplyOutcome } from '#protocols/kit/reply.ts';
import { onAccept, onGrantExpired, onHeartbeat, onPrepare } from './acceptor.ts';
import { onLearnTimer, sendChosen } from './catchup.ts';
import { onAnswer } from '#protocols/log-service/members/change-replies.ts';
import { onChange, onChangeRequest } from './reconfiguration.ts';
import { whyFixed } from './config.ts';
import type { MultiPaxosConfig, MultiPaxosRequest } from './config.ts';
import { campaign, firstElection, followLeader, onPromise, onRefuse, preempt, rearmElection } from './election.ts';
import { onJoin, onJoinTimer } from './joining.ts';
import { onAccepted, onHeartbeatTimer, onRetryTimer, finishStep } from './leader.ts';
import { learnUpTo, onLearned } from './learner.ts';
import { mayLead, nodesOf } from './members.ts';
import type { MultiPaxosMessage } from './messages.ts';
import { onElectionTimer, onPrevote, onPrevoted } from './prevote.ts';
import { onAlive, onLeaseExpired } from './reads.ts';
import { bornRecord, logRecord, readRecord, slotOfRecord } from './records.ts';
import { onClientRequest } from './requests.ts';
import { install, onSnapshot } from './snapshots.ts';
import { sentencesOf } from './sentences.ts';
import type { Out, ServerState } from './state.ts';
import { ELECTION, GRANT, HEARTBEAT, JOIN, LEARN, LEASE, RETRY } from './timers.ts';
import { onPrompt } from './by-hand.ts';

export function stepServer(state: ServerState, input: Input<MultiPaxosMessage, MultiPaxosRequest>, out: Out): void {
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

function onMessage(state: ServerState, from: NodeId, message: MultiPaxosMessage, out: Out): void {
  switch (message.type) {
    case 'request':
      return onClientRequest(state, message, out);
    case 'accept':
      return onAccept(state, from, message, out);
    case 'accepted':
      return onAccepted(state, from, message, out);
    case 'decide':
      if (compareBallots(message.ballot, state.promised) >= 0) {
        preempt(state, message.ballot, out);
        followLeader(state, message.ballot, out);
      }
      return learnUpTo(state, from, message.ballot, message.upTo, out);
    case 'heartbeat':
      return onHeartbeat(state, from, message, out);
    case 'alive':
      return onAlive(state, from, message, out);
    case 'prepare':
      return onPrepare(state, from, message, out);
    case 'promise':
      return onPromise(state, from, message, out);
    case 'refuse':
      return onRefuse(state, message, out);
    case 'query':
      return sendChosen(state, from, message.from, out);
    case 'learned':
      return onLearned(state, from, message, out);
    case 'snapshot':
      return onSnapshot(state, from, message, out);
    case 'join':
      return onJoin(state, message, out);
    case 'change':
      return onChange(state, message, out);
    case 'answer':
      return onAnswer(state, message, out);
    case 'prevote':
      return onPrevote(state, from, message, out);
    case 'prevoted':
      return onPrevoted(state, from, message, out);
    case 'response':
    case 'redirect':
    // Only clients handle responses and redirects.
  }
}

function onTimer(state: ServerState, name: string, out: Out): void {
  switch (name) {
    case ELECTION:
      return onElectionTimer(state, out);
    case HEARTBEAT:
      return onHeartbeatTimer(state, out);
    case RETRY:
      return onRetryTimer(state, out);
    case LEARN:
      return onLearnTimer(state, out);
    case JOIN:
      return onJoinTimer(state, out);
    case GRANT:
      return onGrantExpired(state);
  }
  onLeaseExpired(state, Number(name.slice(LEASE.length)));
}

/** Replies to the request being handled. */
type Respond = (outcome: ReplyOutcome, text: string) => void;

function onRequest(state: ServerState, id: number, request: MultiPaxosRequest, out: Out): void {
  const reply: Respond = (outcome, text) => void out.push({ type: 'reply', id, reply: replyWith(outcome, text) });
  const name = nameOf(state.node);
  switch (request.type) {
    case 'operate':
      reply('refused', sentencesOf(state).isServer(state.node));
      return;
    case 'change-members':
      onChangeRequest(state, id, request.add, request.remove, out);
      return;
    case 'prompt':
      return onPrompt(state, id, request, out);
    case 'campaign':
      if (!mayLead(state)) reply('refused', sentencesOf(state).cannotLead(state.node));
      else if (state.mode !== 'follower')
        reply('refused', sentencesOf(state).leadsAlready(state.node, state.mode === 'leader'));
      else if (state.leaseHolder !== null && state.leaseHolder !== state.node)
        reply('retry', sentencesOf(state).leaseGranted(state.node));
      else {
        campaign(state, out);
        reply('done', `${name} campaigns`);
      }
      return;
    case 'configure':
      configure(state, request.config, reply, out);
  }
}

/**
 * Applies the operator's new settings. Servers do not switch atomically, so changing quorums while commands are in
 * flight can be unsafe. `window` cannot change, because membership changes depend on it.
 */
function configure(state: ServerState, config: MultiPaxosConfig, reply: Respond, out: Out): void {
  const { electionMin, electionMax, preVote } = state.config;
  const why = whyFixed(state.config, config);
  if (why !== null) {
    reply('refused', why);
    return;
  }
  const { term } = state;
  // Heartbeats confirmed under the old settings may not have carried a lease.
  if (term !== null) {
    term.expiredLeaseRound = term.round;
    term.covered = null;
  }
  state.config = config;
  const timed = config.electionMin === electionMin && config.electionMax === electionMax;
  if (!timed || config.preVote !== preVote) rearmElection(state, out);
  reply('done', `${nameOf(state.node)} uses the new configuration`);
}

/**
 * Restores the server from disk. A disk without the `born` record is new or erased. Except on a founding server's first
 * start, the server must then join before it may vote (joining.ts).
 */
function onStart(state: ServerState, stored: readonly Saved[], out: Out): void {
  const isNew = !load(state, stored);
  const records: Saved[] = [];
  if (isNew) {
    state.wasMember = state.incarnation === 1 && state.founders.includes(state.node);
    for (const { key } of stored) records.push({ key, value: null });
    records.push(bornRecord(state.diskId, state.wasMember));
  } else {
    // Delete the votes that the snapshot covers.
    for (const record of stored) {
      const slot = slotOfRecord(record);
      if (slot > 0 && slot <= state.compactedUpTo) records.push(logRecord(slot, null));
    }
  }
  if (records.length > 0) out.push({ type: 'save', records });
  const { config } = state;
  if (config.reads === 'lease' && state.incarnation > 1) {
    // The server may have granted a lease before it crashed, so wait one full lease before promising.
    state.leaseHolder = 0;
    out.push({ type: 'setTimer', name: GRANT, after: config.lease });
  }
  if (state.snapshot !== null) {
    out.push({ type: 'apply', from: 1, to: state.applied, by: 'snapshot' });
    for (const { from, members } of state.configs) out.push({ type: 'members', slot: from, members: nodesOf(members) });
  }
  if (mayLead(state)) {
    if (isNew) firstElection(state, out);
    else rearmElection(state, out);
  } else onJoinTimer(state, out);
}

/** Loads the disk's records. @returns false, having loaded nothing, if the `born` record is missing */
function load(state: ServerState, stored: readonly Saved[]): boolean {
  const facts = stored.map(readRecord);
  const born = facts.find((fact) => fact?.type === 'born');
  if (born?.type !== 'born') return false;
  state.diskId = born.diskId;
  state.wasMember = born.member;
  for (const fact of facts) {
    if (fact === null) continue;
    if (fact.type === 'round') state.round = fact.round;
    else if (fact.type === 'ballot' && compareBallots(fact.ballot, state.promised) > 0) state.promised = fact.ballot;
    else if (fact.type === 'snapshot') {
      install(state, fact.snapshot);
      state.compactedUpTo = fact.snapshot.upTo;
    } else if (fact.type === 'vote') {
      setPaged(state.votes, fact.slot, fact.vote);
      state.highest = Math.max(state.highest, fact.slot);
    }
  }
  for (const record of stored)
    if (slotOfRecord(record) <= state.compactedUpTo) deletePaged(state.votes, slotOfRecord(record));
  state.highestRoundSeen = state.round;
  return true;
}
