/** Packs a state of the Raft specification. Terms count from 1, servers and entries from 0. */
import { BitLayout, read, times, write, type BitField } from '#protocols/kit/spec/layout.ts';
import { ScopeError, type Quorums, type PackedState } from '#protocols/kit/spec/specification.ts';
import type { LogFields } from '../../log-family/spec/logs.ts';

export interface RaftScope {
  readonly servers: number;
  readonly values: number;
  readonly terms: number;
  readonly entries: number;
  readonly quorums: Quorums;
}

export interface RaftLayout {
  readonly words: number;
  /** The current term of each server. */
  readonly term: readonly BitField[];
  readonly log: readonly LogFields[];
  /** By term and server: the candidate voted for, counted from 1. */
  readonly vote: readonly (readonly BitField[])[];
  /** By term and server: the end of the candidate's log, as 1 + term × (entries + 1) + index; 0 for no candidate. */
  readonly candidate: readonly (readonly BitField[])[];
  /** By term: the leader, counted from 1. `sent` is that leader's log, which represents all its messages. */
  readonly leader: readonly BitField[];
  readonly sent: readonly LogFields[];
  /** By term and server: the last index acknowledged to the leader. */
  readonly acknowledged: readonly (readonly BitField[])[];
  /** Set once a second leader has been elected in some term. */
  readonly twice: BitField;
}

const SERVERS_MAX = 7;
const ENTRIES_MAX = 6;
const TERMS_MAX = 7;

/** @throws ScopeError if the scope is invalid or too large */
export function raftLayout({ servers, values, terms, entries }: RaftScope): RaftLayout {
  if (servers < 1 || servers > SERVERS_MAX) throw new ScopeError(`there can be 1 to ${SERVERS_MAX} servers`);
  if (terms < 1 || terms > TERMS_MAX) throw new ScopeError(`there can be 1 to ${TERMS_MAX} terms`);
  if (entries < 1 || entries > ENTRIES_MAX) throw new ScopeError(`a log can have 1 to ${ENTRIES_MAX} entries`);
  if (values < 1) throw new ScopeError('there must be a value');
  const layout = new BitLayout();
  const logOf = (): LogFields => times(entries, () => layout.upTo(terms * values));
  const byTerm = (most: number): readonly (readonly BitField[])[] =>
    times(terms, () => times(servers, () => layout.upTo(most)));
  const sent = times(terms, logOf);
  const log = times(servers, logOf);
  const candidate = byTerm((terms + 1) * (entries + 1));
  const acknowledged = byTerm(entries);
  const vote = byTerm(servers);
  const term = times(servers, () => layout.upTo(terms));
  const leader = times(terms, () => layout.upTo(servers));
  const twice = layout.bits(1);
  return { words: layout.words, term, log, vote, candidate, leader, sent, acknowledged, twice };
}

export function copyLog(from: PackedState, log: LogFields, to: PackedState, into: LogFields): void {
  for (let index = 0; index < log.length; index++) write(to, into[index]!, read(from, log[index]!));
}
