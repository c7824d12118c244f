import { describe, expect, it } from 'vitest';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import type { Saved } from '#protocols/kit/protocol.ts';
import { raftConformance } from '#protocols/raft/checks/conformance.ts';
import { raft } from '#protocols/raft/machine/raft.ts';
import { diskRecord, entryRecord, snapshotRecord, termRecord } from '#protocols/raft/machine/records.ts';
import { deletionRecord } from '#protocols/log-family/machine/records.ts';
import { NO_OP, type LogCommand } from '#protocols/log-service/command.ts';
import { commandOf } from '#test/support/oracles/live-forms.ts';

const NODES = [1, 2, 3];
const first = (node: number) => ({ node, diskId: 1 });

class RaftFactBuilder {
  readonly violations: Violation[] = [];
  private readonly all = raftConformance.create(NODES, raft.config({}, NODES), ENGINE_VERSION);
  private seq = 0;

  constructor() {
    for (const node of NODES) this.start(node).save(node, diskRecord(1, true));
  }

  start(node: number, ...stored: readonly Saved[]): this {
    return this.note(raftConformance.observe(this.all, { seq: this.seq++, node, input: { type: 'start', stored } }));
  }

  save(node: number, ...records: readonly Saved[]): this {
    return this.note(raftConformance.observe(this.all, { seq: this.seq++, node, effect: { type: 'save', records } }));
  }

  /** Saves the term and vote. A vote for itself makes the node a candidate; `null` only enters the term. */
  vote(node: number, term: number, candidate: number | null): this {
    return this.save(node, termRecord(term, candidate === null ? null : first(candidate)));
  }

  lead(node: number, term: number, on = true): this {
    return this.note(
      raftConformance.observe(this.all, {
        seq: this.seq++,
        node,
        effect: { type: 'lead', rank: { round: term, node }, on },
      }),
    );
  }

  /** Elects the node with two votes and saves its first entry. */
  elect(node: number, term: number, voter: number, index: number): this {
    return this.vote(node, term, node).vote(voter, term, node).lead(node, term).entries(node, term, [index, term]);
  }

  /** Saves entries from the leader of term `by`. */
  entries(
    node: number,
    by: number,
    ...list: readonly (readonly [index: number, term: number, command?: LogCommand])[]
  ): this {
    return this.save(
      node,
      ...list.map(([index, term, command = commandOf(index)]) => entryRecord(index, { term, leader: 1, command }, by)),
    );
  }

  /** Sends entries with the given terms, starting at index 1. */
  send(node: number, term: number, ...terms: readonly number[]): this {
    const entries = terms.map((of) => ({ term: of, leader: 1, command: NO_OP }));
    const message = { type: 'append-entries', term, prevIndex: 0, prevTerm: 0, entries, commit: 0 } as const;
    return this.note(
      raftConformance.observe(this.all, { seq: this.seq++, node, effect: { type: 'send', to: 3, message } }),
    );
  }

  private note(violation: Violation | null): this {
    if (violation !== null) this.violations.push(violation);
    return this;
  }
}

const newFacts = (): RaftFactBuilder => new RaftFactBuilder();
/** n1 leads in term 1 and has two entries; n2 has both. */
const led = (): RaftFactBuilder => newFacts().elect(1, 1, 2, 1).entries(1, 1, [2, 1]).entries(2, 1, [1, 1], [2, 1]);
/** After `led`, n3 campaigns in term 2 and loses; n2 then leads term 3 and appends an entry. */
const ledAgain = (): RaftFactBuilder => led().vote(3, 2, 3).elect(2, 3, 3, 3);
const members: LogCommand = { type: 'members', members: [first(1), first(2)] };
const snapshot = (upTo: number, term: number): Saved =>
  snapshotRecord({ upTo, term, config: { index: 0, members: NODES.map(first), old: null }, database: null });

describe('the Raft conformance checker accepts valid steps', () => {
  it.each<[string, RaftFactBuilder]>([
    ['a leader and its entries', led()],
    ['the next leader', ledAgain()],
    ['a server adopts a later term', led().vote(3, 1, null)],
    ['a vote after adopting the term', newFacts().vote(1, 1, 1).vote(2, 1, null).vote(2, 1, 1)],
    ['a vote that is saved twice', newFacts().vote(1, 1, 1).vote(2, 1, 1).vote(2, 1, 1)],
    ['a candidate that tries again', newFacts().vote(1, 1, 1).vote(1, 2, 1)],
    [
      'entries of an older term come with a later leader',
      ledAgain().send(2, 3, 1, 1, 3).entries(3, 3, [1, 1], [2, 1], [3, 3]),
    ],
    [
      'a conflicting entry and its successors are replaced',
      ledAgain()
        .entries(1, 1, [3, 1], [4, 1])
        .lead(1, 1, false)
        .vote(1, 3, null)
        .save(1, deletionRecord(4), entryRecord(3, { term: 3, leader: 2, command: commandOf(3) }, 3)),
    ],
    [
      'a snapshot takes the place of its entries',
      led().save(2, snapshot(2, 1), deletionRecord(1), deletionRecord(2)).entries(1, 1, [3, 1]).entries(2, 1, [3, 1]),
    ],
    [
      'a snapshot is installed on an empty log',
      led().save(3, snapshot(2, 1)).entries(1, 1, [3, 1]).entries(3, 1, [3, 1]),
    ],
    [
      'a restart',
      led().start(
        2,
        diskRecord(1, true),
        termRecord(1, first(1)),
        entryRecord(2, { term: 1, leader: 1, command: NO_OP }, 1),
      ),
    ],
    ['a server with a lost disk becomes a new server', led().start(2).save(2, diskRecord(2, false)).vote(2, 1, null)],
    [
      'the two remaining members elect a leader',
      led().entries(1, 1, [3, 1, members]).lead(1, 1, false).vote(1, 2, 1).vote(2, 2, 1).lead(1, 2),
    ],
  ])('the Raft conformance checker accepts: %s', (_, { violations }) => expect(violations).toEqual([]));
});

