import type { NodeId } from '#protocols/kit/protocol.ts';
import { NO_EVENT } from '#protocols/kit/proofs/violation.ts';
import { textOfMember, type Member } from '#protocols/log-service/command.ts';
import { createBounded, forkBounded, getBounded, setBounded, type Bounded } from '#util/bounded.ts';
import { createArchive, createPaged, forkPaged, getPaged, type Paged } from '#util/paged.ts';
import { forkServers } from '../../log-family/checks/facts.ts';
import type { Config } from '../machine/messages.ts';
import type { LogEnd } from '../spec/rules.ts';

/** Number of terms that an engine which `forgets` remembers. It does not check steps in older terms. */
const TERMS_MAX = 64;

/** The candidacies, votes and entries of one term. Copied on write: only the `owner` may change it in place. */
interface TermState {
  readonly owner: object;
  /** The end of each candidate's log when it requested votes, by candidate name. */
  readonly candidates: Map<string, LogEnd & { readonly seq: number }>;
  /** The candidate that each server voted for, by voter name. */
  readonly votes: Map<string, { readonly candidate: string; readonly seq: number }>;
  /** The term of each entry that this term's leader has sent or saved, by index. */
  readonly sent: Paged<number>;
}

export interface RaftConformanceServer {
  /** The member's name: `n2`, or `n2@2` after it has lost a disk. */
  name: string;
  diskId: number;
  term: number;
  vote: string;
  /** The term of each saved entry, by index. The snapshot covers the entries up to `compacted`. */
  log: Paged<number>;
  compacted: number;
  compactedTerm: number;
  last: number;
  configs: readonly Config[];
  seq: number;
  /** The term in which the server leads; 0 if it is not a leader. */
  leads: number;
}

export interface RaftConformance {
  readonly engine: number;
  readonly terms: Bounded<TermState>;
  /** The terms up to this one are forgotten. */
  forgotten: number;
  /** The terms found on a scenario's initial disks. Each counts as having had a candidate before the run. */
  givenTerms: readonly number[];
  readonly servers: Map<NodeId, RaftConformanceServer>;
  readonly founders: readonly NodeId[];
}

export function createConformance(
  founders: readonly NodeId[],
  _config: unknown,
  engine: number,
  forgets = false,
): RaftConformance {
  const terms = createBounded<TermState>(forgets ? TERMS_MAX : Infinity);
  return { engine, terms, forgotten: 0, givenTerms: [], servers: new Map(), founders };
}

export function forkConformance(all: RaftConformance): RaftConformance {
  return { ...all, terms: forkBounded(all.terms), servers: forkServers(all.servers) };
}

/** Returns a term's state for writing, or `null` if the term has been forgotten. */
export function termAt(all: RaftConformance, term: number): TermState | null {
  const { owner } = all.terms.records;
  const known = getBounded(all.terms, term);
  if (known?.owner === owner) return known;
  if (known === undefined && term <= all.forgotten) return null;
  const own: TermState =
    known === undefined
      ? { owner, candidates: new Map(), votes: new Map(), sent: createArchive() }
      : { owner, candidates: new Map(known.candidates), votes: new Map(known.votes), sent: forkPaged(known.sent) };
  all.forgotten = Math.max(all.forgotten, setBounded(all.terms, term, own));
  return own;
}

export function serverOf(all: RaftConformance, node: NodeId): RaftConformanceServer {
  let server = all.servers.get(node);
  if (server === undefined) {
    server = emptyServer(all, node, 1);
    all.servers.set(node, server);
  }
  return server;
}

export function emptyServer({ founders }: RaftConformance, node: NodeId, diskId: number): RaftConformanceServer {
  const members = founders.map((founder): Member => ({ node: founder, diskId: 1 }));
  return {
    name: textOfMember({ node, diskId }),
    diskId,
    term: 0,
    vote: '',
    log: createPaged(),
    compacted: 0,
    compactedTerm: 0,
    last: 0,
    configs: [{ index: 0, members, old: null }],
    seq: NO_EVENT,
    leads: 0,
  };
}

/** Returns the term of a server's entry, or `null` if the entry is missing or compacted. */
export function entryTerm({ log, compacted, compactedTerm }: RaftConformanceServer, index: number): number | null {
  return index === compacted ? compactedTerm : (getPaged(log, index) ?? null);
}

export function endOf(server: RaftConformanceServer): LogEnd {
  return { index: server.last, term: entryTerm(server, server.last) ?? 0 };
}

export function endText({ index, term }: LogEnd): string {
  return index === 0 ? 'nothing' : `entry ${index} of term ${term}`;
}
