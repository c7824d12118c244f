import { describe, expect, it } from 'vitest';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { zabConformance } from '#protocols/zab/checks/conformance.ts';
import type { Entry, ZabMessage } from '#protocols/zab/machine/messages.ts';
import { acceptedRecord, diskRecord, currentRecord, entryRecord } from '#protocols/zab/machine/records.ts';
import { deletionRecord } from '#protocols/log-family/machine/records.ts';
import { zab } from '#protocols/zab/machine/zab.ts';
import { NO_OP } from '#protocols/log-service/command.ts';

const nodes = [1, 2, 3];
const entry = (epoch: number, counter: number): Entry => ({ epoch, counter, leader: 3, command: NO_OP });

/** Builds a trace of facts for the checker and keeps the first violation. */
class ZabFactBuilder {
  violation: Violation | null = null;
  private readonly facts = zabConformance.create(nodes, zab.config({}, nodes), ENGINE_VERSION);
  private seq = 0;

  saves(node: NodeId, ...records: readonly Saved[]): this {
    this.violation ??= zabConformance.observe(this.facts, { seq: ++this.seq, node, effect: { type: 'save', records } });
    return this;
  }

  sends(node: NodeId, to: NodeId, message: ZabMessage): this {
    this.violation ??= zabConformance.observe(this.facts, {
      seq: ++this.seq,
      node,
      effect: { type: 'send', to, message },
    });
    return this;
  }

  starts(node: NodeId, ...stored: readonly Saved[]): this {
    this.violation ??= zabConformance.observe(this.facts, { seq: ++this.seq, node, input: { type: 'start', stored } });
    return this;
  }

  accepts(node: NodeId, leader: NodeId, epoch: number, current = 0, last = 0): this {
    this.saves(node, acceptedRecord(epoch));
    if (node === leader) return this.sends(node, 1, { type: 'new-epoch', round: 1, epoch });
    return this.sends(node, leader, {
      type: 'ack-epoch',
      epoch,
      current,
      last: { index: last, epoch: 0, counter: 0 },
      counts: true,
    });
  }

  /** n3 leads in epoch 1, and n2 follows; neither has any transaction. */
  begins(): this {
    return this.accepts(3, 3, 1)
      .accepts(2, 3, 1)
      .saves(3, currentRecord(1, 3, 0, true))
      .saves(2, currentRecord(1, 3, 0, true))
      .sends(2, 3, { type: 'ack', epoch: 1, upTo: 0 });
  }

  proposes(epoch: number, counter: number, index = counter): this {
    return this.sends(3, 2, { type: 'propose', index, entry: entry(epoch, counter) });
  }
}

const log = (index: number, epoch: number, counter: number, by = epoch): Saved =>
  entryRecord(index, entry(epoch, counter), by);

/** n3, n4 and n5 replace the original members. */
const members = [3, 4, 5].map((node) => ({ node, diskId: 1 }));
const changed = entryRecord(
  1,
  { ...entry(1, 1), command: { type: 'members', members, old: nodes.map((node) => ({ node, diskId: 1 })) } },
  1,
);

describe('the ZAB conformance checker flags', () => {
  it.each<[string, string, (telling: ZabFactBuilder) => ZabFactBuilder]>([
    ['Accept', 'an earlier epoch', (t) => t.accepts(1, 3, 2).saves(1, acceptedRecord(1))],
    [
      'Accept',
      'an epoch accepted from two servers',
      (t) =>
        t.accepts(1, 3, 1).sends(1, 2, {
          type: 'ack-epoch',
          epoch: 1,
          current: 0,
          last: { index: 0, epoch: 0, counter: 0 },
          counts: true,
        }),
    ],
    ['Accept', 'a history that is not the one on the disk', (t) => t.accepts(1, 3, 1, 0, 5)],
    [
      'BeginEpoch',
      'an epoch that only its leader has accepted',
      (t) => t.accepts(3, 3, 1).saves(3, currentRecord(1, 3, 0, true)),
    ],
    [
      'BeginEpoch',
      'a second leader',
      (t) =>
        t
          .begins()
          .accepts(1, 1, 1)
          .saves(1, currentRecord(1, 1, 0, true)),
    ],
    [
      'BeginEpoch',
      'a leader whose history is behind its follower',
      (t) =>
        t
          .begins()
          .proposes(1, 1)
          .saves(2, log(1, 1, 1))
          .accepts(1, 1, 2)
          .accepts(2, 1, 2, 1, 1)
          .saves(1, currentRecord(2, 1, 0, true)),
    ],
    [
      'BeginEpoch',
      'an epoch that no quorum of the new members has accepted',
      (t) =>
        t
          .begins()
          .proposes(1, 1)
          .saves(3, changed)
          .accepts(3, 3, 2)
          .accepts(2, 3, 2, 1, 0)
          .saves(3, currentRecord(2, 3, 1, true)),
    ],
    [
      'TakeHistory',
      'an epoch that no leader has begun',
      (t) => t.accepts(2, 3, 1).saves(2, currentRecord(1, 3, 0, true)),
    ],
    ['TakeHistory', 'an epoch that it has not accepted', (t) => t.begins().saves(1, currentRecord(1, 3, 0, true))],
    [
      'TakeHistory',
      'another history',
      (t) =>
        t
          .begins()
          .proposes(1, 1)
          .accepts(1, 3, 1)
          .saves(1, log(1, 1, 2), currentRecord(1, 3, 0, true)),
    ],
    [
      'Propose',
      'a proposal before a quorum has the history',
      (t) =>
        t
          .accepts(3, 3, 1)
          .accepts(2, 3, 1)
          .saves(3, currentRecord(1, 3, 0, true))
          .proposes(1, 1),
    ],
    ['Propose', 'a second transaction in one place', (t) => t.begins().proposes(1, 1).proposes(1, 2, 1)],
    ['Log', 'a transaction that was not proposed', (t) => t.begins().saves(2, log(1, 1, 1))],
    [
      'Log',
      'a transaction that is removed without a new epoch',
      (t) =>
        t
          .begins()
          .proposes(1, 1)
          .saves(2, log(1, 1, 1))
          .saves(2, deletionRecord(1)),
    ],
    [
      'Stutter',
      'a disk that has forgotten its epoch',
      (t) => t.begins().starts(2, diskRecord(1, true), acceptedRecord(1)),
    ],
  ])('the ZAB conformance checker flags %s: %s', (check, _, tell) => {
    expect(tell(new ZabFactBuilder()).violation).toMatchObject({ check });
  });
});

describe('the ZAB conformance checker accepts', () => {
  it.each<[string, (telling: ZabFactBuilder) => ZabFactBuilder]>([
    [
      'an epoch, its transactions and a restart',
      (t) =>
        t
          .begins()
          .proposes(1, 1)
          .saves(2, log(1, 1, 1))
          .saves(3, log(1, 1, 1))
          .starts(2, acceptedRecord(1), currentRecord(1, 3, 0, true), log(1, 1, 1)),
    ],
    [
      'a follower that comes late',
      (t) =>
        t
          .begins()
          .proposes(1, 1)
          .accepts(1, 3, 1)
          .saves(1, log(1, 1, 1), currentRecord(1, 3, 0, true)),
    ],
    [
      'a history that is adopted twice',
      (t) =>
        t
          .begins()
          .proposes(1, 1)
          .saves(2, log(1, 1, 1))
          .saves(2, currentRecord(1, 3, 0, true)),
    ],
  ])('the ZAB conformance checker accepts: %s', (_, tell) => {
    expect(tell(new ZabFactBuilder()).violation).toBeNull();
  });
});
