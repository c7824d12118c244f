/** The server state that Raft and ZAB have in common: identity, log and state machine. */
import type { ServerByHand } from '#protocols/log-service/hand/machine.ts';
import type { NodeId } from '#protocols/kit/actors.ts';
import type { Effect, NodeSetup } from '#protocols/kit/protocol.ts';
import type { LogCommand } from '#protocols/log-service/command.ts';
import { createDatabase, forkDatabase, type Database } from '#protocols/log-service/database/tables.ts';
import { createPaged, forkPaged, type Paged } from '#util/paged.ts';
import { createRandom, type Random } from '#util/random.ts';

/** The effects of a step, for code that works with either protocol's messages. */
export type Effects = Effect<unknown>[];

export interface LogEntry {
  readonly command: LogCommand;
}

export interface LogState<Entry extends LogEntry = LogEntry> extends ServerByHand {
  /** The run's engine version. Older runs follow the rules in the protocol's legacy.ts. */
  readonly engine: number;
  readonly node: NodeId;
  /** The cluster's initial members. */
  readonly founders: readonly NodeId[];
  /** The servers that replicate the log but never vote. */
  readonly nonVoting: readonly NodeId[];
  /** The servers that existed when this server started. */
  readonly peers: readonly NodeId[];
  /** How many times this server has been started, from 1. */
  readonly incarnation: number;
  readonly random: Random;
  /** Whether a committed configuration has ever included this server with its current disk. Durable. */
  wasMember: boolean;
  /** The current leader, which may be this server; `null` if unknown. */
  leader: NodeId | null;

  /** The log entries by index, from `compacted + 1` to `last`. */
  readonly log: Paged<Entry>;
  /** Entries up to this index have been deleted from the log; the snapshot covers them. */
  compacted: number;
  /** Index of the last log entry. */
  last: number;
  /** Index of the last entry written to disk. Invariant: `saved <= last`. */
  saved: number;
  /** Index of the last synced entry, while later saves wait for a shared sync (syncing.ts). @default `saved` */
  durable?: number | undefined;
  /** The commit index. Entries are applied as soon as they commit, so this is also the applied index. */
  commit: number;
  /** The entries most recently truncated from the log, kept for display only. */
  truncated: readonly { readonly index: number; readonly entry: Entry }[];

  database: Database;
  /** The operations whose clients await a reply, by `sessionKey`, with the term or epoch of their log entry. */
  readonly pending: Map<number, { readonly sequence: number; readonly appendedIn: number }>;
  /** IDs of the operator's membership requests that the leader has not answered yet. */
  readonly changes: number[];
}

export function initLogState<Entry extends LogEntry>(setup: NodeSetup<unknown>): LogState<Entry> {
  const { engine, node, nodes: founders, peers, incarnation, seed } = setup;
  return {
    engine,
    node,
    nonVoting: setup.nonVoting ?? [],
    founders,
    peers,
    incarnation,
    random: createRandom(seed),
    wasMember: false,
    leader: null,
    log: createPaged(),
    compacted: 0,
    last: 0,
    saved: 0,
    commit: 0,
    truncated: [],
    database: createDatabase(),
    pending: new Map(),
    changes: [],
  };
}

/** Copies a server's state. The common fields become independent; the caller must copy the protocol's own. */
export function forkLogState<State extends LogState>(state: State): { -readonly [Key in keyof State]: State[Key] } {
  return {
    ...state,
    random: [...state.random],
    log: forkPaged(state.log),
    database: forkDatabase(state.database),
    pending: new Map(state.pending),
    changes: [...state.changes],
  };
}

export function send<Message>(to: NodeId, message: NoInfer<Message>, out: Effect<Message>[]): void {
  out.push({ type: 'send', to, message });
}
