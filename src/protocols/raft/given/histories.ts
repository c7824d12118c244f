/**
 * Searches for a history that leads to a given state, by the rules of the Raft paper's figure 2.
 *
 * A server's term never falls, so every run can be reordered term by term. Once a term's leader, its log and its voters
 * are fixed, the servers are independent of each other. So the search branches only on elections, and keeps for each
 * server the set of logs that it can have.
 */
import { combinations, type Spend } from '#protocols/kit/reachability.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { logsIn, logTree, only, upTo, type Logs, type LogTree } from './log-tree.ts';
import type { GivenRaftCluster } from './rules.ts';

export interface HistoryRules {
  /**
   * - `strict` finds only real histories.
   * - `lenient` finds every real history. One lost entry stands for all of its term, so it lets a leader cut a log back
   *   to a lost entry, in case that the leader had more of them than the follower.
   * - `loose` also lets a term without entries give any earlier log to anybody, which is far cheaper to search.
   */
  readonly mode: 'strict' | 'lenient' | 'loose';
  /** To find the term at fault: a later term with entries needs no majority. */
  readonly majorityUpTo?: number;
  /** Likewise, a later term with entries needs no server as its leader. */
  readonly leaderUpTo?: number;
  /** Whether a leader must save those of its entries that are left on any disk. */
  readonly leadersSave?: true;
}

interface Election {
  /** The leader's place among the servers; -1 if it is waived. */
  readonly leader: number;
  readonly base: number;
  /** The prefixes of the leader's longest log. */
  readonly sent: Logs;
}

/** One term of a history. Each server can get from some log of `before` to any log of `after`. */
export interface FoundTerm {
  readonly term: number;
  readonly election: Election | null;
  /** The places of the servers that can vote for the leader, with a log that is at most its base. */
  readonly voters: readonly number[];
  readonly before: readonly Logs[];
  readonly after: readonly Logs[];
}

export interface FoundHistory {
  /** Includes the prefixes of the logs of leaders without entries. */
  readonly tree: LogTree;
  readonly terms: readonly FoundTerm[];
}

/** Most states need few leaders that left no entry, and a search with few is far smaller. */
const EMPTY_TERMS = [0, 1, 2, Infinity];

export function findHistory(servers: GivenRaftCluster, rules: HistoryRules, spend: Spend): FoundHistory | false {
  const tree = logTree(servers);
  const search = new HistorySearch(servers, tree, rules, spend);
  const most = tree.terms.filter(({ base }, term) => term > 0 && base === null).length;
  const empty = servers.map(() => only(0));
  const counts = rules.mode === 'loose' ? [Infinity] : new Set(EMPTY_TERMS.map((count) => Math.min(count, most)));
  return [...counts].some((count) => search.continues(1, empty, count, '')) && search.found;
}

class HistorySearch {
  readonly #servers: GivenRaftCluster;
  readonly #tree: LogTree;
  readonly #rules: HistoryRules;
  readonly #spend: Spend;
  /** Like the tree's, with the bases of the leaders without entries that the search currently assumes. */
  readonly #prefixes: Logs[];
  /** By server and term, the logs after that term that leaders with entries can still turn into the given log. */
  readonly #viable: readonly (readonly Logs[])[];
  /** The dead ends, each with the most leaders without entries that it was tried with. */
  readonly #failed = new Map<string, number>();
  readonly #path: FoundTerm[] = [];

  constructor(servers: GivenRaftCluster, tree: LogTree, rules: HistoryRules, spend: Spend) {
    this.#servers = servers;
    this.#tree = tree;
    this.#rules = rules;
    this.#spend = spend;
    this.#prefixes = [...tree.prefixes];
    this.#viable = servers.map((_, at) => this.#viableLogs(at));
  }

