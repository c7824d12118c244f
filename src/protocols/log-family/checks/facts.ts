/**
 * The history that the invariants of Raft and ZAB keep about a run: plain data, copied on write. A `seq` is
 * the number of the event that established a fact. `Id` identifies an entry at an index: its term or its zxid.
 */
import type { NodeId } from '#protocols/kit/actors.ts';
import { createLogVotes, forkLogVotes, type LogVotes } from '#protocols/kit/votes/log-votes.ts';
import { NO_EVENT } from '#protocols/kit/proofs/violation.ts';
import { forkClientFacts, createClientFacts, type ClientFacts } from '#protocols/log-service/client/checks.ts';
import type { LogCommand } from '#protocols/log-service/command.ts';
import { clearPaged, createArchive, forkPaged, type Paged } from '#util/paged.ts';

export type SavedEntry<Id> = Id & { readonly text: string; readonly seq: number };

export type FirstSeen<Id> = SavedEntry<Id> & { readonly node: NodeId; readonly command: LogCommand };

/** A committed entry. `by` is the term or epoch that committed it, and `seqs` are the saves of the quorum. */
export type Committed<Id> = Id & { readonly text: string; readonly by: number; readonly seqs: readonly number[] };

export interface LogServerFacts<Id> {
  /** The highest term or epoch that the server has announced with its current disk. */
  announced: number;
  announcedSeq: number;
  /** The entries on the server's disk, by index. */
  log: Paged<SavedEntry<Id>>;
  /** The last index that the server's snapshot covers. */
  compacted: number;
  last: number;
  /** The term or epoch in which the server leads; 0 if it is not a leader. */
  leads: number;
  applied: number;
  appliedSeq: number;
}

export interface LogFacts<Id, Server = LogServerFacts<Id>, Known = FirstSeen<Id>> extends ClientFacts {
  readonly engine: number;
  readonly servers: Map<NodeId, Server>;
  readonly entries: Paged<readonly Known[]>;
  readonly committed: Paged<Committed<Id>>;
  /** The first entry that a server applied before any was committed, by index. */
  readonly early: Paged<{ readonly node: NodeId; readonly text: string; readonly seq: number }>;
  readonly votes: LogVotes;
  /** The checker's own state machine, which has applied the committed entries up to index `applied`. */
  readonly reference: ClientFacts['reference'] & { applied: number; appliedSeq: number };
}

export function createServerFacts<Id>(): LogServerFacts<Id> {
  return {
    announced: 0,
    announcedSeq: NO_EVENT,
    log: createArchive(),
    compacted: 0,
    last: 0,
    leads: 0,
    applied: 0,
    appliedSeq: NO_EVENT,
  };
}

export function createLogFacts<Id, Server, Known>(
  founders: readonly NodeId[],
  engine: number,
  forgets: boolean,
): LogFacts<Id, Server, Known> {
  const service = createClientFacts(forgets);
  return {
    engine,
    servers: new Map(),
    entries: createArchive(),
    committed: createArchive(),
    early: createArchive(),
    votes: createLogVotes(founders, engine, forgets),
    ...service,
    reference: { applied: 0, appliedSeq: NO_EVENT, ...service.reference },
  };
}

export function forkLogFacts<Id, Server extends LogServerFacts<Id>, Known>(
  facts: LogFacts<Id, Server, Known>,
): LogFacts<Id, Server, Known> {
  const service = forkClientFacts(facts);
  return {
    engine: facts.engine,
    servers: forkServers(facts.servers),
    entries: forkPaged(facts.entries),
    committed: forkPaged(facts.committed),
    early: forkPaged(facts.early),
    votes: forkLogVotes(facts.votes),
    ...service,
    reference: { ...facts.reference, ...service.reference },
  };
}

export function forkServers<Server extends { log: Paged<unknown> }>(servers: Map<NodeId, Server>): Map<NodeId, Server> {
  return new Map([...servers].map(([node, server]) => [node, { ...server, log: forkPaged(server.log) }]));
}

/** Forgets the log and the volatile state of a server that restarts. The caller then reads the server's disk. */
export function resetServer<Id>(server: LogServerFacts<Id>, seq: number): void {
  [server.compacted, server.last, server.leads] = [0, 0, 0];
  [server.applied, server.appliedSeq] = [0, seq];
  clearPaged(server.log);
}
