/** Turns the sets of logs that the search has found into one short series of steps. */
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import type { FoundHistory, FoundTerm } from './histories.ts';
import { logsIn, only, upTo, type Logs, type LogTree } from './log-tree.ts';
import type { HistoryStep, HistoryTerm } from './replay.ts';
import { isAhead, type GivenRaftCluster, type TermLog } from './rules.ts';

/** What makes a history harder to follow, counted in copies of a log. */
const LOST_ENTRY_COST = 3;
const UNSAVED_COST = 10;

/** One server's log after each term, from term 0 on. */
interface Course {
  readonly logs: readonly number[];
  readonly cost: number;
}

const has = (logs: Logs, log: number): boolean => (logs & only(log)) !== 0n;

export function stepsOf(servers: GivenRaftCluster, { tree, terms }: FoundHistory): HistoryTerm[] {
  const courses = servers.map((_, at) => courseOf(at, tree, terms).logs);
  const logsAfter = (term: number): TermLog[] => courses.map((logs) => termsOf(logs[term]!, tree));
  return terms
    .map((found) => ({
      term: found.term,
      steps: stepsIn(found, servers, logsAfter(found.term - 1), logsAfter(found.term)),
    }))
    .filter(({ steps }) => steps.length > 0);
}

function termsOf(log: number, { prefixes, terms }: LogTree): TermLog {
  const entries = logsIn(prefixes[log]! & ~only(0)).reverse();
  return entries.map((entry) => terms.findIndex(({ lost }) => lost >= entry));
}

/** The servers are independent once the elections are fixed, so each takes its own cheapest course. */
function courseOf(at: number, tree: LogTree, terms: readonly FoundTerm[]): Course {
  let courses: Course[] = [{ logs: [0], cost: 0 }];
  for (const { term, election, voters, before, after } of terms) {
    const allowed = voters.includes(at) ? before[at]! & upTo(election!.base) : before[at]!;
    const starts = courses.filter(({ logs }) => has(allowed, logs.at(-1)!)).sort((a, b) => a.cost - b.cost);
    const { base, lost } = tree.terms[term]!;
    courses = logsIn(after[at]!).map((log) => {
      const kept = starts.find(({ logs }) => logs.at(-1) === log);
      const isSent = has(election?.sent ?? 0n, log);
      const changed = isSent ? starts.find(({ logs }) => !has(tree.prefixes[logs.at(-1)!]!, log)) : undefined;
      const price = has(tree.lost, log) ? LOST_ENTRY_COST : 1;
      const from = changed === undefined || (kept !== undefined && kept.cost <= changed.cost + price) ? kept! : changed;
      const isUnsaved = election?.leader === at && base !== null && log < lost - 1;
      return {
        logs: [...from.logs, log],
        cost: from.cost + (from === kept ? 0 : price) + (isUnsaved ? UNSAVED_COST : 0),
      };
    });
  }
  return courses.find(({ logs }) => logs.at(-1) === tree.given[at])!;
}

function stepsIn(
  { term, election, voters }: FoundTerm,
  given: GivenRaftCluster,
  before: readonly TermLog[],
  after: readonly TermLog[],
): HistoryStep[] {
  const servers = given.map((one, at) => ({
    node: one.node,
    from: before[at]!,
    to: after[at]!,
    isChanged: String(before[at]) !== String(after[at]),
    isLast: one.term === term,
    mayStand: one.term > term || (one.term === term && one.vote === undefined),
    vote: one.term === term ? one.vote : undefined,
  }));
  const nodesOf = (some: typeof servers) => some.map(({ node }) => node).sort((a, b) => a - b);
  const leader = servers[election?.leader ?? -1];
  const candidates = servers.filter((one) => one === leader || servers.some(({ vote }) => vote === one.node));
  if (candidates.length === 0 && servers.some(({ isLast }) => isLast))
    candidates.push(servers.find(({ mayStand }) => mayStand)!);

  const steps: HistoryStep[] = [];
  const lateVotes: HistoryStep[] = [];
  for (const candidate of candidates.sort((a, b) => Number(a === leader) - Number(b === leader))) {
    const stated = servers.filter((one) => one !== candidate && one.vote === candidate.node);
    const early = stated.filter(({ from }) => !isAhead(from, candidate.from));
    const spare = servers
      .filter((one, at) => candidate === leader && voters.includes(at) && !stated.includes(one))
      .sort((a, b) => Number(b.isChanged) - Number(a.isChanged))
      .slice(0, Math.max(0, majorityOf(servers.length) - 1 - early.length));
    steps.push({ type: 'stand', node: candidate.node, nodes: nodesOf([...early, ...spare]) });
    // These can vote only once the leader has cut their logs back to the first conflict.
    for (const server of stated.filter((one) => !early.includes(one))) {
      const length = server.to.findIndex((entry, at) => server.from[at] !== entry) + 1;
      const nodes = [server.node];
      lateVotes.push({ type: 'copy', nodes, length }, { type: 'vote', node: candidate.node, nodes });
      server.isChanged = length < server.to.length;
    }
  }
  const length = Math.max(0, ...after.map((log) => log.lastIndexOf(term) + 1));
  if (length > 0) steps.push({ type: 'append', nodes: [], length, saved: leader!.to.length });
  steps.push(...lateVotes);
  const followers = servers.filter((one) => one !== leader && one.isChanged);
  for (const end of new Set(followers.map(({ to }) => to.length).sort((a, b) => a - b)))
    steps.push({ type: 'copy', nodes: nodesOf(followers.filter(({ to }) => to.length === end)), length: end });
  const rest = servers.filter(
    (one) => one.isLast && !candidates.includes(one) && !steps.some(({ nodes }) => nodes.includes(one.node)),
  );
  return rest.length === 0 ? steps : [...steps, { type: 'hear', nodes: nodesOf(rest) }];
}
