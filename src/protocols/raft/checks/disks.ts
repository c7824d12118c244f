/** Invariants about disks: a server keeps the state it has acknowledged, and logs never contradict each other. */
import { ENGINE_SHARED_IDS } from '#protocols/kit/engine.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { nameOf, type NodeId, type Saved } from '#protocols/kit/protocol.ts';
import { allOf, both, checksOn, NO_EVENT, violationOf } from '#protocols/kit/proofs/violation.ts';
import { checkSnapshot } from '#protocols/log-service/client/checks.ts';
import type { LogCommand } from '#protocols/log-service/command.ts';
import { getBounded, setBounded } from '#util/bounded.ts';
import { deletePaged, getPaged, setPaged } from '#util/paged.ts';
import { resetServer } from '../../log-family/checks/facts.ts';
import { legacy } from '../machine/legacy.ts';
import type { Appended, Entry } from '../machine/messages.ts';
import { commits } from './commits.ts';
import { voteText } from './elections.ts';
import {
  nameEntry,
  NOTHING_ACKNOWLEDGED,
  serverOf,
  type EntryFact,
  type RaftFacts,
  type RaftServerFacts,
} from './facts.ts';
import { readStored } from './stored.ts';

/** Records a scenario's initial disk. Its records count as saved, and its term as announced. */
export function onGiven(facts: RaftFacts, seq: number, node: NodeId, records: readonly Saved[]): Violation | null {
  const violation = allOf(...records.map((record) => onSave(facts, seq, node, [record])));
  const server = serverOf(facts, node);
  [server.announced, server.announcedSeq] = [server.term, seq];
  for (const record of records) {
    const { fact } = readStored(record);
    if (fact?.type === 'entry') setBounded(facts.leaders, fact.entry.term, { node: fact.entry.leader, seq });
  }
  return violation;
}

/** Checks that a restarted server still has the state it announced, unless it has a new disk. */
export function onStart(facts: RaftFacts, seq: number, node: NodeId, stored: readonly Saved[]): Violation | null {
  const server = serverOf(facts, node);
  const { diskId, announced, announcedSeq, acknowledged } = server;
  server.incarnation++;
  server.diskId = server.incarnation;
  [server.term, server.vote, server.termSeq] = [0, '', seq];
  resetServer(server, seq);
  for (const record of stored) {
    const { fact, text } = readStored(record);
    if (fact?.type === 'born') server.diskId = fact.diskId;
    else if (fact?.type === 'term') [server.term, server.vote] = [fact.term, voteText(fact.vote)];
    else if (fact?.type === 'snapshot') server.compacted = fact.snapshot.upTo;
    else if (fact?.type === 'entry') setPaged(server.log, fact.index, { term: fact.entry.term, text, seq });
  }
  while (getPaged(server.log, Math.max(server.compacted, server.last) + 1) !== undefined)
    server.last = Math.max(server.compacted, server.last) + 1;
  server.last = Math.max(server.compacted, server.last);
  if (server.diskId !== diskId) {
    [server.announced, server.announcedSeq, server.acknowledged] = [0, NO_EVENT, NOTHING_ACKNOWLEDGED];
    return null;
  }
  const name = nameOf(node);
  const lost = lostEntry(name, server, acknowledged, seq);
  if (server.term >= announced) return lost;
  const text = `${name} had announced term ${announced}, but restarted in term ${server.term}`;
  return both(violationOf('TermNeverFalls', 0, text, [announcedSeq, seq]), lost);
}

/** EntriesDurable: the last acknowledged entry survives a restart, unless a later leader has replaced it. */
function lostEntry(
  name: string,
  { log, compacted }: RaftServerFacts,
  { upTo, entry, seq: announced }: RaftServerFacts['acknowledged'],
  seq: number,
): Violation | null {
  if (upTo <= compacted || (getPaged(log, upTo)?.term ?? 0) >= entry) return null;
  return violationOf('EntriesDurable', upTo, `${name} had acknowledged entry ${upTo}, but restarted without it`, [
    announced,
    seq,
  ]);
}

