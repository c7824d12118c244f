/**
 * Checks a server's reported state against all earlier reports. It runs between steps, because a program may spread one
 * change over several reports. Agreement needs only events, so the monitor checks it (proofs.ts).
 */
import { ENGINE_REPORT_CHECKS } from '#protocols/kit/engine.ts';
import { violationOf } from '#protocols/kit/proofs/violation.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { getPaged, setPaged } from '#util/paged.ts';
import type { PuppetTurn } from '../turn.ts';
import { dropThrough, stateOf, type ProgramReport } from '../report.ts';
import { recordState, type ReportFacts } from './facts.ts';
import type { ReportCheck } from './unchecked.ts';

interface Inspection {
  readonly facts: ReportFacts;
  readonly report: ProgramReport;
  readonly node: NodeId;
  readonly incarnation: number;
  readonly seq: number;
  /** The term that the server leads; 0 if it does not lead, or reports no terms. */
  readonly leads: number;
  /** The lowest index whose entry may have changed since the last inspection. */
  readonly from: number;
  fail(check: ReportCheck, slot: number, earlier: { readonly seq: number }, text: string): void;
}

export function checkReport({ state: { report, setup }, port, out }: PuppetTurn): void {
  // A program that decides values has no log to check: its committed entries count as learned (labels/checks.ts).
  if (report?.changes == null || setup.config.instances !== undefined) return;
  const { facts } = port.shared;
  const { node, incarnation, engine, config } = setup;
  const { changes, role, term, commit, first, last } = report;
  const { seq } = port;
  // A wall-clock program has no steps, so the rest of a change may be in a line that has not been read yet.
  const isSettled = config.mode === 'lock-step' || out.at(-1)?.type === 'send';
  const inspection: Inspection = {
    facts,
    report,
    node,
    incarnation,
    seq,
    leads: role === 'leader' && (isSettled || report.roleTerm === term.round) ? term.round : 0,
    from: Math.max(first, changes.from),
    fail: (check, slot, earlier, text) => port.violate(violationOf(check, slot, text, [earlier.seq, seq])),
  };
  if (Math.min(commit, last) >= first) noteChecked(facts, 'Agreement');
  if (engine >= ENGINE_REPORT_CHECKS) {
    facts.highestTerm = Math.max(facts.highestTerm, term.round);
    const knownCommit = report.hasCommit ? commit : facts.highestCommit;
    facts.hasWholeLogs ||= (isSettled || changes.endsWithCommit) && last >= first && last > knownCommit;
    if (facts.protocol !== 'paxos') checkElection(inspection);
    if (report.hasLog) {
      checkDurability(inspection);
      recordCommits(inspection);
      if (facts.protocol === 'raft') {
        checkMatching(inspection);
        checkCompleteness(inspection);
      }
    }
  }
  dropThrough(report, report.snapshot);
  recordState(facts, node, stateOf(report));
  report.changes = null;
}

export function noteChecked(facts: ReportFacts, check: ReportCheck): void {
  if (!facts.checked.includes(check)) facts.checked = [...facts.checked, check];
}

function checkElection({ facts, node, seq, leads, fail }: Inspection): void {
  if (leads === 0) return;
  noteChecked(facts, 'ElectionSafety');
  const earlier = getPaged(facts.leaders, leads);
  if (earlier === undefined) setPaged(facts.leaders, leads, { node, seq });
  else if (earlier.node !== node)
    fail(
      'ElectionSafety',
      0,
      earlier,
      `${nameOf(earlier.node)} and ${nameOf(node)} both became leader of term ${leads}`,
    );
}

