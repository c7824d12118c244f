/** What the checks remember of all servers' reports. Each `seq` is the event of the step that made the report. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { createArchive, forkPaged, type Paged } from '#util/paged.ts';
import type { ReportCheck } from './unchecked.ts';

export const reportedProtocols = ['raft', 'paxos'] as const;

interface Witness {
  readonly node: NodeId;
  readonly seq: number;
}

interface CommittedEntry extends Witness {
  readonly value: string;
  /** The entry's own term; 0 if unknown. */
  readonly term: number;
  /** The entry was committed in this term or an earlier one. */
  readonly byTerm: number;
}

interface SeenEntry extends Witness {
  readonly term: number;
  readonly value: string;
  /** The term of the entry before it; 0 if unknown. */
  readonly previousTerm: number;
}

interface TermSince {
  readonly term: number;
  readonly seq: number;
}

/** A server's latest term, the incarnation that reported it, and the latest term in which it sent a message. */
interface ServerTerms {
  readonly incarnation: number;
  readonly reported: TermSince;
  readonly actedOn: TermSince | undefined;
}

/** A summary of a server's reports. Whatever was not reported is empty or 0. */
export interface ReportedState {
  readonly role: string;
  readonly term: number;
  readonly hasTerm: boolean;
  readonly commit: number;
  /** The last index of the snapshot and of the log, and the term of the log's last entry. */
  readonly snapshot: number;
  readonly last: number;
  readonly lastTerm: number;
}

/** How far a run got. `snapshots` counts those that running servers took or installed. */
export interface Coverage {
  readonly longestLog: number;
  readonly snapshots: number;
  readonly leaderChanges: number;
}

export const NO_COVERAGE: Coverage = { longestLog: 0, snapshots: 0, leaderChanges: 0 };

export interface ReportFacts {
  /** The running servers that have reported. */
  readonly servers: Map<NodeId, ReportedState>;
  coverage: Coverage;
  lastElected: NodeId | null;
  protocol: (typeof reportedProtocols)[number] | null;
  /** Whether any log has shown an uncommitted entry. Until then, the logs may hold applied entries only. */
  hasWholeLogs: boolean;
  highestTerm: number;
  highestCommit: number;
  /** The checks that have had something to check. */
  checked: readonly ReportCheck[];
  /** By term. */
  readonly leaders: Paged<Witness>;
  /** By index. */
  readonly committed: Paged<CommittedEntry>;
  readonly entries: Paged<readonly SeenEntry[]>;
  /** The highest committed index that each server must still hold, and its incarnation when it last reported that. */
  readonly held: Map<NodeId, { readonly index: number; readonly seq: number; readonly incarnation: number }>;
  readonly terms: Map<NodeId, ServerTerms>;
  /** Servers whose disk has lied, so that a restart may lose entries or a term. */
  readonly damaged: Set<NodeId>;
}

export function createFacts(): ReportFacts {
  return {
    servers: new Map(),
    coverage: NO_COVERAGE,
    lastElected: null,
    protocol: null,
    hasWholeLogs: false,
    highestTerm: 0,
    highestCommit: 0,
    checked: [],
    leaders: createArchive(),
    committed: createArchive(),
    entries: createArchive(),
    held: new Map(),
    terms: new Map(),
    damaged: new Set(),
  };
}

export function forkFacts(facts: ReportFacts): ReportFacts {
  return {
    ...facts,
    servers: new Map(facts.servers),
    leaders: forkPaged(facts.leaders),
    committed: forkPaged(facts.committed),
    entries: forkPaged(facts.entries),
    held: new Map(facts.held),
    terms: new Map(facts.terms),
    damaged: new Set(facts.damaged),
  };
}

export function recordState(facts: ReportFacts, node: NodeId, state: ReportedState): void {
  const { servers, coverage, lastElected } = facts;
  const before = servers.get(node);
  if (state.role === 'leader' && before?.role !== 'leader') facts.lastElected = node;
  facts.coverage = {
    longestLog: Math.max(coverage.longestLog, state.last),
    snapshots: coverage.snapshots + Number(before !== undefined && state.snapshot > before.snapshot),
    leaderChanges: coverage.leaderChanges + Number(lastElected !== null && lastElected !== facts.lastElected),
  };
  servers.set(node, state);
}