export function onSave(facts: RaftFacts, seq: number, node: NodeId, records: readonly Saved[]): Violation | null {
  const server = serverOf(facts, node);
  let affectsVotes = server.last > 0;
  let violation: Violation | null = null;
  const fresh: number[] = [];
  const gone: number[] = [];
  for (const record of records) {
    const { fact, index, text } = readStored(record);
    if (fact === null) {
      if (index > 0) gone.push(index);
    } else if (fact.type === 'term') {
      violation = both(violation, checkTerm(server, node, fact.term, voteText(fact.vote), seq));
      [server.term, server.vote, server.termSeq] = [fact.term, voteText(fact.vote), seq];
    } else if (fact.type === 'born') {
      server.diskId = fact.diskId;
      // A crash before the first step hides a start from the checker, so trust the incarnation on the disk.
      if (!legacy(facts)?.ignoresNewDisks) server.incarnation = Math.max(server.incarnation, fact.diskId);
      affectsVotes ||= !legacy(facts)?.ignoresNewDisks;
    } else if (fact.type === 'snapshot') {
      const { upTo, term } = fact.snapshot;
      releaseOnConflict(facts, server, upTo, term);
      server.compacted = Math.max(server.compacted, upTo);
      if (checksOn(facts, violation)) violation = both(violation, checkSnapshot(facts, seq, node, fact.snapshot));
    } else {
      const { entry } = fact;
      const own = { term: entry.term, text, seq };
      violation = both(violation, checkOverwrite(server, node, index, own));
      releaseOnConflict(facts, server, index, entry.term);
      setPaged(server.log, index, own);
      server.last = Math.max(server.last, index);
      fresh.push(index);
      violation = both(violation, checkChange(facts, server, node, index, entry, seq));
      if (checksOn(facts, violation))
        violation = both(violation, checkMatching(facts, server, node, index, own, entry.command));
    }
  }
  for (const index of gone) {
    if (index > server.compacted) violation = both(violation, checkDeleted(server, node, index, fresh, seq));
    deletePaged(server.log, index);
    // A later leader has truncated the log here, which releases the server from its acknowledgement.
    if (index > server.compacted && index <= server.acknowledged.upTo)
      server.acknowledged = { ...server.acknowledged, upTo: index - 1, entry: 0 };
  }
  if (gone.length > 0)
    while (server.last > server.compacted && getPaged(server.log, server.last) === undefined) server.last--;
  server.last = Math.max(server.last, server.compacted);
  return both(violation, affectsVotes || fresh.length > 0 ? commits.commitVotes(facts, seq, node, records) : null);
}

/**
 * An entry or a snapshot with another term at `index` replaces the log from there on (figure 2, step 3; figure 13,
 * step 7), so the server need not keep the entries that it acknowledged there.
 */
function releaseOnConflict(facts: RaftFacts, server: RaftServerFacts, index: number, term: number): void {
  const { log, acknowledged } = server;
  if (index > acknowledged.upTo || legacy(facts)?.expectsReplacedEntries) return;
  const before = getPaged(log, index);
  if (before !== undefined && before.term !== term)
    server.acknowledged = { ...acknowledged, upTo: index - 1, entry: getPaged(log, index - 1)?.term ?? 0 };
}

function checkTerm(
  { term: before, vote: voted, termSeq }: RaftServerFacts,
  node: NodeId,
  term: number,
  vote: string,
  seq: number,
): Violation | null {
  if (term < before)
    return violationOf('TermNeverFalls', 0, `${nameOf(node)} went back from term ${before} to term ${term}`, [
      termSeq,
      seq,
    ]);
  if (term > before || voted === '' || voted === vote) return null;
  const text = `${nameOf(node)} had voted for ${voted} in term ${term}, and changed that to ${vote === '' ? 'no vote' : vote}`;
  return violationOf('OneVotePerTerm', 0, text, [termSeq, seq]);
}

/** LeaderAppendOnly: a leader must not overwrite its own entries. */
function checkOverwrite(
  { log, leads }: RaftServerFacts,
  node: NodeId,
  index: number,
  entry: EntryFact,
): Violation | null {
  const before = leads === 0 ? undefined : getPaged(log, index);
  if (before === undefined || (before.term === entry.term && before.text === entry.text)) return null;
  const text = `${nameOf(node)} leads in term ${leads}, and overwrote entry ${index}, ${nameEntry(before)}, with ${nameEntry(entry)}`;
  return violationOf('LeaderAppendOnly', index, text, [before.seq, entry.seq]);
}

