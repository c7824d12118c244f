import { keyWithActor, type NodeId } from '#protocols/kit/protocol.ts';
import { NO_EVENT } from '#protocols/kit/proofs/violation.ts';
import { createBounded, forkBounded, type Bounded } from '#util/bounded.ts';
import {
  forkLogFacts,
  createLogFacts,
  createServerFacts,
  type FirstSeen,
  type LogFacts,
  type LogServerFacts,
  type SavedEntry,
} from '../../log-family/checks/facts.ts';

/** Number of terms and votes that an engine which `forgets` remembers. */
const TERMS_MAX = 5_000;

export type EntryId = { readonly term: number };
export type EntryFact = SavedEntry<EntryId>;

export interface RaftServerFacts extends LogServerFacts<EntryId> {
  incarnation: number;
  /** ID of the server's disk: the incarnation in which the disk was first used. */
  diskId: number;
  /** The saved term and vote, and the event that saved them. */
  term: number;
  vote: string;
  termSeq: number;
  /** The server's latest acknowledgement: to the leader of `term`, up to index `upTo`, whose term is `entry`. */
  acknowledged: { readonly term: number; readonly upTo: number; readonly entry: number; readonly seq: number };
}

export interface RaftKnownEntry extends FirstSeen<EntryId> {
  /** The term of the preceding entry; `null` if unknown. */
  readonly prevTerm: number | null;
}

export interface RaftFacts extends LogFacts<EntryId, RaftServerFacts, RaftKnownEntry> {
  readonly committedTerms: Bounded<true>;
  readonly leaders: Bounded<{ readonly node: NodeId; readonly seq: number }>;
  /** The candidate to which each vote was sent, by `voterKey`. */
  readonly votesSent: Bounded<{ readonly candidate: string; readonly seq: number }>;
}

export function createFacts(nodes: readonly NodeId[], _config: unknown, engine: number, forgets = false): RaftFacts {
  const max = forgets ? TERMS_MAX : Infinity;
  return {
    // A field comes before the spread, so that all runs share a hidden class (util/extended.ts).
    committedTerms: createBounded(max),
    ...createLogFacts(nodes, engine, forgets),
    leaders: createBounded(max),
    votesSent: createBounded(max),
  };
}

export function forkFacts(facts: RaftFacts): RaftFacts {
  return {
    ...forkLogFacts(facts),
    committedTerms: forkBounded(facts.committedTerms),
    leaders: forkBounded(facts.leaders),
    votesSent: forkBounded(facts.votesSent),
  };
}

/** Maximum number of disk IDs per server that `voterKey` distinguishes. */
const DISK_IDS = 1_024;

/** Packs a term, a server and its disk ID into one map key. */
export function voterKey(term: number, node: NodeId, diskId: number): number {
  return keyWithActor(term * DISK_IDS + (diskId % DISK_IDS), node);
}

export function serverOf(facts: RaftFacts, node: NodeId): RaftServerFacts {
  const known = facts.servers.get(node);
  if (known !== undefined) return known;
  const fresh: RaftServerFacts = {
    incarnation: 0,
    ...createServerFacts(),
    diskId: 1,
    term: 0,
    vote: '',
    termSeq: NO_EVENT,
    acknowledged: NOTHING_ACKNOWLEDGED,
  };
  facts.servers.set(node, fresh);
  return fresh;
}

export const NOTHING_ACKNOWLEDGED: RaftServerFacts['acknowledged'] = { term: 0, upTo: 0, entry: 0, seq: NO_EVENT };

export function nameEntry({ term, text }: { readonly term: number; readonly text: string }): string {
  return `${JSON.stringify(text)} of term ${term}`;
}
