/** The logs of a practice state, and who would vote for whom (paper, section 5.4.1). */
import { stateOf, type GivenState } from '#protocols/kit/given.ts';
import { placesOf, rolled, type Dice, type PracticeCommand } from '#protocols/kit/practice.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { isAhead, startsWith, type TermLog } from '../given/rules.ts';

export interface PracticeLog {
  readonly node: NodeId;
  readonly term: number;
  readonly log: TermLog;
}

const ENTRIES_MAX = 7;
/** The entries of one leader. Logs in which the longer is not the newer need both idle and busy leaders. */
const APPENDED = [1, 1, 1, 2, 2, 3];

/**
 * Plays a few terms by the paper's figure 2, in which each leader reaches only some servers. In the end, all have heard
 * of the latest term, so that the answers depend on the logs alone.
 */
export function sampleLogs(dice: Dice, nodes: readonly NodeId[], termsMax = 6): PracticeLog[] {
  const last = termsMax - dice(0)(3);
  const servers = nodes.map((node) => ({ node, term: last, log: [] as TermLog }));
  for (let term = 1; term <= last; term++) {
    const roll = dice(term);
    let at = roll(servers.length);
    while (!canWin(servers, servers[at]!)) at = (at + 1) % servers.length;
    const log = servers[at]!.log.concat(Array<number>(rolled(roll, APPENDED)).fill(term)).slice(0, ENTRIES_MAX);
    servers[at]!.log = log;
    for (const follower of servers) {
      const [isReached, withheld] = [roll(10) < (term === 1 ? 6 : 3), roll(3)];
      const sent = isReached ? log.slice(0, Math.max(1, log.length - withheld)) : [];
      if (!startsWith(follower.log, sent)) follower.log = sent;
    }
  }
  return servers;
}

export function givenOf(servers: readonly PracticeLog[]): GivenState {
  return stateOf(servers, ({ term, log }) => ({ term, log }));
}

export const lastTerm = ({ log }: PracticeLog): number => log.at(-1) ?? 0;

/** Whether a majority of the servers passes the test. */
export function mostOf(servers: readonly PracticeLog[], passes: (server: PracticeLog) => boolean): boolean {
  return servers.reduce((count, one) => count + Number(passes(one)), 0) >= majorityOf(servers.length);
}

export function canWin(servers: readonly PracticeLog[], candidate: PracticeLog): boolean {
  return mostOf(servers, ({ log }) => !isAhead(log, candidate.log));
}

export function newestFirst(servers: readonly PracticeLog[]): PracticeLog[] {
  return servers.toSorted((a, b) => lastTerm(b) - lastTerm(a) || b.log.length - a.log.length);
}

/** The longest log that a majority holds. */
export function majorityLog(servers: readonly PracticeLog[]): TermLog {
  const held: number[] = [];
  for (let at = 0; ; at++) {
    const holder = servers.find(({ log }) => at < log.length && mostOf(servers, (one) => one.log[at] === log[at]));
    if (holder === undefined) return held;
    held.push(holder.log[at]!);
  }
}

export function nodesOf(servers: readonly PracticeLog[]): NodeId[] {
  return servers.map(({ node }) => node);
}

/** The servers whose logs allow a vote for the candidate, itself included. */
export function supportersOf(servers: readonly PracticeLog[], candidate: PracticeLog): PracticeLog[] {
  return servers.filter(({ log }) => !isAhead(log, candidate.log));
}

/** The servers that hold the same entry as `log` at an index, from 1. */
export function holdersOf(servers: readonly PracticeLog[], log: TermLog, index: number): PracticeLog[] {
  return servers.filter((one) => one.log[index - 1] === log[index - 1]);
}

/** The number of entries at the start of `log` whose index passes the test. */
export function prefixOf(log: TermLog, passes: (index: number) => boolean): number {
  const first = log.findIndex((_, at) => !passes(at + 1));
  return first < 0 ? log.length : first;
}

/** Whether two logs have different entries at some index. Otherwise the longer log is simply the newer one. */
export function hasConflict(servers: readonly PracticeLog[]): boolean {
  return servers.some(({ log }) => servers.some((other) => log.some((term, at) => (other.log[at] ?? term) !== term)));
}

/** Identifies the logs, whatever the servers' names and the terms' numbers. */
export function keyOf(servers: readonly PracticeLog[]): string {
  const placeOf = placesOf(
    servers.flatMap(({ log }) => log),
    (a, b) => a - b,
  );
  return servers
    .map(({ log }) => log.map(placeOf).join(' '))
    .sort()
    .join('/');
}

/** The condition that a candidate has received every refusal. */
export function refusedText(servers: readonly PracticeLog[], candidate: PracticeLog): string {
  return `${servers.length - supportersOf(servers, candidate).length} refuses to ${nameOf(candidate.node)}`;
}

export function campaignOf(node: NodeId): PracticeCommand {
  return { type: 'request', node, request: { type: 'campaign' } };
}
