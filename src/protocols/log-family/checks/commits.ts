import { nameOf, type NodeId } from '#protocols/kit/actors.ts';
import { ENGINE_ALL_VIOLATIONS } from '#protocols/kit/engine.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { countLogVotes } from '#protocols/kit/votes/log-votes.ts';
import type { Saved, VoteReader } from '#protocols/kit/protocol.ts';
import { both, NO_EVENT, violationOf } from '#protocols/kit/proofs/violation.ts';
import { wasRequested } from '#protocols/log-service/client/checks.ts';
import type { LogCommand } from '#protocols/log-service/command.ts';
import { applyOperation } from '#protocols/log-service/database/database.ts';
import { deletePaged, getPaged, setPaged } from '#util/paged.ts';
import type { Committed, LogFacts, LogServerFacts, SavedEntry } from './facts.ts';
import type { EffectOf } from './observer.ts';

/** Number of committed entries that an engine which `forgets` remembers. */
const ENTRIES_KEPT = 2_000;

/** How one protocol names the checks and identifies entries. Violation texts are part of a run's digest. */
interface CommitRules<Id, Facts> {
  readonly checks: Record<'validity' | 'uniqueCommit' | 'agreement' | 'quorum' | 'order' | 'completeness', string>;
  readonly words: Record<'entry' | 'entries' | 'term' | 'applied' | 'noQuorum', string>;
  readonly reader: VoteReader<unknown>;
  /** The first engine version that compares entries which were applied before they were committed. */
  readonly comparesEarlySince: number;
  serverOf(facts: Facts, node: NodeId): LogServerFacts<Id>;
  nameEntry(entry: Committed<Id>): string;
  /** Ends the sentence about a committed entry that a leader lacks, such as `is committed`. */
  committedText(entry: Committed<Id>): string;
  sameId(a: Id, b: Id): boolean;
  /** Identifies the entry that a save by `node` has committed. `round` is the term or epoch that created the entry. */
  identify(facts: Facts, index: number, round: number, text: string, node: NodeId): Id;
  /** Whether a saved entry carries the command of a committed entry. */
  carries(saved: SavedEntry<Id>, entry: Committed<Id>): boolean;
  onCommitted?(facts: Facts, entry: Id): void;
}

