/** The logs of a practice state, and who would vote for whom (paper, section 5.4.1). */
import type { GivenState } from '../../../kit/given.ts';
import { placesOf, type PracticeCommand } from '../../../kit/practice.ts';
import { nameOf, type NodeId } from '../../../kit/protocol.ts';
import { majorityOf } from '../../../kit/votes/quorum.ts';
import { isAhead, type TermLog } from '../given/rules.ts';

export interface ServerLog {
  readonly node: NodeId;
  readonly term: number;
  readonly log: TermLog;
}

export function logsOf(state: GivenState, nodes: readonly NodeId[]): ServerLog[] {
  return nodes.map((node) => {
    const { term = 0, log = [] } = state[nameOf(node)] ?? {};
    return { node, term: term as number, log: log as TermLog };
  });
}

export function nodesOf(servers: readonly ServerLog[]): NodeId[] {
  return servers.map(({ node }) => node);
}

/** The servers whose logs allow a vote for the candidate, itself included. */
export function supportersOf(servers: readonly ServerLog[], candidate: ServerLog): ServerLog[] {
  return servers.filter(({ log }) => !isAhead(log, candidate.log));
}

export function isMajorityOf(servers: readonly ServerLog[], some: readonly ServerLog[]): boolean {
  return some.length >= majorityOf(servers.length);
}

/** The servers that hold the same entry as `log` at an index, from 1. */
export function holdersOf(servers: readonly ServerLog[], log: TermLog, index: number): ServerLog[] {
  return servers.filter((one) => one.log[index - 1] === log[index - 1]);
}

/** The number of entries at the start of `log` whose index passes the test. */
export function prefixOf(log: TermLog, passes: (index: number) => boolean): number {
  const first = log.findIndex((_, at) => !passes(at + 1));
  return first < 0 ? log.length : first;
}

/** Whether two logs have different entries at some index. Otherwise the longer log is simply the newer one. */
export function hasConflict(servers: readonly ServerLog[]): boolean {
  return servers.some(({ log }) => servers.some((other) => log.some((term, at) => (other.log[at] ?? term) !== term)));
}

/** Identifies the logs, whatever the servers' names and the terms' numbers. */
export function keyOf(servers: readonly ServerLog[]): string {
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
export function refusedText(servers: readonly ServerLog[], candidate: ServerLog): string {
  return `${servers.length - supportersOf(servers, candidate).length} refuses to ${nameOf(candidate.node)}`;
}

export function campaignOf(node: NodeId): PracticeCommand {
  return { type: 'request', node, request: { type: 'campaign' } };
}