/** LeaderAppendOnly and EntriesDurable: a server may delete only entries from a later leader's overwrite onwards. */
function checkDeleted(
  { log, leads, acknowledged }: RaftServerFacts,
  node: NodeId,
  index: number,
  fresh: readonly number[],
  seq: number,
): Violation | null {
  const before = getPaged(log, index);
  if (before === undefined || (leads === 0 && (index > acknowledged.upTo || fresh.some((one) => one <= index))))
    return null;
  const what = `${nameOf(node)} deleted entry ${index}, ${nameEntry(before)}`;
  if (leads > 0)
    return violationOf('LeaderAppendOnly', index, `${what}, while it leads in term ${leads}`, [before.seq, seq]);
  return violationOf('EntriesDurable', index, `${what}, which it had acknowledged, and put nothing in its place`, [
    before.seq,
    acknowledged.seq,
    seq,
  ]);
}

/**
 * ChangeAfterOwnEntry: a leader must commit an entry of its term before it changes the membership, or its change could
 * compete with an earlier leader's. (Erratum to section 4.1 of the thesis.)
 */
function checkChange(
  { reference, committedTerms }: RaftFacts,
  { leads }: RaftServerFacts,
  node: NodeId,
  index: number,
  { term, command }: Entry,
  seq: number,
): Violation | null {
  if (term !== leads || command.type !== 'members' || getBounded(committedTerms, term) === true) return null;
  const text = `${nameOf(node)} changed the members at index ${index}, but no entry of its term ${term} is committed`;
  return violationOf('ChangeAfterOwnEntry', index, text, [reference.appliedSeq, seq]);
}

/** LogMatching: entries with the same index and term have the same command and the same predecessor. */
function checkMatching(
  facts: RaftFacts,
  { log }: RaftServerFacts,
  node: NodeId,
  index: number,
  entry: EntryFact,
  command: LogCommand,
): Violation | null {
  const prevTerm = index === 1 ? 0 : (getPaged(log, index - 1)?.term ?? null);
  const known = getPaged(facts.entries, index) ?? [];
  const same = known.find(({ term }) => term === entry.term);
  // A rival with the same term may be the one that is committed, and then its command must be known.
  const isRival =
    facts.engine >= ENGINE_SHARED_IDS && !known.some(({ term, text }) => term === entry.term && text === entry.text);
  if (same === undefined || isRival) {
    const { term, text, seq } = entry;
    setPaged(facts.entries, index, [...known, { term, text, seq, node, command, prevTerm }]);
  } else if (same.prevTerm === null && prevTerm !== null)
    setPaged(facts.entries, index, [...known.filter((one) => one !== same), { ...same, prevTerm }]);
  if (same === undefined) return null;
  const follows = prevTerm === null || same.prevTerm === null || same.prevTerm === prevTerm;
  if (same.text === entry.text && follows) return null;
  const [own, other] = [nameOf(node), nameOf(same.node)];
  if (same.text !== entry.text) {
    const text = `entry ${index} of term ${entry.term} is ${JSON.stringify(same.text)} in the log of ${other}, and ${JSON.stringify(entry.text)} in that of ${own}`;
    return violationOf('LogMatching', index, text, [same.seq, entry.seq]);
  }
  const text = `${own} and ${other} have the same entry ${index} of term ${entry.term}, but before it one of term ${prevTerm} and one of term ${same.prevTerm}`;
  return violationOf('LogMatching', index, text, [same.seq, entry.seq]);
}

/** EntriesDurable: a follower must save entries before it acknowledges them. */
export function onAppended(facts: RaftFacts, seq: number, node: NodeId, { term, upTo }: Appended): Violation | null {
  const server = serverOf(facts, node);
  const { log, compacted, last } = server;
  const entry = getPaged(log, upTo);
  if (upTo > server.acknowledged.upTo || term > server.acknowledged.term)
    server.acknowledged = { term, upTo, entry: entry?.term ?? 0, seq };
  if (upTo <= compacted || entry !== undefined) return null;
  return violationOf(
    'EntriesDurable',
    upTo,
    `${nameOf(node)} acknowledged entry ${upTo}, but had saved only those up to ${last}`,
    [seq],
  );
}
