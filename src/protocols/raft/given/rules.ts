/**
 * The rules that the disks of a Raft cluster always obey (paper, sections 5.2 to 5.4), and the past elections that given
 * logs imply. A leader sends entries before it saves them, so no rule says that it holds all entries of its term.
 */
import { BrokenRule } from '#protocols/kit/given.ts';
import { nodeList } from '#protocols/kit/face/listing.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';

export const rules = [
  { name: 'TermsAscend', meaning: 'The terms in a log never decrease.' },
  { name: 'TermCoversLog', meaning: 'A server’s term is at least the term of its last entry.' },
  { name: 'LogMatching', meaning: 'If two logs have the same term at an index, they are identical up to that index.' },
  {
    name: 'OneLeaderPerTerm',
    meaning: 'The entries of a term come from one leader, so they start at the same index in every log.',
  },
  {
    name: 'VoteForCandidate',
    meaning: 'A vote goes to a server that has reached that term, and that voted for itself in it.',
  },
  {
    name: 'ElectedByMajority',
    meaning: 'A term with entries had a leader: a majority reached that term and voted for one server.',
  },
  {
    name: 'LeaderCompleteness',
    meaning: 'That leader’s log was at least as up to date as the logs of a majority, so it had every committed entry.',
  },
  {
    name: 'UpToDateVote',
    meaning: 'A server votes only for a candidate whose log is at least as up to date as its own.',
  },
] as const;

/** The term of each entry, from index 1 on. */
export type TermLog = readonly number[];

export interface GivenRaftServer {
  readonly node: NodeId;
  readonly term: number;
  /** `null`: no vote; `undefined`: not stated. */
  readonly vote: NodeId | null | undefined;
  readonly log: TermLog;
}

export type GivenRaftCluster = readonly GivenRaftServer[];

/** An election that explains a term's entries. The logs may fit several; this is one of them. */
export interface ImpliedElection {
  readonly term: number;
  readonly leader: NodeId;
  /** The leader's log when it was elected. */
  readonly base: TermLog;
  readonly voters: readonly NodeId[];
}

/**
 * Returns an election for each term that has entries, ascending.
 * @throws BrokenRule for the first rule that the state breaks
 */
export function checkRules(servers: GivenRaftCluster): ImpliedElection[] {
  for (const server of servers) checkLog(server);
  for (const check of [checkMatching, checkOneLeader])
    servers.forEach((server, at) => servers.slice(0, at).forEach((other) => check(server, other)));
  for (const server of servers) checkCandidate(servers, server);
  const elections: ImpliedElection[] = [];
  for (const term of [...new Set(servers.flatMap(({ log }) => log))].sort((a, b) => a - b))
    elections.push(electionOf(servers, term, elections));
  for (const server of servers) checkUpToDate(servers, server);
  return elections;
}

function broken(
  rule: (typeof rules)[number]['name'],
  { node }: GivenRaftServer,
  field: keyof GivenRaftServer,
  why: string,
): BrokenRule {
  return new BrokenRule(rule, node, field, why);
}

const lastTerm = (log: TermLog): number => log.at(-1) ?? 0;
export const startsWith = (log: TermLog, prefix: TermLog): boolean => prefix.every((term, at) => log[at] === term);
const before = (log: TermLog, term: number): TermLog => log.filter((one) => one < term);
const namesOf = (servers: readonly GivenRaftServer[]): string => nodeList(servers.map(({ node }) => node));
export const endText = (log: TermLog): string =>
  log.length === 0 ? 'an empty log' : `a log that ends with entry ${log.length} of term ${lastTerm(log)}`;

/** Whether `log` is more up to date than `other` (Raft paper, section 5.4.1). */
export function isAhead(log: TermLog, other: TermLog): boolean {
  return (lastTerm(log) - lastTerm(other) || log.length - other.length) > 0;
}

function checkLog(server: GivenRaftServer): void {
  const { node, term, log } = server;
  const at = log.findIndex((one, i) => i > 0 && one < log[i - 1]!);
  if (at >= 0) {
    const why = `${nameOf(node)} has term ${log[at]} at index ${at + 1} after term ${log[at - 1]}, but the leader of term ${log[at]} cannot have had an entry of a later term`;
    throw broken('TermsAscend', server, 'log', why);
  }
  if (term >= lastTerm(log)) return;
  const why = `${nameOf(node)} is in term ${term} with an entry of term ${lastTerm(log)}, but a server enters a leader’s term before it stores that leader’s entries`;
  throw broken('TermCoversLog', server, 'term', why);
}

function checkMatching(server: GivenRaftServer, other: GivenRaftServer): void {
  const same = server.log.findLastIndex((term, at) => other.log[at] === term);
  const differs = server.log.findIndex((term, at) => other.log[at] !== term);
  if (differs < 0 || differs > same) return;
  const why = `${namesOf([other, server])} both have term ${server.log[same]} at index ${same + 1}, so their logs must be identical up to there, but they differ at index ${differs + 1}`;
  throw broken('LogMatching', server, 'log', why);
}

function checkOneLeader(server: GivenRaftServer, other: GivenRaftServer): void {
  for (const term of new Set(server.log)) {
    const [own, theirs] = [server, other].map(({ log }) => log.indexOf(term) + 1);
    if (theirs === 0 || own === theirs) continue;
    const why = `term ${term} starts at index ${theirs} on ${nameOf(other.node)} and at index ${own} on ${nameOf(server.node)}, which takes two leaders in one term`;
    throw broken('OneLeaderPerTerm', server, 'log', why);
  }
}

