/**
 * The invariants of ../checks/invariants.ts as functions of the global state: every server's disk and delivered
 * transactions.
 */
import type { PropertyViolation, CheckFilter, StepAction, Sometimes } from '#protocols/kit/proofs/model.ts';
import { nameOf, type NodeId, type Saved } from '#protocols/kit/protocol.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { findDisagreement, firstBroken } from '../../log-family/proofs/properties.ts';
import type { ZabMessage } from '../machine/messages.ts';
import { compare, zxidText } from '../machine/zxid.ts';
import { emptyDisk, lastOf, readInto, type ZabDiskFacts, type Logged, type ZabEvidence } from './evidence.ts';

/** The invariants that the search checks. The others concern clients, or states beyond a small scope. */
export const ZAB_PROPERTIES: readonly string[] = [
  'Integrity',
  'Agreement',
  'LocalPrimaryOrder',
  'GlobalPrimaryOrder',
  'PrimaryIntegrity',
  'CommittedHistory',
  'CommittedByQuorum',
  'OneLeaderPerEpoch',
  'SameHistory',
  'EpochNeverFalls',
  'HistoryDurable',
];

export const zabSometimes: readonly Sometimes[] = [
  { name: 'leads', meaning: 'A server begins an epoch.' },
  { name: 'committed', meaning: 'A transaction is committed.', isDecision: true },
  { name: 'followed', meaning: 'All servers have delivered a transaction.' },
  { name: 'two leaders', meaning: 'Two servers have begun epochs, one after the other.' },
  { name: 'another history', meaning: 'Two servers have different transactions at the same index.' },
  { name: 'handed on', meaning: 'A leader has a transaction of an earlier epoch.' },
];

type StateCheck = (evidence: readonly ZabEvidence[], values: readonly string[]) => string | null;

const isSame = (a: Logged, b: Logged): boolean => a.epoch === b.epoch && a.counter === b.counter && a.value === b.value;
const has = ({ disk }: ZabEvidence, index: number, value: string): boolean =>
  index <= disk.compacted || disk.log.get(index)?.value === value;
const began = ({ node, disk: { current } }: ZabEvidence): boolean => current.epoch > 0 && current.leader === node;

const checks: { readonly [name: string]: StateCheck } = {
  Agreement: (evidence) => findDisagreement(evidence, ({ delivered }) => delivered, 'delivered'),
  PrimaryIntegrity(evidence) {
    for (const { index, value, epoch } of evidence.flatMap((one) => one.delivered)) {
      const lacking = evidence.find((one) => began(one) && one.disk.current.epoch > epoch && !has(one, index, value));
      if (lacking === undefined) continue;
      return `${nameOf(lacking.node)} began epoch ${lacking.disk.current.epoch} without transaction ${index}, ${JSON.stringify(value)}, which was committed in epoch ${epoch}`;
    }
    return null;
  },
  CommittedHistory(evidence) {
    for (const { node, delivered } of evidence) {
      for (const { index, value } of delivered) {
        const copies = evidence.filter((one) => has(one, index, value)).length;
        if (copies < majorityOf(evidence.length))
          return `${nameOf(node)} delivered transaction ${index}, ${JSON.stringify(value)}, which only ${copies} of ${evidence.length} servers have`;
      }
    }
    return null;
  },
  OneLeaderPerEpoch(evidence) {
    for (const {
      disk: { current },
    } of evidence) {
      const other = evidence.find(
        ({ disk }) => disk.current.epoch === current.epoch && disk.current.leader !== current.leader,
      );
      if (other !== undefined)
        return `${nameOf(current.leader)} and ${nameOf(other.disk.current.leader)} both lead in epoch ${current.epoch}`;
    }
    return null;
  },
  SameHistory(evidence) {
    for (const one of evidence) {
      for (const other of evidence) {
        if (one.node >= other.node || one.disk.current.epoch !== other.disk.current.epoch) continue;
        const index = firstConflictIndex(one.disk, other.disk);
        if (index !== null)
          return `${nameOf(one.node)} and ${nameOf(other.node)} have the history of epoch ${one.disk.current.epoch}, and differ at index ${index}`;
      }
    }
    return null;
  },
  GlobalPrimaryOrder: (evidence) => orderOf(evidence, (before, entry) => compare(before, entry) >= 0),
  LocalPrimaryOrder: (evidence) =>
    orderOf(evidence, (before, entry) =>
      before.epoch === entry.epoch ? entry.counter !== before.counter + 1 : entry.counter !== 1,
    ),
  Integrity(evidence, values) {
    const strange = evidence.flatMap(({ delivered }) => delivered).find(({ value }) => !values.includes(value));
    return strange === undefined
      ? null
      : `transaction ${strange.index}, ${JSON.stringify(strange.value)}, is committed, but no client asked for that`;
  },
};

