/**
 * Numbers every log that a server can have had on the way to a given state: each prefix of a given log and, for each
 * term, one log that ends in a *lost* entry of that term, which no disk holds any more. A more up-to-date log has a
 * higher number, and the empty log is 0.
 */
import type { GivenRaftCluster, TermLog } from './rules.ts';

/** A set of logs, as a bit mask. */
export type Logs = bigint;

export const only = (log: number): Logs => 1n << BigInt(log);

/** The logs that are no more up to date than `log`. */
export const upTo = (log: number): Logs => only(log + 1) - 1n;

/** Lists a set's logs, the most up to date first. */
export function logsIn(logs: Logs): number[] {
  const bits = logs.toString(2);
  const found: number[] = [];
  for (let at = bits.indexOf('1'); at >= 0; at = bits.indexOf('1', at + 1)) found.push(bits.length - 1 - at);
  return found;
}

export interface TermEntries {
  /** The log with which the term's leader was elected; `null` if no entry of the term is left. */
  readonly base: number | null;
  /** The log that ends in the term's lost entry. */
  readonly lost: number;
  /** The given logs up to this term, without those that are a prefix of another. */
  readonly branches: readonly Logs[];
}

export interface LogTree {
  /** By term, from 0 to the highest term of any server. */
  readonly terms: readonly TermEntries[];
  /** Each log's prefixes, including itself. In a term without a base, they depend on the leader and are left out. */
  readonly prefixes: readonly Logs[];
  /** All logs that end in a lost entry. */
  readonly lost: Logs;
  /** Each server's given log. */
  readonly given: readonly number[];
}

/** @param servers a state that obeys the rules, so that an index and a term identify a log */
export function logTree(servers: GivenRaftCluster): LogTree {
  const numbers = new Map<string, number>();
  const keyOf = (log: TermLog, length: number): string => `${length} ${log[length - 1]}`;
  const numberOf = (log: TermLog, length: number): number => numbers.get(keyOf(log, length)) ?? 0;
  const prefixes = [only(0)];
  const append = (log: number): number => prefixes.push(prefixes[log]! | only(prefixes.length)) - 1;
  const terms: TermEntries[] = [{ base: null, lost: 0, branches: [] }];
  const highest = Math.max(...servers.map(({ term }) => term));
  let lost = 0n;
  for (let term = 1; term <= highest; term++) {
    const { log } = servers.reduce((a, b) => (b.log.lastIndexOf(term) > a.log.lastIndexOf(term) ? b : a));
    const first = log.indexOf(term);
    const base = first < 0 ? null : numberOf(log, first);
    let end = base ?? 0;
    for (let at = first; log[at] === term; at++) {
      end = append(end);
      numbers.set(keyOf(log, at + 1), end);
    }
    const older = terms[term - 1]!.branches;
    const branches = base === null ? older : [...older.filter((one) => (one & prefixes[end]!) === 0n), only(end)];
    terms.push({ base, lost: append(end), branches });
    lost |= only(terms[term]!.lost);
  }
  return { terms, prefixes, lost, given: servers.map(({ log }) => numberOf(log, log.length)) };
}
