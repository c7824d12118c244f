import type { ObservedOutput } from '#protocols/kit/proofs/model.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { textOf } from '#protocols/log-service/command.ts';
import type { RaftMessage } from '../machine/messages.ts';
import { readRecord } from '../machine/records.ts';
import { indexOf } from '../../log-family/machine/records.ts';

export interface SentEntry {
  readonly index: number;
  readonly term: number;
  readonly value: string;
  readonly prevTerm: number;
}

export interface RaftEvidence {
  readonly node: NodeId;
  readonly term: number;
  readonly votes: readonly { readonly term: number; readonly to: NodeId }[];
  /** The entries sent as the leader of each term, ascending by term and index. */
  readonly reigns: readonly { readonly term: number; readonly entries: readonly SentEntry[] }[];
  /** The highest index acknowledged to each term's leader. */
  readonly acknowledged: readonly { readonly term: number; readonly upTo: number }[];
  /** The entries that the server reported as committed, under the leader of `term`. */
  readonly committed: readonly {
    readonly index: number;
    readonly value: string;
    readonly term: number;
    readonly quorum: readonly NodeId[];
  }[];
  readonly differed: boolean;
}

export function raftEvidenceOf(node: NodeId, said: readonly ObservedOutput[]): RaftEvidence {
  const votes = new Map<string, { readonly term: number; readonly to: NodeId }>();
  const reigns = new Map<number, Map<number, SentEntry>>();
  const acknowledged = new Map<number, number>();
  const committed = new Map<string, RaftEvidence['committed'][number]>();
  let [term, differed] = [0, false];
  for (const saying of said) {
    if (saying.type === 'chosen') {
      const { slot: index, value, rank, quorum } = saying;
      committed.set(`${index} ${value} ${rank.round} ${quorum.join()}`, { index, value, term: rank.round, quorum });
    }
    if (saying.type !== 'message') continue;
    const message = saying.message as RaftMessage;
    if ('term' in message && message.type !== 'pre-vote' && message.type !== 'pre-voted')
      term = Math.max(term, message.term);
    if (message.type === 'vote') votes.set(`${message.term} ${saying.to}`, { term: message.term, to: saying.to });
    else if (message.type === 'appended')
      acknowledged.set(message.term, Math.max(acknowledged.get(message.term) ?? 0, message.upTo));
    else if (message.type === 'mismatch') differed = true;
    else if (message.type === 'append-entries') {
      const entries = reigns.get(message.term) ?? new Map<number, SentEntry>();
      reigns.set(message.term, entries);
      let prevTerm = message.prevTerm;
      message.entries.forEach((entry, at) => {
        const index = message.prevIndex + 1 + at;
        entries.set(index, { index, term: entry.term, value: textOf(entry.command), prevTerm });
        prevTerm = entry.term;
      });
    }
  }
  const byTerm = (a: { readonly term: number }, b: { readonly term: number }): number => a.term - b.term;
  return {
    node,
    term,
    votes: [...votes.values()].sort((a, b) => a.term - b.term || a.to - b.to),
    reigns: [...reigns]
      .map(([own, entries]) => ({ term: own, entries: [...entries.values()].sort((a, b) => a.index - b.index) }))
      .sort(byTerm),
    acknowledged: [...acknowledged].map(([own, upTo]) => ({ term: own, upTo })).sort(byTerm),
    committed: [...committed.values()].sort(
      (a, b) => a.index - b.index || a.term - b.term || (a.value < b.value ? -1 : 1),
    ),
    differed,
  };
}

export interface RaftDiskFacts {
  term: number;
  vote: NodeId;
  /** The entries' terms, by index. The snapshot covers the entries up to `compacted`. */
  readonly log: Map<number, number>;
  compacted: number;
}

export function emptyDisk(): RaftDiskFacts {
  return { term: 0, vote: 0, log: new Map(), compacted: 0 };
}

export function readInto(disk: RaftDiskFacts, records: readonly Saved[]): void {
  for (const record of records) {
    const fact = readRecord(record);
    if (fact === null) disk.log.delete(indexOf(record));
    else if (fact.type === 'term') [disk.term, disk.vote] = [fact.term, fact.vote?.node ?? 0];
    else if (fact.type === 'entry') disk.log.set(fact.index, fact.entry.term);
    else if (fact.type === 'snapshot') disk.compacted = fact.snapshot.upTo;
  }
}
