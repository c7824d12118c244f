/**
 * ZooKeeper's fast leader election. Each server first votes for itself, then switches to any better candidate that it
 * hears of. A candidate wins when a quorum agrees and no better one appears during a short wait. Safety does not depend
 * on the election: an unsuitable leader fails in the discovery phase.
 *
 * A non-voting server never nominates itself, but it does support other candidates, because a membership change that it
 * has not seen may have made it a voter. A lasting observer supports nobody: it only asks who leads.
 */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Member } from '#protocols/log-service/command.ts';
import { nextInteger } from '#util/random.ts';
import { send } from '../../log-family/machine/state.ts';
import { credentialsOf } from './history.ts';
import { legacy } from './legacy.ts';
import { activeConfig, adoptConfig, contactsOf, isSelf, isMajority, isQuorum, isVoter, hasVote } from './members.ts';
import type { Choice, Vote } from './messages.ts';
import { resolveChange } from './reconfiguration.ts';
import { forwardOrRedirect } from './replies.ts';
import { NO_CANDIDATE, type Out, type ServerState } from './state.ts';
import { setTimer, cancelTimer, LEADER_TIMEOUT, PING, FINALIZE, VOTE } from './timers.ts';
import { beats, isSameChoice } from './zxid.ts';
import { isNonVoting } from '#protocols/log-service/members/non-voting.ts';
import { note, type electionNotes, type zabNotes } from './sentences.ts';
import type { WrittenArgs } from '#protocols/kit/sentences/table.ts';

/** Like `startElection`, and notes why. */
export function lookForLeader<Why extends keyof typeof electionNotes>(
  state: ServerState,
  why: Why,
  args: WrittenArgs<(typeof zabNotes)[Why]>,
  out: Out,
  fired = '',
): void {
  note(state, why, args, out);
  startElection(state, out, fired);
}

/**
 * Stops leading or following, and starts a new election round.
 * @param fired the timer that triggered the election, which therefore need not be cancelled
 */
export function startElection(state: ServerState, out: Out, fired = ''): void {
  const { node, mode, phase, leading } = state;
  const timer = mode === 'leading' && phase === 'broadcast' ? PING : LEADER_TIMEOUT;
  if (mode !== 'looking' && timer !== fired) cancelTimer(timer, out);
  if (state.config.election === 'zookeeper') closeConnections(state, out);
  state.mode = 'looking';
  state.phase = 'election';
  state.leader = null;
  state.sync = null;
  state.leading = null;
  if (leading !== null && phase === 'broadcast') {
    out.push({ type: 'lead', rank: { round: leading.epoch, node }, on: false });
    resolveChange(state, leading, out);
    for (const { request } of leading.reads) forwardOrRedirect(state, request, out);
  }
  state.round++;
  state.receivedVotes.clear();
  state.earlyFollowers.clear();
  voteFor(state, ownChoice(state), out);
}

function closeConnections({ mode, leader, leading, round }: ServerState, out: Out): void {
  if (mode === 'following') send(leader!, { type: 'close', round }, out);
  for (const [node, follower] of leading?.followers ?? []) send(node, { type: 'close', round: follower.round }, out);
}

/**
 * Returns to the same election round if this server's candidate has switched to a better one. A new round could end
 * too soon in the same way, for ever: this server does not wait for the vote of a member that it has not heard of.
 * @returns whether it did
 */
export function resumeElection(state: ServerState, from: NodeId, vote: Vote, out: Out): boolean {
  const { mode, round, choice } = vote;
  if (legacy(state)?.ignoresPendingChanges || state.phase !== 'discovery' || state.leader !== from) return false;
  if (isNonVoting(state)) return false;
  if (mode !== 'looking' || round !== state.round || !beats(choice, state.choice)) return false;
  cancelTimer(LEADER_TIMEOUT, out);
  state.mode = 'looking';
  state.phase = 'election';
  state.leader = null;
  voteFor(state, choice, out);
  onElectionVote(state, from, vote, out);
  return true;
}

function ownChoice(state: ServerState): Choice {
  return isVoter(state) ? { leader: state.node, ...credentialsOf(state) } : NO_CANDIDATE;
}

/** Switches this server's vote to a candidate and broadcasts the vote. */
function voteFor(state: ServerState, choice: Choice, out: Out): void {
  state.choice = choice;
  cancelFinalizeWait(state, out);
  broadcastVote(state, out);
}

export function broadcastVote(state: ServerState, out: Out): void {
  for (const server of contactsOf(state)) send(server, voteOf(state), out);
  setVoteTimer(state, out);
}

export function setVoteTimer({ config, random, voteInterval }: ServerState, out: Out): void {
  const { election, voteAgain: longest } = config;
  if (election === 'zookeeper') setTimer(VOTE, voteInterval ?? longest, out);
  else setTimer(VOTE, nextInteger(random, Math.ceil(longest / 2), longest), out);
}

