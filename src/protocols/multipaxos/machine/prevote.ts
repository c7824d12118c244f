/**
 * PreVote: a server campaigns only if a phase-1 quorum has also lost contact with the leader (Ongaro, *Consensus:
 * Bridging Theory and Practice*, section 9.6). Every phase-1 quorum includes a follower of any leader that still has a
 * phase-2 quorum, so a poorly connected server cannot depose a working leader. The server also needs replies, granted
 * or not, from a phase-2 quorum, or it could not make progress as leader (as with the quorum-connected leaders of Ng,
 * Haridi, Carbone, *Omni-Paxos*, EuroSys 2023, section 5).
 *
 * PreVote is neither durable nor binding. Safety depends on ballots alone.
 */
import { sameBallot } from '../../paxos-family/ballot.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { nextInteger } from '#util/random.ts';
import { catchUpTo, compareLogs } from './catchup.ts';
import { campaign, nextBallot, rearmElection, stepDown } from './election.ts';
import { legacy } from './legacy.ts';
import { hasMember, isAcceptor, isPastMember, isQuorumOf, mayLead } from './members.ts';
import type { Prevote, Prevoted } from './messages.ts';
import { waitForLeader } from './election-timeout.ts';
import { note } from './sentences.ts';
import { send } from './state.ts';
import type { Out, PreVote, ServerState } from './state.ts';
import { ELECTION } from './timers.ts';

export function onElectionTimer(state: ServerState, out: Out): void {
  if (state.config.preVote && state.mode === 'candidate') {
    onCandidateTimeout(state, out);
    return;
  }
  if (state.mode !== 'follower' || !mayLead(state)) return;
  if (state.heardSinceTimer || (state.leaseHolder !== null && state.leaseHolder !== state.node)) {
    rearmElection(state, out);
    return;
  }
  if (state.config.preVote) onLeaderTimeout(state, out);
  else campaign(state, out);
}

/** Handles an election timeout: first marks the leader as lost, then starts a PreVote after a random delay. */
function onLeaderTimeout(state: ServerState, out: Out): void {
  if (state.leaderTimedOut) {
    startPreVote(state, out);
    return;
  }
  const { electionMin, electionMax } = state.config;
  state.leaderTimedOut = true;
  state.leader = null;
  const after = nextInteger(state.random, 1, Math.max(1, electionMax - electionMin));
  out.push({ type: 'setTimer', name: ELECTION, after });
}

/** Abandons the campaign if no promise arrived during the last election timeout. */
function onCandidateTimeout(state: ServerState, out: Out): void {
  if (state.heardSinceTimer) {
    rearmElection(state, out);
    return;
  }
  note(state, 'timed-out', {}, out);
  stepDown(state, out, true);
}

/** Starts a PreVote round, and sets the timer to retry unless a leader appears. */
export function startPreVote(state: ServerState, out: Out): void {
  const { node, diskId } = state;
  const ballot = nextBallot(state);
  waitForLeader(state, true, out);
  const preVoteRound: PreVote = { ballot, answers: new Map([[node, { diskId, granted: true }]]) };
  state.preVoteRound = preVoteRound;
  for (const { node: member } of state.configs[0]!.members) {
    if (member !== node) send(member, { type: 'prevote', ballot, from: state.applied + 1 }, out);
  }
  campaignIfGranted(state, preVoteRound, out);
}

/** Answers a PreVote request. If either server is not a member, the two catch up on the log instead. */
export function onPrevote(state: ServerState, from: NodeId, { ballot, from: first }: Prevote, out: Out): void {
  if (isPastMember(state, from, first) || !isAcceptor(state)) {
    compareLogs(state, from, first, out);
    return;
  }
  const { diskId, promised, applied: upTo } = state;
  const isFree = state.leaseHolder === null || state.leaseHolder === from;
  const granted = missesLeader(state) && isFree;
  send(from, { type: 'prevoted', ballot, diskId, granted, promised, upTo }, out);
}

/** Whether this server would support a candidate. A step By hand can tell even a leader to do so. */
export function missesLeader({ mode, term, yieldsIn, leaderTimedOut, heardSinceTimer }: ServerState): boolean {
  if (mode === 'follower') return leaderTimedOut && !heardSinceTimer;
  return yieldsIn !== undefined && yieldsIn === term?.ballot.round;
}

export function onPrevoted(state: ServerState, from: NodeId, message: Prevoted, out: Out): void {
  const { ballot, diskId, granted, promised, upTo } = message;
  state.highestRoundSeen = Math.max(state.highestRoundSeen, promised.round);
  // PreVote replies let a server catch up even when it cannot reach the leader.
  catchUpTo(state, from, upTo, out);
  const { preVoteRound } = state;
  if (preVoteRound === null || state.heardSinceTimer || !sameBallot(ballot, preVoteRound.ballot)) return;
  // The server may have learned of its own removal since it asked.
  if (!mayLead(state) && !legacy(state)?.campaignsAfterRemoval) return;
  preVoteRound.answers.set(from, { diskId, granted });
  campaignIfGranted(state, preVoteRound, out);
}

function campaignIfGranted(state: ServerState, { answers }: PreVote, out: Out): void {
  const config = state.configs[0]!;
  const answered: NodeId[] = [];
  const grantedBy: NodeId[] = [];
  for (const [node, { diskId, granted }] of answers) {
    if (!hasMember(config, node, diskId)) continue;
    answered.push(node);
    if (granted) grantedBy.push(node);
  }
  if (isQuorumOf(state, 1, config, grantedBy) && isQuorumOf(state, 2, config, answered)) campaign(state, out);
}
