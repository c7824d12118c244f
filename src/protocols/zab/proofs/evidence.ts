import type { ObservedOutput } from '#protocols/kit/proofs/model.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { textOf } from '#protocols/log-service/command.ts';
import { indexOf } from '../../log-family/machine/records.ts';
import type { Zxid } from '../machine/messages.ts';
import { readRecord } from '../machine/records.ts';

export interface Logged extends Zxid {
  readonly value: string;
}

export interface ZabDiskFacts {
  accepted: number;
  current: { readonly epoch: number; readonly leader: NodeId; readonly base: number };
  /** The saved transactions, by index. The snapshot covers those up to `compacted`. */
  readonly log: Map<number, Logged>;
  compacted: number;
}

export interface ZabEvidence {
  readonly node: NodeId;
  readonly disk: ZabDiskFacts;
  /** The delivered transactions, ascending by index, each with the epoch in which it was delivered. */
  readonly delivered: readonly { readonly index: number; readonly value: string; readonly epoch: number }[];
}

export function emptyDisk(): ZabDiskFacts {
  return { accepted: 0, current: { epoch: 0, leader: 0, base: 0 }, log: new Map(), compacted: 0 };
}

export function readInto(disk: ZabDiskFacts, records: readonly Saved[]): void {
  for (const record of records) {
    const fact = readRecord(record);
    if (fact === null) disk.log.delete(indexOf(record));
    else if (fact.type === 'accepted') disk.accepted = fact.epoch;
    else if (fact.type === 'current') disk.current = { epoch: fact.epoch, leader: fact.leader, base: fact.base };
    else if (fact.type === 'snapshot') disk.compacted = fact.snapshot.upTo;
    else if (fact.type === 'entry')
      disk.log.set(fact.index, {
        epoch: fact.entry.epoch,
        counter: fact.entry.counter,
        value: textOf(fact.entry.command),
      });
  }
}

export function lastOf({ log, compacted }: ZabDiskFacts): number {
  let last = compacted;
  while (log.has(last + 1)) last++;
  return last;
}

export function zabEvidenceOf(node: NodeId, said: readonly ObservedOutput[], stored: readonly Saved[]): ZabEvidence {
  const disk = emptyDisk();
  readInto(disk, stored);
  const delivered = said.flatMap((saying) =>
    saying.type === 'chosen' ? [{ index: saying.slot, value: saying.value, epoch: saying.rank.round }] : [],
  );
  return { node, disk, delivered: delivered.sort((a, b) => a.index - b.index || (a.value < b.value ? -1 : 1)) };
}

export function keyOf({ node, disk, delivered }: ZabEvidence): string {
  return JSON.stringify([
    node,
    disk.accepted,
    disk.current,
    [...disk.log].sort(([a], [b]) => a - b),
    disk.compacted,
    delivered,
  ]);
}