describe('the Raft conformance checker flags', () => {
  it.each<[string, RaftFactBuilder, string, string]>([
    [
      'a candidate that does not increment its term',
      led().vote(2, 1, 2),
      'Timeout',
      'n2 became a candidate in term 1, which is not a Timeout step: it was in term 1',
    ],
    [
      'a term that no candidate has started',
      newFacts().vote(2, 5, null),
      'UpdateTerm',
      'n2 entered term 5, which is not an UpdateTerm step: nobody had spoken in that term',
    ],
    ['a term that falls', ledAgain().vote(2, 1, null), 'UpdateTerm', 'it was in term 3'],
    ['a vote that is forgotten', led().vote(2, 1, null), 'UpdateTerm', 'it was in term 1'],
    [
      'a second vote in a term',
      newFacts().vote(1, 1, 1).vote(3, 1, 3).vote(2, 1, 1).vote(2, 1, 3),
      'Vote',
      'n2 voted for n3 in term 1, which is not a Vote step: it had voted for n1',
    ],
    ['a vote in a term that is over', ledAgain().vote(3, 2, 1), 'Vote', 'it was in term 3'],
    [
      'a vote for a server that is not a candidate',
      newFacts().vote(1, 1, 1).vote(2, 1, 3),
      'Vote',
      'that is no candidate',
    ],
    [
      'a vote for a shorter log',
      led().vote(3, 2, 3).vote(2, 2, 3),
      'Vote',
      'the log of n3 ended with nothing, and its own ends with entry 2 of term 1',
    ],
    [
      'a vote for a longer log of an older term',
      ledAgain().entries(1, 1, [3, 1], [4, 1]).vote(1, 4, 1).vote(2, 4, 1),
      'Vote',
      'ended with entry 4 of term 1, and its own ends with entry 3 of term 3',
    ],
    [
      'a leader that nobody has voted for',
      newFacts().lead(3, 1),
      'BecomeLeader',
      'n3 leads in term 1, which is not a BecomeLeader step: nobody had saved a vote for it',
    ],
    [
      'a leader with its own vote only',
      newFacts().vote(3, 1, 3).lead(3, 1),
      'BecomeLeader',
      'only n3 had saved a vote for it',
    ],
    [
      'a leader elected by a disk that is lost',
      newFacts().vote(3, 1, 3).start(2).save(2, diskRecord(2, false)).vote(2, 1, 3).lead(3, 1),
      'BecomeLeader',
      'only n3, n2@2 had saved a vote for it',
    ],
    [
      'a leader that overwrites its log',
      led().entries(1, 1, [2, 1, NO_OP]),
      'ClientRequest',
      'n1 saved entry 2 of term 1, which is not a ClientRequest step: it leads in term 1, and its log ended with entry 2',
    ],
    ['a leader that leaves a gap', led().entries(1, 1, [4, 1]), 'ClientRequest', 'its log ended with entry 2'],
    [
      'an entry that the leader does not have',
      led().entries(3, 1, [1, 1], [2, 1], [3, 1]),
      'Append',
      'n3 saved entry 3 of term 1, which is not an Append step: the leader of term 1 has sent none there',
    ],
    [
      'an entry of another term',
      ledAgain().send(2, 3, 1, 1, 3).entries(3, 3, [1, 1], [2, 1], [3, 2]),
      'Append',
      'the leader of term 3 has one of term 3 there',
    ],
    [
      'an entry after a gap',
      led().entries(3, 1, [2, 1]),
      'Append',
      'the leader of term 1 has an entry of term 1, and this server none',
    ],
    [
      'an entry after another that differs',
      ledAgain().elect(1, 4, 3, 3).entries(1, 4, [4, 4]).entries(2, 4, [4, 4]),
      'Append',
      'has an entry of term 4, and this server one of term 3',
    ],
    [
      'an entry that is removed though it does not conflict',
      led().save(2, deletionRecord(2)),
      'Append',
      'n2 removed entry 2',
    ],
    [
      'a disk that has lost its term',
      led().start(2, diskRecord(1, true)),
      'Stutter',
      'n2 restarted in term 0, which is not a Stutter step: its disk had term 1',
    ],
    [
      'a disk that has lost its vote',
      led().start(2, diskRecord(1, true), termRecord(1, null)),
      'Stutter',
      'n2 restarted with no vote, which is not a Stutter step: its disk had a vote for n1',
    ],
    [
      'a disk that has lost an entry',
      led().start(
        2,
        diskRecord(1, true),
        termRecord(1, first(1)),
        entryRecord(1, { term: 1, leader: 1, command: NO_OP }, 1),
      ),
      'Stutter',
      'with a log up to entry 1',
    ],
  ])('the Raft conformance checker flags: %s', (_, { violations }, check, text) => {
    expect(violations[0]).toMatchObject({ check });
    expect(violations[0]!.text).toContain(text);
  });
});
