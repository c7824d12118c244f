import { commandName } from '#protocols/kit/given.ts';
import { nameOf, type NodeId, type Saved } from '#protocols/kit/protocol.ts';
import { diskRecord, entryRecord, readRecord, termRecord } from '../machine/records.ts';
import {
  copiedIn,
  isAhead,
  type GivenRaftCluster,
  type ImpliedElection,
  type TermLog,
  type GivenRaftServer,
} from './rules.ts';

export function diskOf(
  cluster: GivenRaftCluster,
  elections: readonly ImpliedElection[],
  server: GivenRaftServer,
): Saved[] {
  const { term: current, vote, log } = server;
  // Every distinct entry gets its own command, so that checks and users can tell entries apart.
  const written = elections.flatMap(({ term, base }) => {
    const end = Math.max(...cluster.map((one) => one.log.lastIndexOf(term) + 1));
    return Array.from({ length: end - base.length }, () => term);
  });
  const entries = log.map((term, at) => {
    const { leader, base } = elections.find((one) => one.term === term)!;
    const command = { type: 'no-op', name: commandName(written.indexOf(term) + at - base.length) } as const;
    return entryRecord(at + 1, { term, leader, command }, receivedIn(cluster, elections, server, log.slice(0, at + 1)));
  });
  return [diskRecord(1, true), termRecord(current, vote == null ? null : { node: vote, diskId: 1 }), ...entries];
}

/**
 * The term in which a server stored the last entry of `prefix`. A server that elected a leader without the entry got it
 * only afterwards, so its copy does not commit the entry (figure 8c).
 */
function receivedIn(
  cluster: GivenRaftCluster,
  elections: readonly ImpliedElection[],
  server: GivenRaftServer,
  prefix: TermLog,
): number {
  const own = prefix.at(-1)!;
  const rival = elections.findLast(
    ({ term, base, voters }) => term > own && voters.includes(server.node) && isAhead(prefix, base),
  );
  return rival === undefined ? own : copiedIn(cluster, server, prefix, rival.term)!;
}

/** Returns the term, vote and log on a disk; `null` if the disk holds more than a given state can. */
export function serverOnDisk(node: NodeId, records: readonly Saved[]): GivenRaftServer | null {
  const log: number[] = [];
  let server: GivenRaftServer = { node, term: 0, vote: null, log };
  for (const fact of records.map(readRecord)) {
    if (fact?.type === 'snapshot' || (fact?.type === 'born' && (fact.diskId !== 1 || !fact.member))) return null;
    if (fact?.type === 'term') server = { ...server, term: fact.term, vote: fact.vote?.node ?? null };
    if (fact?.type !== 'entry') continue;
    if (fact.entry.command.type === 'members') return null;
    log[fact.index - 1] = fact.entry.term;
  }
  return server;
}

export function describeDisk(records: readonly Saved[]): string {
  const facts = records.map(readRecord);
  const { term, vote } = facts.find((fact) => fact?.type === 'term')!;
  const log = facts.flatMap((fact) => (fact?.type === 'entry' ? fact.entry.term : []));
  const voted = vote === null ? 'no vote' : `a vote for ${nameOf(vote.node)}`;
  return `term ${term}, ${voted} and ${log.length === 0 ? 'an empty log' : `the log ${log.join(' ')}`}`;
}