function checkCandidate(servers: GivenRaftCluster, server: GivenRaftServer): void {
  const { node, term, vote } = server;
  if (vote == null) return;
  const refuse = (but: string): BrokenRule =>
    broken('VoteForCandidate', server, 'vote', `${nameOf(node)} voted for ${nameOf(vote)} in term ${term}, but ${but}`);
  const candidate = servers.find((one) => one.node === vote)!;
  if (term === 0) throw refuse('the first election is in term 1');
  if (candidate.term < term) throw refuse(`${nameOf(vote)} has only reached term ${candidate.term}`);
  if (!allowsVote(candidate, term, vote)) throw refuse(`${nameOf(vote)} did not vote for itself, as a candidate does`);
}

/** Whether a server's term and vote are consistent with a vote for `candidate` in `term`. */
function allowsVote({ term: own, vote }: GivenRaftServer, term: number, candidate: NodeId): boolean {
  return own > term || (own === term && (vote === undefined || vote === candidate));
}

/** The log with which the leader of a term was elected; `null` if no entry of the term is left. */
export function baseOf(servers: GivenRaftCluster, term: number): TermLog | null {
  const holder = servers.find(({ log }) => log.includes(term));
  return holder === undefined ? null : before(holder.log, term);
}

/** The first term after `term` whose leader can have sent `log` to a server; `null` if there is none (figure 8c). */
export function copiedIn(
  servers: GivenRaftCluster,
  server: GivenRaftServer,
  log: TermLog,
  term: number,
): number | null {
  for (let later = term + 1; later <= server.term; later++) {
    if (servers.filter((one) => one.term >= later).length < majorityOf(servers.length)) return null;
    if (startsWith(baseOf(servers, later) ?? log, log)) return later;
  }
  return null;
}

function electionOf(servers: GivenRaftCluster, term: number, earlier: readonly ImpliedElection[]): ImpliedElection {
  const needed = majorityOf(servers.length);
  const base = baseOf(servers, term)!;
  const held = ({ log }: GivenRaftServer): number => log.filter((one) => one === term).length;
  const holder = servers.find((server) => held(server) > 0)!;
  const refuse = (rule: 'ElectedByMajority' | 'LeaderCompleteness', so: string): BrokenRule =>
    broken(rule, holder, 'log', `${nameOf(holder.node)} has an entry of term ${term}, so ${so}`);
  const elected = `${needed} of ${servers.length} servers elected a leader in that term`;

  const reached = servers.filter((server) => server.term >= term);
  if (reached.length < needed) {
    const who = `only ${namesOf(reached)}`;
    throw refuse(
      'ElectedByMajority',
      `${elected}, but ${who} reached it. Raise the terms of others, or leave them out`,
    );
  }

  const isAheadNow = ({ log }: GivenRaftServer): boolean => isAhead(before(log, term), base);
  const willing = reached.filter(
    (server) => !isAheadNow(server) || copiedIn(servers, server, before(server.log, term), term) !== null,
  );
  if (willing.length < needed) {
    const refusers = namesOf(reached.filter((server) => !willing.includes(server)));
    const so = `a candidate with ${endText(base)} won that term. But ${refusers} had later entries and would have refused, which leaves no majority`;
    throw refuse('LeaderCompleteness', so);
  }

  // Prefer the voters that need the fewest assumptions: no later copy of their entries, and no vote to fill in.
  const wroteOwnEnd = ({ node, log }: GivenRaftServer): boolean =>
    earlier.some((one) => one.leader === node && one.term === lastTerm(before(log, term)));
  const cost = (server: GivenRaftServer): number =>
    isAheadNow(server) ? 2 + Number(wroteOwnEnd(server)) : Number(server.term === term && server.vote === undefined);
  for (const leader of willing.toSorted((a, b) => held(b) - held(a) || cost(a) - cost(b))) {
    // A leader that is still in its term must still have the log with which it was elected.
    if (leader.term === term && !startsWith(leader.log, base)) continue;
    const backers = willing.filter((server) => allowsVote(server, term, leader.node));
    if (backers.length < needed || !backers.includes(leader)) continue;
    const others = backers.filter((server) => server !== leader).sort((a, b) => cost(a) - cost(b) || held(b) - held(a));
    return { term, leader: leader.node, base, voters: [leader, ...others].slice(0, needed).map(({ node }) => node) };
  }
  const voted = namesOf(reached.filter((server) => server.term === term));
  throw refuse('ElectedByMajority', `${elected}, but the votes of ${voted} elect no server that can have written it`);
}

/**
 * Checks that a vote went to a candidate with an up-to-date log. Skipped if a rival can have won the term and changed
 * the logs since.
 */
function checkUpToDate(servers: GivenRaftCluster, server: GivenRaftServer): void {
  const { node, term, vote, log } = server;
  const candidate = servers.find((one) => one.node === vote);
  const old = before(log, term);
  if (candidate?.term !== term || !isAhead(old, before(candidate.log, term))) return;
  const canHaveWon = (rival: GivenRaftServer): boolean =>
    rival !== candidate &&
    allowsVote(rival, term, rival.node) &&
    servers.filter((one) => allowsVote(one, term, rival.node)).length >= majorityOf(servers.length);
  if (servers.some(canHaveWon)) return;
  const why = `${nameOf(node)}, with ${endText(old)}, voted in term ${term} for ${nameOf(candidate.node)}, which stood with ${endText(before(candidate.log, term))}`;
  throw broken('UpToDateVote', server, 'vote', why);
}