function checkDurability({ facts, report, node, incarnation, from, fail }: Inspection): void {
  const held = facts.held.get(node);
  if (held === undefined) return;
  const hasRestarted = held.incarnation !== incarnation;
  // Only Raft promises that the log itself is on disk. Other protocols may learn their decisions again.
  if (hasRestarted && (facts.protocol !== 'raft' || !facts.hasWholeLogs || facts.damaged.has(node)))
    return void facts.held.delete(node);
  const lose = (slot: number, what: string): void => {
    const when = hasRestarted ? 'after a restart' : 'later';
    fail('Durability', slot, held, `${nameOf(node)} reported index ${slot} as committed, but ${when} ${what}`);
    facts.held.delete(node);
  };
  const { log, last, commit } = report;
  if (last < held.index) return lose(last + 1, last === 0 ? 'its log was empty' : `its log ended at index ${last}`);
  // A change up to the commit index violates Agreement.
  for (let slot = Math.max(from, commit + 1); slot <= held.index; slot++) {
    const [before, value] = [getPaged(facts.committed, slot), getPaged(log, slot)?.value];
    if (before !== undefined && value !== undefined && before.value !== value)
      return lose(slot, `had "${value}" there instead of "${before.value}"`);
  }
}

function recordCommits({ facts, report, node, incarnation, seq, leads, from }: Inspection): void {
  const index = Math.min(report.commit, report.last);
  const held = facts.held.get(node)?.index ?? 0;
  if (index === 0 || index < held) return;
  // A follower may not have reported its latest term.
  const byTerm = leads || facts.highestTerm;
  for (let slot = Math.max(report.first, Math.min(from, held + 1)); slot <= index; slot++) {
    const entry = getPaged(report.log, slot);
    if (entry !== undefined && getPaged(facts.committed, slot) === undefined)
      setPaged(facts.committed, slot, { node, seq, byTerm, term: entry.rank?.round ?? 0, value: entry.value });
  }
  noteChecked(facts, 'Durability');
  facts.highestCommit = Math.max(facts.highestCommit, index);
  facts.held.set(node, { index, seq, incarnation });
}

/** By induction, logs match if an index and a term determine both the value and the term of the entry before. */
function checkMatching({ facts, report: { log, last, snapshot }, node, seq, from, fail }: Inspection): void {
  for (let slot = from; slot <= last; slot++) {
    const { rank = null, value = '' } = getPaged(log, slot) ?? {};
    if (rank === null) continue;
    noteChecked(facts, 'LogMatching');
    const previous = slot - 1 === snapshot ? undefined : getPaged(log, slot - 1);
    const [term, previousTerm] = [rank.round, previous?.rank?.round ?? 0];
    const seen = getPaged(facts.entries, slot) ?? [];
    const earlier = seen.find((one) => one.term === term);
    if (earlier === undefined) {
      setPaged(facts.entries, slot, [...seen, { node, seq, term, value, previousTerm }]);
      continue;
    }
    const differ = (theirs: string, ours: string): void => {
      const text = `the entry of term ${term} at index ${slot} ${theirs} on ${nameOf(earlier.node)}, but later ${ours} on ${nameOf(node)}`;
      fail('LogMatching', slot, earlier, text);
    };
    if (earlier.value !== value) return differ(`was "${earlier.value}"`, `"${value}"`);
    if (previousTerm > 0 && earlier.previousTerm > 0 && previousTerm !== earlier.previousTerm)
      return differ(`followed one of term ${earlier.previousTerm}`, `one of term ${previousTerm}`);
  }
}

function checkCompleteness({ facts, report, node, leads, from, fail }: Inspection): void {
  if (leads === 0 || !facts.hasWholeLogs || facts.highestCommit === 0) return;
  noteChecked(facts, 'LeaderCompleteness');
  const { log, first, last, complete } = report;
  const start = complete.term === leads ? Math.max(first, Math.min(from, complete.index + 1)) : first;
  const end = Math.min(facts.highestCommit, last + 1);
  report.complete = { term: leads, index: end };
  for (let slot = start; slot <= end; slot++) {
    const entry = getPaged(facts.committed, slot);
    if (entry === undefined || entry.byTerm >= leads || entry.value === getPaged(log, slot)?.value) continue;
    const text = `${nameOf(node)} led term ${leads} without "${entry.value}" at index ${slot}, which ${nameOf(entry.node)} had committed in an earlier term`;
    return fail('LeaderCompleteness', slot, entry, text);
  }
}
