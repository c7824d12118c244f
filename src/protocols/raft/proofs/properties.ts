/**
 * The invariants of ../checks/invariants.ts as functions of the global state: everything that each server has sent or
 * saved so far.
 */
import type { PropertyViolation, CheckFilter, StepAction, Sometimes } from '#protocols/kit/proofs/model.ts';
import { nameOf, type NodeId, type Saved } from '#protocols/kit/protocol.ts';
import { findDisagreement, firstBroken } from '../../log-family/proofs/properties.ts';
import type { RaftMessage } from '../machine/messages.ts';
import { emptyDisk, readInto, type RaftDiskFacts, type RaftEvidence, type SentEntry } from './evidence.ts';

/** The invariants that the search checks. The others concern clients, or states beyond a small scope. */
export const RAFT_PROPERTIES: readonly string[] = [
  'ElectionSafety',
  'LogMatching',
  'LeaderCompleteness',
  'StateMachineSafety',
  'CommittedByMajority',
  'OneVotePerTerm',
  'TermNeverFalls',
  'EntriesDurable',
];

export const raftSometimes: readonly Sometimes[] = [
  { name: 'leads', meaning: 'A server leads.' },
  { name: 'committed', meaning: 'An entry is committed.', isDecision: true },
  { name: 'followed', meaning: 'A server that does not lead learns that an entry is committed.' },
  { name: 'two leaders', meaning: 'Servers lead in two terms.' },
  { name: 'another log', meaning: 'A follower’s log differs from its leader’s.' },
  { name: 'finishes', meaning: 'A leader commits an entry from an earlier term.' },
];

type StateCheck = (evidence: readonly RaftEvidence[]) => string | null;

const checks: { readonly [name: string]: StateCheck } = {
  ElectionSafety(evidence) {
    const leaders = new Map<number, NodeId>();
    for (const { node, reigns } of evidence) {
      for (const { term } of reigns) {
        const other = leaders.get(term);
        if (other !== undefined) return `${nameOf(other)} and ${nameOf(node)} both lead in term ${term}`;
        leaders.set(term, node);
      }
    }
    return null;
  },
  LogMatching(evidence) {
    const known = new Map<string, SentEntry>();
    for (const { reigns } of evidence) {
      for (const entry of reigns.flatMap(({ entries }) => entries)) {
        const key = `${entry.index} ${entry.term}`;
        const other = known.get(key);
        if (other !== undefined && (other.value !== entry.value || other.prevTerm !== entry.prevTerm)) {
          return `two leaders have entry ${entry.index} of term ${entry.term}, and differ there or before it`;
        }
        known.set(key, entry);
      }
    }
    return null;
  },
  LeaderCompleteness(evidence) {
    for (const { index, value, term } of evidence.flatMap((one) => one.committed)) {
      for (const { node, reigns } of evidence) {
        const lacking = reigns.find(
          (leading) =>
            leading.term > term && leading.entries.some((entry) => entry.index === index && entry.value !== value),
        );
        if (lacking !== undefined)
          return `${nameOf(node)} leads in term ${lacking.term} without entry ${index}, ${JSON.stringify(value)}, which was committed in term ${term}`;
      }
    }
    return null;
  },
  StateMachineSafety: (evidence) => findDisagreement(evidence, ({ committed }) => committed, 'applied'),
  CommittedByMajority(evidence) {
    for (const { node, committed } of evidence) {
      for (const { index, term, quorum } of committed) {
        const absent = quorum.find((member) => {
          if (member === node) return false;
          const own = evidence.find((one) => one.node === member);
          return own !== undefined && !own.acknowledged.some((told) => told.term === term && told.upTo >= index);
        });
        if (absent !== undefined)
          return `${nameOf(node)} counted ${nameOf(absent)} for entry ${index} in term ${term}, which had not acknowledged it`;
      }
    }
    return null;
  },
};

export function checkState(selected: CheckFilter): (evidence: readonly RaftEvidence[]) => PropertyViolation | null {
  return firstBroken(checks, selected);
}

/** Returns a bit mask in the order of `raftSometimes`. */
export function seenIn(evidence: readonly RaftEvidence[]): number {
  const committed = evidence.flatMap((one) => one.committed);
  const reigns = evidence.flatMap((one) => one.reigns);
  const termOf = (index: number): number =>
    reigns.flatMap(({ entries }) => entries).find((entry) => entry.index === index)?.term ?? 0;
  const facts = [
    reigns.length > 0,
    committed.length > 0,
    committed.some(({ quorum }) => quorum.length === 0),
    new Set(reigns.map(({ term }) => term)).size > 1,
    evidence.some(({ differed }) => differed),
    committed.some(({ index, term }) => termOf(index) > 0 && termOf(index) < term),
  ];
  return facts.reduce((bits, fact, at) => (fact ? bits | (1 << at) : bits), 0);
}

/** Checks the invariants that a single server can violate by contradicting its disk or its earlier output. */
export function checkStep(
  node: NodeId,
  before: RaftEvidence,
  stored: readonly Saved[],
  moments: readonly StepAction[],
  selected: CheckFilter,
): PropertyViolation | null {
  const disk = emptyDisk();
  readInto(disk, stored);
  for (const moment of moments) {
    const found = checkMoment(node, before, disk, moment);
    if (found !== null && selected(found.check)) return found;
  }
  return null;
}

function checkMoment(
  node: NodeId,
  before: RaftEvidence,
  disk: RaftDiskFacts,
  moment: StepAction,
): PropertyViolation | null {
  const name = nameOf(node);
  if (moment.type === 'start') {
    Object.assign(disk, emptyDisk());
    readInto(disk, moment.stored);
    return disk.term >= before.term
      ? null
      : {
          check: 'TermNeverFalls',
          text: `${name} had announced term ${before.term}, and restarted in term ${disk.term}`,
        };
  }
  if (moment.type === 'save') {
    const { term, vote } = disk;
    readInto(disk, moment.records);
    if (disk.term < term)
      return { check: 'TermNeverFalls', text: `${name} went back from term ${term} to term ${disk.term}` };
    if (disk.term > term || vote === 0 || vote === disk.vote) return null;
    return { check: 'OneVotePerTerm', text: `${name} changed its vote in term ${term}` };
  }
  if (moment.saying.type !== 'message') return null;
  return checkMessage(name, before, disk, moment.saying.message as RaftMessage, moment.saying.to);
}

function checkMessage(
  name: string,
  before: RaftEvidence,
  disk: RaftDiskFacts,
  message: RaftMessage,
  to: NodeId,
): PropertyViolation | null {
  if (!('term' in message) || message.type === 'pre-vote' || message.type === 'pre-voted') return null;
  const { term } = message;
  if (term > disk.term)
    return { check: 'TermNeverFalls', text: `${name} announced term ${term}, but had saved only term ${disk.term}` };
  if (message.type === 'vote') {
    const other = before.votes.find((vote) => vote.term === term && vote.to !== to);
    if (other !== undefined)
      return {
        check: 'OneVotePerTerm',
        text: `${name} voted for ${nameOf(to)} in term ${term}, and for ${nameOf(other.to)}`,
      };
    if (disk.term !== term || disk.vote !== to)
      return {
        check: 'OneVotePerTerm',
        text: `${name} told ${nameOf(to)} of a vote in term ${term} that is not on its disk`,
      };
  }
  if (message.type === 'appended' && message.upTo > disk.compacted && !disk.log.has(message.upTo)) {
    return { check: 'EntriesDurable', text: `${name} acknowledged entry ${message.upTo}, which is not on its disk` };
  }
  return null;
}
