/**
 * Where ZooKeeper 3.8's election differs from election.ts (`election: zookeeper`). The sources are its
 * `FastLeaderElection.lookForLeader` and `Learner.connectToLeader`.
 *
 * Votes have their own connection, and can be minutes old. So they never end a leadership; CLOSE does. A server can win
 * on the old vote of one that has moved on, and then waits for it until the init limit.
 */
import { type Input, type NodeId } from '#protocols/kit/protocol.ts';
import { send } from '../../log-family/machine/state.ts';
import type { ZabRequest } from './config.ts';
import { broadcastVote, onElectionVote, resumeElection, setVoteTimer, lookForLeader, voteOf } from './election.ts';
import { sendFollowerInfo } from './follower.ts';
import { dropFollower } from './leader.ts';
import { hasVote } from './members.ts';
import type { Close, Vote, ZabMessage } from './messages.ts';
import type { Out, ServerState } from './state.ts';
import { FINALIZE, LEADER_TIMEOUT, setTimer, VOTE, VOTE_INTERVAL_MAX_US } from './timers.ts';
import { beats } from './zxid.ts';

const CONNECT_TRIES = 5;
/** `leaderConnectDelayDuringRetryMs`. */
const CONNECT_RETRY_US = 100_000;

/** @returns false if the input is left to the usual rules */
export function stepZooKeeperElection(state: ServerState, input: Input<ZabMessage, ZabRequest>, out: Out): boolean {
  // A vote outlives the connection between a leader and its follower.
  if (input.type === 'broken') return state.mode === 'looking' && !state.earlyFollowers.has(input.peer);
  if (input.type === 'timer') return onTimer(state, input.name, out);
  if (input.type !== 'message') return false;
  const { from, message } = input;
  if (message.type === 'vote') onVote(state, from, message, out);
  // Only a leader listens on the quorum port.
  else if (message.type === 'follower-info' && state.leading === null)
    send(from, { type: 'close', round: message.round }, out);
  else return false;
  return true;
}

function onTimer(state: ServerState, name: string, out: Out): boolean {
  const { config, refusals, voteInterval = config.voteAgain } = state;
  if (name === VOTE && state.finalizeWait === 'running') setVoteTimer(state, out);
  else if (name === VOTE) {
    state.voteInterval = Math.max(voteInterval, Math.min(2 * voteInterval, VOTE_INTERVAL_MAX_US));
    broadcastVote(state, out);
  } else if (name === LEADER_TIMEOUT && state.phase === 'discovery' && refusals?.willRetry) {
    state.refusals = { ...refusals, willRetry: false };
    setTimer(LEADER_TIMEOUT, config.initLimit, out);
    sendFollowerInfo(state, out);
  } else return false;
  return true;
}

function onVote(state: ServerState, from: NodeId, vote: Vote, out: Out): void {
  const isLooking = vote.mode === 'looking';
  if (state.mode !== 'looking') {
    if (!resumeElection(state, from, vote, out) && isLooking) send(from, voteOf(state), out);
    return;
  }
  if (!hasVote(state, from, vote.disk)) return onElectionVote(state, from, vote, out);
  setVoteTimer(state, out);
  if (state.finalizeWait === 'running' && !beats(vote.choice, state.choice)) {
    // The wait discards every vote that is no better, even one from a later round, and starts again.
    setTimer(FINALIZE, state.config.electionWait, out);
    if (isLooking && vote.round < state.round) send(from, voteOf(state), out);
    return;
  }
  // ZooKeeper repeats its last vote on a new connection. That matters if the peer has just started in the same round.
  if (isLooking && vote.round === 1 && state.round === 1 && beats(state.choice, vote.choice))
    send(from, voteOf(state), out);
  onElectionVote(state, from, vote, out);
}

export function onClose(state: ServerState, from: NodeId, { round }: Close, out: Out): void {
  const { leading, phase, refusals } = state;
  if (leading?.followers.get(from)?.round === round) return dropFollower(state, leading, from, out);
  if (state.leader !== from || state.round !== round) return;
  const count = (refusals?.count ?? 0) + 1;
  if (phase !== 'discovery' || count >= CONNECT_TRIES) return lookForLeader(state, 'not-leader', { peer: from }, out);
  state.refusals = { count, willRetry: true };
  setTimer(LEADER_TIMEOUT, CONNECT_RETRY_US, out);
}