export function voteOf(state: ServerState): Vote {
  const { round, mode, choice, disk } = state;
  return { type: 'vote', round, mode, choice, disk, config: activeConfig(state) };
}

/** Handles a vote that arrives while this server is looking for a leader. */
export function onElectionVote(
  state: ServerState,
  from: NodeId,
  { round, mode, choice, disk, config }: Vote,
  out: Out,
): void {
  // A newer configuration can change which candidates are eligible, so start again from this server's own vote.
  if (adoptConfig(state, config, out)) voteFor(state, ownChoice(state), out);
  // Ignore votes from non-voters. They keep asking, and learn the result once a leader is elected.
  if (!hasVote(state, from, disk)) return;
  if (mode === 'looking') {
    // The sender is looking for a leader again, so its earlier request to follow this server is void.
    state.earlyFollowers.delete(from);
    const takesPart = !isNonVoting(state) && (isVoter(state) || !legacy(state)?.ignoresPendingChanges);
    if (takesPart && !compareVotes(state, from, round, choice, out)) return;
  }
  state.receivedVotes.set(from, { round, mode, choice, disk });
}

/** Adopts a vote's round and candidate if they beat this server's. Returns false for a vote from an old round. */
function compareVotes(state: ServerState, from: NodeId, round: number, choice: Choice, out: Out): boolean {
  if (round < state.round) {
    // Reply with the current vote, so that the sender catches up to this election round.
    state.receivedVotes.delete(from);
    send(from, voteOf(state), out);
    return false;
  }
  const own = ownChoice(state);
  if (round > state.round) {
    state.round = round;
    voteFor(state, beats(choice, own) ? choice : own, out);
  } else if (beats(choice, state.choice)) voteFor(state, choice, out);
  return true;
}

/** Returns the existing leader or the winner of the election; `null` while the election is undecided. */
export function electedLeader(state: ServerState, out: Out): NodeId | null {
  const { receivedVotes, choice, round } = state;
  const voteBy = ({ node, diskId }: Member): Omit<Vote, 'type' | 'config'> | undefined => {
    const vote = receivedVotes.get(node);
    return vote?.disk === diskId ? vote : undefined;
  };
  for (const [leader, { mode }] of receivedVotes) {
    if (mode !== 'leading') continue;
    const follows = (member: Member): boolean => {
      const vote = voteBy(member);
      return vote !== undefined && vote.mode !== 'looking' && vote.choice.leader === leader;
    };
    if (isMajority(activeConfig(state), follows)) return joinExistingLeader(state, leader);
  }
  const agrees = (member: Member): boolean => {
    if (isSelf(state, member)) return true;
    const vote = voteBy(member);
    return vote !== undefined && vote.round === round && isSameChoice(vote.choice, choice);
  };
  if (!isVoter(state) || !isQuorum(state, agrees)) {
    cancelFinalizeWait(state, out);
    return isElectedByOthers(state) ? choice.leader : null;
  }
  const isUnanimous =
    state.config.election !== 'zookeeper' && state.configs.every(({ members }) => members.every(agrees));
  if (isUnanimous || state.finalizeWait === 'expired') return choice.leader;
  if (state.finalizeWait === 'idle') {
    state.finalizeWait = 'running';
    setTimer(FINALIZE, state.config.electionWait, out);
  }
  return null;
}

/**
 * Whether this server's candidate has already declared itself leader. During a membership change, servers disagree
 * about what a quorum is, so waiting for a quorum by this server's own configuration could deadlock.
 */
function isElectedByOthers(state: ServerState): boolean {
  const { receivedVotes, choice, round, configs } = state;
  if ((configs.length === 1 && isVoter(state)) || legacy(state)?.ignoresPendingChanges) return false;
  const vote = receivedVotes.get(choice.leader);
  return vote?.mode === 'leading' && vote.round === round;
}

/** Adopts the vote of a leader that a majority already follows. */
function joinExistingLeader(state: ServerState, leader: NodeId): NodeId {
  const { round, choice } = state.receivedVotes.get(leader)!;
  state.round = Math.max(state.round, round);
  state.choice = choice;
  return leader;
}

function cancelFinalizeWait(state: ServerState, out: Out): void {
  if (state.finalizeWait === 'running') cancelTimer(FINALIZE, out);
  state.finalizeWait = 'idle';
}

/** Ends the election and enters the discovery phase, as leader or as follower. */
export function endElection(state: ServerState, leader: NodeId, out: Out): void {
  cancelTimer(VOTE, out);
  cancelFinalizeWait(state, out);
  state.receivedVotes.clear();
  delete state.voteInterval;
  delete state.refusals;
  state.mode = leader === state.node ? 'leading' : 'following';
  state.phase = 'discovery';
  state.leader = leader;
  setTimer(LEADER_TIMEOUT, state.config.initLimit, out);
}