  /** Valid once `continues` has succeeded. */
  get found(): FoundHistory {
    return { tree: { ...this.#tree, prefixes: this.#prefixes }, terms: this.#path };
  }

  #viableLogs(at: number): Logs[] {
    const { terms, prefixes, given } = this.#tree;
    const viable = terms.map(() => only(given[at]!));
    for (let term = this.#servers[at]!.term; term > 0; term--) {
      viable[term - 1] = viable[term]!;
      if (terms[term]!.base === null) continue;
      const sent = prefixes[terms[term]!.lost]! & viable[term]!;
      this.#spend(prefixes.length / 8);
      for (const log of prefixes.keys()) if ((sent & ~this.#kept(log)) !== 0n) viable[term - 1]! |= only(log);
    }
    return viable;
  }

  /** The prefixes of a log that a leader cannot cut it back to: a follower truncates only at a conflict. */
  #kept(log: number): Logs {
    const { mode } = this.#rules;
    const prefixes = (mode === 'loose' ? this.#tree.prefixes : this.#prefixes)[log]!;
    return mode === 'strict' ? prefixes : (prefixes & ~this.#tree.lost) | only(log);
  }

  /**
   * Whether the terms from `term` on can turn these logs into the given ones.
   * @param emptyTerms how many more terms without entries may have a leader
   * @param bases names the bases of the leaders without entries so far
   */
  continues(term: number, logs: readonly Logs[], emptyTerms: number, bases: string): boolean {
    const entries = this.#tree.terms[term];
    if (entries === undefined) return true;
    this.#spend(logs.length);
    const key = `${term} ${logs.map((set) => set.toString(32)).join()} ${bases}`;
    if ((this.#failed.get(key) ?? -1) >= emptyTerms) return false;
    for (const election of this.#elections(term, logs, emptyTerms > 0)) {
      const isEmptyTerm = election !== null && entries.base === null;
      const left = emptyTerms - Number(isEmptyTerm);
      if (election !== null) this.#prefixes[entries.lost] = election.sent;
      for (const outcome of this.#outcomes(term, logs, election, left > 0)) {
        const next = outcome.after;
        this.#path[term - 1] = outcome;
        if (!this.#keepsBranches(term, next)) continue;
        const isHeld = isEmptyTerm && next.some((set) => (set & only(entries.lost)) !== 0n);
        if (this.continues(term + 1, next, left, isHeld ? `${bases} ${term}:${election.base}` : bases)) return true;
      }
    }
    this.#failed.set(key, emptyTerms);
    return false;
  }

  /** Whether each branch can have a server of its own after a term. Later leaders can only copy what a server holds. */
  #keepsBranches(term: number, logs: readonly Logs[]): boolean {
    this.#spend(logs.length);
    if (this.#rules.leaderUpTo !== undefined) return true;
    const held = logs.map((set) => logsIn(set).reduce((all, log) => all | this.#prefixes[log]!, 0n));
    const assigned = logs.map(() => 0n);
    // Bipartite matching, by augmenting paths.
    const assign = (branch: Logs, tried: Set<number>): boolean =>
      held.some((prefixes, at) => {
        if ((prefixes & branch) === 0n || tried.has(at)) return false;
        if (assigned[at] !== 0n && !assign(assigned[at]!, tried.add(at))) return false;
        assigned[at] = branch;
        return true;
      });
    return this.#tree.terms[term]!.branches.every((branch) => assign(branch, new Set()));
  }

  /** Yields the possible winners of a term; `null` for none. */
  *#elections(term: number, logs: readonly Logs[], mayBeEmpty: boolean): Generator<Election | null> {
    const { base: known, lost } = this.#tree.terms[term]!;
    if (known === null && this.#rules.mode === 'loose') {
      yield { leader: -1, base: 0, sent: upTo(lost) };
      return;
    }
    if (known === null) yield null;
    if (known === null && !mayBeEmpty) return;
    if (known !== null && term > (this.#rules.leaderUpTo ?? Infinity)) {
      yield { leader: -1, base: known, sent: this.#prefixes[lost]! };
      return;
    }
    const written = (at: number): number => this.#servers[at]!.log.filter((one) => one === term).length;
    for (const leader of [...logs.keys()].sort((a, b) => written(b) - written(a))) {
      if (!this.#mayVote(leader, term, leader)) continue;
      for (const base of logsIn(known === null ? logs[leader]! : logs[leader]! & only(known)))
        yield { leader, base, sent: this.#prefixes[known === null ? base : lost]! | only(lost) };
    }
  }

  #mayVote(at: number, term: number, candidate: number): boolean {
    const { node, term: own, vote } = this.#servers[at]!;
    if (at !== candidate && this.#servers.some((one) => one.term === term && one.vote === node)) return false;
    return own > term || (own === term && (vote === undefined || vote === this.#servers[candidate]!.node));
  }

  /** Yields the servers' logs after a term, for each choice of voters. */
  *#outcomes(term: number, before: readonly Logs[], election: Election | null, isOpen: boolean): Generator<FoundTerm> {
    const { leader = -1, base = 0 } = election ?? {};
    const isWaived =
      leader < 0 || (this.#tree.terms[term]!.base !== null && term > (this.#rules.majorityUpTo ?? Infinity));
    const needed = isWaived ? 0 : majorityOf(before.length) - 1;
    const after = (at: number, logs: Logs): Logs => this.#after(at, term, logs, election, isOpen);
    for (const logs of this.#withStatedVotes(term, leader < 0 ? before : before.with(leader, only(base)), election)) {
      this.#spend(logs.length);
      const aside = logs.map((set, at) => after(at, set));
      if (aside.includes(0n)) continue;
      const voting = logs.map((set, at) =>
        needed > 0 && at !== leader && this.#mayVote(at, term, leader) ? after(at, set & upTo(base)) : 0n,
      );
      // A server that loses no possibility by voting always votes.
      const free = [...voting.keys()].filter((at) => voting[at] === aside[at]);
      const others = [...voting.keys()].filter((at) => voting[at] !== 0n && voting[at] !== aside[at]);
      for (const voters of combinations(others, needed - free.length)) {
        const next = aside.map((set, at) => (voters.includes(at) ? voting[at]! : set));
        yield { term, election, voters: [...free, ...voters], before: logs, after: next };
      }
    }
  }

  /** Returns the logs that a server can have after a term, without those that cannot become its given log. */
  #after(at: number, term: number, logs: Logs, election: Election | null, isOpen: boolean): Logs {
    const last = this.#servers[at]!.term;
    if (last < term || logs === 0n) return logs;
    const kept = (logs & only(0)) === 0n ? logsIn(logs).reduce((all, log) => all & this.#kept(log), -1n) : only(0);
    // A leader keeps its base, and may crash before it saves the entries that it has sent.
    const gained = (election?.sent ?? 0n) & ~(election?.leader === at ? upTo(election.base) : kept);
    const isAnyViable = isOpen && this.#tree.terms.some(({ base }, one) => base === null && one > term && one <= last);
    // The term's last given entry is numbered just below its lost one.
    const { base, lost } = this.#tree.terms[term]!;
    const unsaved = this.#rules.leadersSave && election?.leader === at && base !== null ? upTo(lost - 2) : 0n;
    const possible = (logs | gained) & ~unsaved;
    return isAnyViable ? possible : possible & this.#viable[at]![term]!;
  }

  /** Yields the logs at the start of a term, narrowed in each way that justifies the stated votes of that term. */
  *#withStatedVotes(
    term: number,
    logs: readonly Logs[],
    election: Election | null,
    from = 0,
  ): Generator<readonly Logs[]> {
    const votersOf = (candidate: number): number[] =>
      [...this.#servers.entries()]
        .filter(([at, one]) => at !== candidate && one.term === term && one.vote === this.#servers[candidate]!.node)
        .map(([at]) => at);
    const hasVotes = this.#servers.some((one) => one.term === term && one.vote != null);
    const candidate = hasVotes ? logs.findIndex((_, at) => at >= from && votersOf(at).length > 0) : -1;
    if (candidate < 0) {
      yield logs;
      return;
    }
    for (const stood of logsIn(logs[candidate]!)) {
      this.#spend(logs.length);
      const narrowed = logs.with(candidate, logs[candidate]! & ~upTo(stood - 1));
      for (const at of votersOf(candidate)) narrowed[at] = this.#granting(at, logs[at]!, stood, election);
      if (!narrowed.includes(0n)) yield* this.#withStatedVotes(term, narrowed, election, candidate + 1);
    }
  }

  /** Returns those of a server's logs with which it can vote, at once or after the leader has overwritten them. */
  #granting(at: number, logs: Logs, stood: number, election: Election | null): Logs {
    const onTheWay = (election?.sent ?? 0n) & this.#prefixes[this.#tree.given[at]!]! & upTo(stood);
    const granting = logsIn(logs).filter((log) => log <= stood || (onTheWay & ~this.#kept(log)) !== 0n);
    return granting.reduce((all, log) => all | only(log), 0n);
  }
}
