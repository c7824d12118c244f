/** Decides whether any run of Raft reaches a state that obeys the rules, and finds the term or vote at fault. */
import { nameOf } from '#protocols/kit/protocol.ts';
import { TOO_LARGE, withinLimit, type Reachability, type StateHistory } from '#protocols/kit/reachability.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { findHistory, type FoundHistory, type HistoryRules } from './histories.ts';
import { replayHistory } from './replay.ts';
import { baseOf, endText, type GivenRaftCluster } from './rules.ts';
import { stepsOf } from './witness.ts';

/** Returns `null` if the state is too large to decide. An omitted vote may be any vote. */
export function isReachable(servers: GivenRaftCluster): boolean | null {
  if (termWithoutCandidate(servers) !== null || search(servers, { mode: 'loose' }) === false) return false;
  const isReal = search(servers, { mode: 'strict' });
  if (isReal !== false) return isReal && true;
  return search(servers, { mode: 'lenient' }) === false ? false : null;
}

export function reachOf(servers: GivenRaftCluster): Reachability {
  const found = isReachable(servers);
  if (found === null) return TOO_LARGE;
  return found
    ? { type: 'reachable', history: () => historyOf(servers) }
    : { type: 'unreachable', why: whyUnreachable(servers) };
}

function historyOf(servers: GivenRaftCluster): StateHistory {
  const found = search(servers, { mode: 'strict', leadersSave: true }) || search(servers, { mode: 'strict' });
  return replayHistory(stepsOf(servers, found as FoundHistory), servers);
}

function search(servers: GivenRaftCluster, rules: HistoryRules): FoundHistory | false | null {
  return withinLimit((spend) => findHistory(servers, rules, spend));
}

function isRuledOut(servers: GivenRaftCluster, waived: Omit<HistoryRules, 'mode'> = {}): boolean {
  return (['loose', 'lenient'] as const).some((mode) => search(servers, { ...waived, mode }) === false);
}

/** Only a candidate starts a term. Any server that is in a later term can have been the candidate of an earlier one. */
function termWithoutCandidate(servers: GivenRaftCluster): number | null {
  const last = Math.max(...servers.map(({ term }) => term));
  const stood = servers.some(({ node, term, vote }) => term === last && (vote === undefined || vote === node));
  return last === 0 || stood ? null : last;
}

/** Names the first requirement that no history meets together with those before it. */
function whyUnreachable(servers: GivenRaftCluster): string {
  const unstarted = termWithoutCandidate(servers);
  if (unstarted !== null) return `nobody can have started term ${unstarted}, because a candidate votes for itself`;
  const withVotes = (count: number): GivenRaftCluster =>
    servers.map((server, at) => (at < count ? server : { ...server, vote: undefined }));
  const unvoted = withVotes(0);
  if (!isRuledOut(unvoted)) {
    const { node, term, vote } = servers.find((one, at) => one.vote !== undefined && isRuledOut(withVotes(at + 1)))!;
    const did = vote == null ? 'must have voted' : `cannot have voted for ${nameOf(vote)}`;
    return `with these logs and the other votes, ${nameOf(node)} ${did} in term ${term}`;
  }
  const terms = [...new Set(servers.flatMap(({ log }) => log))].sort((a, b) => a - b);
  const lacksLeader = isRuledOut(unvoted, { majorityUpTo: 0 });
  const term =
    terms.find((one) =>
      isRuledOut(unvoted, lacksLeader ? { majorityUpTo: 0, leaderUpTo: one } : { majorityUpTo: one }),
    ) ?? terms.at(-1)!;
  const but = lacksLeader
    ? 'no server can have had that log then and its given log now'
    : `too few servers can have been that far behind to give it ${majorityOf(servers.length)} votes`;
  return `nobody can have won term ${term}. Its leader was elected with ${endText(baseOf(servers, term)!)}, but ${but}`;
}
