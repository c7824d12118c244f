/** The election timeout when PreVote is enabled (prevote.ts). */
import { nextInteger } from '#util/random.ts';
import { mayLead } from './members.ts';
import type { Out, ServerState } from './state.ts';
import { ELECTION } from './timers.ts';

/**
 * Restarts the election timer. The timeout has two stages, `electionMin` and then a random delay, so that all followers
 * have timed out by the time the first one starts a PreVote.
 * @param leaderTimedOut whether the server already considers the leader lost
 */
export function waitForLeader(state: ServerState, leaderTimedOut: boolean, out: Out): void {
  state.leaderTimedOut = leaderTimedOut;
  state.preVoteRound = null;
  if (state.mode === 'leader' || !mayLead(state)) return;
  const { electionMin, electionMax } = state.config;
  const after = leaderTimedOut ? nextInteger(state.random, electionMin, electionMax) : electionMin;
  out.push({ type: 'setTimer', name: ELECTION, after });
}