function firstConflictIndex(one: ZabDiskFacts, other: ZabDiskFacts): number | null {
  for (const [index, entry] of one.log) {
    const found = other.log.get(index);
    if (found !== undefined && !isSame(entry, found)) return index;
  }
  return null;
}

function orderOf(evidence: readonly ZabEvidence[], isWrong: (before: Logged, entry: Logged) => boolean): string | null {
  for (const { node, disk } of evidence) {
    for (const [index, entry] of disk.log) {
      const before = disk.log.get(index - 1);
      if (before !== undefined && isWrong(before, entry))
        return `${nameOf(node)} has ${zxidText(entry)} at index ${index}, right after ${zxidText(before)}`;
    }
  }
  return null;
}

/** @param values the values that clients may have requested; `null` allows any */
export function checkState(
  selected: CheckFilter,
  values: readonly string[] | null,
): (evidence: readonly ZabEvidence[]) => PropertyViolation | null {
  const find = firstBroken(checks, (name) => selected(name) && (values !== null || name !== 'Integrity'));
  return (evidence) => find(evidence, values ?? []);
}

/** Returns a bit mask in the order of `zabSometimes`. */
export function seenIn(evidence: readonly ZabEvidence[]): number {
  const leaders = evidence.filter(began);
  const facts = [
    leaders.length > 0,
    evidence.some(({ delivered }) => delivered.length > 0),
    evidence.every(({ delivered }) => delivered.length > 0),
    leaders.length > 1,
    evidence.some((one) => evidence.some((other) => firstConflictIndex(one.disk, other.disk) !== null)),
    leaders.some(({ disk }) => [...disk.log.values()].some(({ epoch }) => epoch < disk.current.epoch)),
  ];
  return facts.reduce((bits, fact, at) => (fact ? bits | (1 << at) : bits), 0);
}

/** Checks the invariants that a single server can violate by contradicting its disk. */
export function checkStep(
  node: NodeId,
  servers: number,
  stored: readonly Saved[],
  moments: readonly StepAction[],
  selected: CheckFilter,
): PropertyViolation | null {
  const disk = emptyDisk();
  readInto(disk, stored);
  for (const moment of moments) {
    const found = checkMoment(nameOf(node), servers, disk, moment);
    if (found !== null && selected(found.check)) return found;
  }
  return null;
}

function checkMoment(name: string, servers: number, disk: ZabDiskFacts, moment: StepAction): PropertyViolation | null {
  if (moment.type === 'start') return null;
  if (moment.type === 'save') {
    const { accepted, current } = disk;
    readInto(disk, moment.records);
    if (disk.accepted >= accepted && disk.current.epoch >= current.epoch) return null;
    return {
      check: 'EpochNeverFalls',
      text: `${name} went back from epoch ${accepted}, ${current.epoch} to epoch ${disk.accepted}, ${disk.current.epoch}`,
    };
  }
  const { saying } = moment;
  if (saying.type === 'message') return checkMessage(name, disk, saying.message as ZabMessage);
  // A follower reports no quorum, because it trusts its leader.
  if (saying.type !== 'chosen' || saying.quorum.length === 0 || saying.quorum.length >= majorityOf(servers))
    return null;
  return {
    check: 'CommittedByQuorum',
    text: `${name} delivered transaction ${saying.slot}, which only ${saying.quorum.map(nameOf).join(', ')} had acknowledged`,
  };
}

function checkMessage(name: string, disk: ZabDiskFacts, message: ZabMessage): PropertyViolation | null {
  if (message.type === 'new-epoch' || message.type === 'ack-epoch') {
    if (message.epoch <= disk.accepted) return null;
    return {
      check: 'EpochNeverFalls',
      text: `${name} accepted epoch ${message.epoch}, but had saved only epoch ${disk.accepted}`,
    };
  }
  if (message.type !== 'ack') return null;
  if (message.epoch > disk.current.epoch) {
    return {
      check: 'HistoryDurable',
      text: `${name} acknowledged the history of epoch ${message.epoch}, but had saved only that of epoch ${disk.current.epoch}`,
    };
  }
  const last = lastOf(disk);
  return message.upTo <= last
    ? null
    : {
        check: 'HistoryDurable',
        text: `${name} acknowledged transaction ${message.upTo}, but had saved only those up to ${last}`,
      };
}