export function commitChecks<Id, Facts extends LogFacts<Id>>(rules: CommitRules<Id, Facts>) {
  const { checks, words, reader, serverOf, nameEntry } = rules;

  /** Records the entries that a save commits. Each must be unique at its index, and requested by a client. */
  function commitVotes(facts: Facts, seq: number, node: NodeId, records: readonly Saved[]): Violation | null {
    let violation: Violation | null = null;
    const decided = countLogVotes(facts.votes, reader, { type: 'majority' }, node, records);
    for (const { slot: index, rank, entry: created = rank, value: text, quorum } of decided) {
      const seqs = [...quorum.map((voter) => getPaged(serverOf(facts, voter).log, index)?.seq ?? NO_EVENT), seq];
      const entry = { text, by: rank.round, seqs, ...rules.identify(facts, index, created.round, text, node) };
      const before = getPaged(facts.committed, index);
      if (before !== undefined && before.text !== text) violation = both(violation, twoCommitted(index, before, entry));
      if (before !== undefined || index <= facts.reference.applied) continue;
      setPaged(facts.committed, index, entry);
      rules.onCommitted?.(facts, entry);
      const early = facts.engine < ENGINE_ALL_VIOLATIONS ? undefined : getPaged(facts.early, index);
      if (early !== undefined && early.text !== text) {
        const why = `${nameEntry(entry)} is committed at index ${index}, where ${appliedText(early)}`;
        violation = both(violation, violationOf(checks.agreement, index, why, [early.seq, ...seqs]));
      }
      const command = commandOf(facts, index, entry);
      if (command?.type === 'operation' && !wasRequested(facts, command)) {
        const why = `${words.entry} ${index}, ${nameEntry(entry)}, is committed, but no client asked for that`;
        violation = both(violation, violationOf(checks.validity, index, why, seqs));
      }
      advanceReference(facts, seq);
      for (const [other, { leads }] of facts.servers)
        if (leads > entry.by) violation = both(violation, checkLeader(facts, seq, other, index));
    }
    return violation;
  }

  function twoCommitted(index: number, one: Committed<Id>, other: Committed<Id>): Violation | null {
    const names = [one, other].map((entry) => `${nameEntry(entry)} in ${words.term} ${entry.by}`).join(', and ');
    const text = `two ${words.entries} are committed at index ${index}: ${names}`;
    const violation = violationOf(checks.uniqueCommit, index, text, [...one.seqs, ...other.seqs]);
    return both(violation, { ...violation, check: checks.agreement });
  }

  function appliedText({ node, text }: { readonly node: NodeId; readonly text: string }): string {
    return `${nameOf(node)} ${words.applied} ${JSON.stringify(text)}`;
  }

  function commandOf(facts: Facts, index: number, entry: Committed<Id>): LogCommand | undefined {
    return getPaged(facts.entries, index)?.find((saved) => rules.carries(saved, entry))?.command;
  }

  function advanceReference(facts: Facts, seq: number): void {
    const { reference, committed, entries, servers } = facts;
    for (let index = reference.applied + 1; ; index++) {
      const entry = getPaged(committed, index);
      if (entry === undefined) return;
      const command = commandOf(facts, index, entry);
      if (command?.type === 'operation') {
        const { client, session, sequence, operation } = command;
        applyOperation(reference.database, client, session, sequence, operation);
      }
      reference.applied = index;
      reference.appliedSeq = seq;
      const old = index - ENTRIES_KEPT;
      if (!facts.forgets || old <= 0) continue;
      deletePaged(committed, old);
      deletePaged(entries, old);
      for (const server of servers.values()) deletePaged(server.log, old);
    }
  }

  /** Checks that a leader has the entry at `index`, if an earlier term or epoch committed one there. */
  function checkLeader(facts: Facts, seq: number, node: NodeId, index: number): Violation | null {
    const { leads, log, compacted } = serverOf(facts, node);
    const entry = getPaged(facts.committed, index);
    if (entry === undefined || entry.by >= leads || index <= compacted) return null;
    const own = getPaged(log, index);
    if (own !== undefined && rules.sameId(own, entry) && own.text === entry.text) return null;
    const text = `${nameOf(node)} leads in ${words.term} ${leads} without ${words.entry} ${index}, ${nameEntry(entry)}, which ${rules.committedText(entry)}`;
    return violationOf(checks.completeness, index, text, [...entry.seqs, seq]);
  }

  function onLead(facts: Facts, seq: number, node: NodeId, { rank, on }: EffectOf<'lead'>): Violation | null {
    serverOf(facts, node).leads = on ? rank.round : 0;
    return on ? checkLeader(facts, seq, node, facts.reference.applied) : null;
  }

  /** Servers must agree on an applied entry even if they applied it before it was committed. */
  function onChosen(facts: Facts, seq: number, node: NodeId, effect: EffectOf<'chosen'>): Violation | null {
    const { slot, value: text } = effect;
    const early = getPaged(facts.early, slot);
    const violation = checkApplied(facts, seq, node, effect);
    if (early === undefined && violation?.check === checks.quorum && facts.engine >= rules.comparesEarlySince)
      setPaged(facts.early, slot, { node, text, seq });
    if (early === undefined || early.text === text) return violation;
    const why = `${appliedText({ node, text })} at index ${slot}, where ${appliedText(early)}`;
    return both(violationOf(checks.agreement, slot, why, [early.seq, seq]), violation);
  }

  function checkApplied(
    facts: Facts,
    seq: number,
    node: NodeId,
    { slot, value }: EffectOf<'chosen'>,
  ): Violation | null {
    const entry = getPaged(facts.committed, slot);
    if (entry?.text === value || (entry === undefined && slot <= facts.reference.applied)) return null;
    const start = `${nameOf(node)} ${words.applied} ${JSON.stringify(value)} at index ${slot}, but`;
    if (entry !== undefined)
      return violationOf(checks.agreement, slot, `${start} ${nameEntry(entry)} is committed there`, [
        ...entry.seqs,
        seq,
      ]);
    const seqs = getPaged(facts.entries, slot)?.map((saved) => saved.seq) ?? [];
    return violationOf(checks.quorum, slot, `${start} ${words.noQuorum}`, [...seqs, seq]);
  }

  function onApply(facts: Facts, seq: number, node: NodeId, { from, to }: EffectOf<'apply'>): Violation | null {
    const server = serverOf(facts, node);
    const { applied: before, appliedSeq } = server;
    server.applied = Math.max(before, to);
    server.appliedSeq = seq;
    const { applied, appliedSeq: committedSeq } = facts.reference;
    if (from === before + 1 && to <= applied) return null;
    const start = `${nameOf(node)} ${words.applied} ${words.entries} ${from} to ${to}, but`;
    if (from !== before + 1)
      return violationOf(checks.order, from, `${start} before that only those up to ${before}`, [appliedSeq, seq]);
    const text = `${start} ${words.entry} ${applied + 1} is not committed`;
    return violationOf(checks.quorum, applied + 1, text, [committedSeq, seq]);
  }

  return { commitVotes, onLead, onChosen, onApply };
}
