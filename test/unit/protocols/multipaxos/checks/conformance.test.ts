import { describe, expect, it } from 'vitest';
import { multipaxosConformance } from '#protocols/multipaxos/checks/conformance.ts';
import type { LogConformance } from '#protocols/multipaxos/checks/conformance-state.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import type { Ballot } from '#protocols/paxos-family/ballot.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { NO_OP, type LogCommand, type Member } from '#protocols/log-service/command.ts';
import type { MultiPaxosMessage } from '#protocols/multipaxos/machine/messages.ts';
import { multipaxos } from '#protocols/multipaxos/machine/multipaxos.ts';
import {
  ballotRecord,
  bornRecord,
  logRecord,
  roundRecord,
  snapshotRecord,
} from '#protocols/multipaxos/machine/records.ts';
import type { Saved } from '#protocols/kit/protocol.ts';
import { commandOf } from '#test/support/oracles/live-forms.ts';

const [RED, BLUE] = [commandOf(0), commandOf(1)];
const WINDOW = 2;

function ballotOf(name: string): Ballot {
  const [round, node] = name.split('.').map(Number);
  return { round: round!, node: node! };
}

type Votes = Readonly<Record<number, readonly [ballot: string, command: LogCommand]>>;

class MultiPaxosFactBuilder {
  readonly violations: Violation[] = [];
  readonly log: LogConformance;
  private seq = 0;

  constructor(config: object = {}, nodes: readonly number[] = [1, 2, 3]) {
    this.log = multipaxosConformance.create(
      nodes,
      multipaxos.config({ window: WINDOW, ...config }, nodes),
      ENGINE_VERSION,
    );
    for (const node of nodes) this.start(node, []).save(node, bornRecord(1, true));
  }

  start(node: number, stored: readonly Saved[]): this {
    return this.note(
      multipaxosConformance.observe(this.log, { seq: this.seq++, node, input: { type: 'start', stored } }),
    );
  }

  save(node: number, ...records: readonly Saved[]): this {
    return this.note(
      multipaxosConformance.observe(this.log, { seq: this.seq++, node, effect: { type: 'save', records } }),
    );
  }

  send(node: number, message: MultiPaxosMessage): this {
    return this.note(
      multipaxosConformance.observe(this.log, { seq: this.seq++, node, effect: { type: 'send', to: 1, message } }),
    );
  }

  /** The candidate saves a promise for its own ballot and sends a prepare. */
  campaign(ballot: string, from = 1): this {
    const { round, node } = ballotOf(ballot);
    return this.save(node, roundRecord(round), ballotRecord(ballotOf(ballot))).send(node, {
      type: 'prepare',
      ballot: ballotOf(ballot),
      from,
    });
  }

  promise(node: number, ballot: string, votes: Votes = {}): this {
    return this.save(node, ballotRecord(ballotOf(ballot))).sendPromise(node, ballot, votes);
  }

  sendPromise(
    node: number,
    ballot: string,
    votes: Votes = {},
    { from = 1, next = 0, edge = 0, diskId = 1 } = {},
  ): this {
    const items = Object.entries(votes).map(([slot, [at, command]]) => ({
      slot: Number(slot),
      ballot: ballotOf(at),
      command,
    }));
    return this.send(node, { type: 'promise', ballot: ballotOf(ballot), diskId, from, items, next, edge, upTo: edge });
  }

  propose(ballot: string, slot: number, command: LogCommand): this {
    const { node } = ballotOf(ballot);
    return this.accept(ballot, slot, command).save(node, logRecord(slot, { ballot: ballotOf(ballot), command }));
  }

  accept(ballot: string, slot: number, command: LogCommand): this {
    return this.send(ballotOf(ballot).node, { type: 'accept', ballot: ballotOf(ballot), slot, command, upTo: 0 });
  }

  /**
   * Saves and sends a vote.
   * @param raises also saves the vote's ballot as the new promise
   */
  vote(node: number, ballot: string, slot: number, command: LogCommand, raises = false, diskId = 1): this {
    const record = logRecord(slot, { ballot: ballotOf(ballot), command });
    this.save(node, ...(raises ? [ballotRecord(ballotOf(ballot)), record] : [record]));
    return this.send(node, { type: 'accepted', ballot: ballotOf(ballot), slot, diskId });
  }

  /** n1 leads in ballot 1.1, with the promise of n2. */
  led(): this {
    return this.campaign('1.1').promise(2, '1.1');
  }

  /** n1 proposes the command in ballot 1.1, and n2 votes for it. */
  chosen(slot: number, command: LogCommand): this {
    return this.propose('1.1', slot, command).vote(2, '1.1', slot, command);
  }

  private note(violation: Violation | null): this {
    if (violation !== null) this.violations.push(violation);
    return this;
  }
}

const led = (): MultiPaxosFactBuilder => new MultiPaxosFactBuilder().led();
const members = (...list: readonly (readonly [node: number, diskId: number])[]): LogCommand => ({
  type: 'members',
  members: list.map(([node, diskId]): Member => ({ node, diskId })),
});
const snapshot = (upTo: number): Saved =>
  snapshotRecord({
    upTo,
    ballot: ballotOf('1.1'),
    configs: [{ from: 1, members: [1, 2, 3].map((node) => ({ node, diskId: 1 })) }],
    database: null,
  });
/** n3 has lost its disk, and is a member again with its new disk from slot 3 on. */
const replaced = (): MultiPaxosFactBuilder =>
  led()
    .chosen(1, members([1, 1], [2, 1], [3, 2]))
    .chosen(2, NO_OP)
    .start(3, [])
    .save(3, bornRecord(2, false));

describe('the Multi-Paxos conformance checker accepts valid steps', () => {
  it.each<[string, MultiPaxosFactBuilder]>([
    ['slots are chosen by one phase 1', led().chosen(1, RED).chosen(2, BLUE)],
    [
      'a single server',
      new MultiPaxosFactBuilder({}, [1])
        .save(1, roundRecord(1), ballotRecord(ballotOf('1.1')))
        .save(1, logRecord(1, { ballot: ballotOf('1.1'), command: RED })),
    ],
    ['a vote raises the ballot of one that did not promise', led().propose('1.1', 1, RED).vote(3, '1.1', 1, RED, true)],
    [
      'a promise follows a vote in the same ballot',
      led()
        .propose('1.1', 1, RED)
        .vote(3, '1.1', 1, RED, true)
        .sendPromise(3, '1.1', { 1: ['1.1', RED] }),
    ],
    [
      'a promise is repeated with newer votes',
      led()
        .chosen(1, RED)
        .sendPromise(2, '1.1', { 1: ['1.1', RED] }),
    ],
    [
      'a promise in pieces',
      led()
        .chosen(1, RED)
        .chosen(2, BLUE)
        .campaign('2.3')
        .save(2, ballotRecord(ballotOf('2.3')))
        .sendPromise(2, '2.3', { 1: ['1.1', RED] }, { next: 2 })
        .sendPromise(2, '2.3', { 2: ['1.1', BLUE] }, { from: 2 }),
    ],
    [
      'a new leader proposes the reported votes, then new commands',
      led()
        .chosen(1, RED)
        .campaign('2.3')
        .promise(2, '2.3', { 1: ['1.1', RED] })
        .propose('2.3', 1, RED)
        .propose('2.3', 2, BLUE),
    ],
    [
      'votes covered by a snapshot are discarded and not reported',
      led()
        .chosen(1, RED)
        .save(2, snapshot(1), logRecord(1, null))
        .campaign('2.3', 2)
        .save(2, ballotRecord(ballotOf('2.3')))
        .sendPromise(2, '2.3', {}, { edge: 1 }),
    ],
    [
      'a restart from a snapshot',
      led()
        .chosen(1, RED)
        .save(2, snapshot(1), logRecord(1, null))
        .start(2, [bornRecord(1, true), ballotRecord(ballotOf('1.1')), snapshot(1)]),
    ],
    [
      'a server with a lost disk becomes a new acceptor',
      led().chosen(1, RED).start(2, []).save(2, bornRecord(2, false)),
    ],
    [
      'a new disk votes from the slot in which it becomes a member',
      replaced().propose('1.1', 3, RED).vote(3, '1.1', 3, RED, true, 2),
    ],
  ])('the Multi-Paxos conformance checker accepts: %s', (_, told) => expect(told.violations).toEqual([]));

  it('a membership change takes effect `window` slots after its own slot', () => {
    const told = led()
      .chosen(1, members([1, 1]))
      .chosen(2, RED);
    expect(told.campaign('2.1').violations).toEqual([]);
    expect(told.propose('2.1', 3, BLUE).violations).toEqual([]);
    expect(told.log.chosenUpTo).toBe(3);
  });
});

describe('the Multi-Paxos conformance checker flags', () => {
  it.each<[string, MultiPaxosFactBuilder, string, number, string]>([
    [
      'a promise without a prepare',
      new MultiPaxosFactBuilder().promise(2, '1.1'),
      'Phase1b',
      0,
      'n2 promised 1.1, which is not a Phase1b step: no 1a of that ballot was sent',
    ],
    [
      'a ballot that is used again after a restart',
      led()
        .start(1, [bornRecord(1, true)])
        .campaign('1.1'),
      'Stutter',
      0,
      'its maxBal was 1.1, and the disk holds –',
    ],
    [
      'a promise of a lower ballot',
      led().campaign('2.3').promise(2, '2.3').promise(2, '1.1'),
      'Phase1b',
      0,
      'its maxBal was 2.3',
    ],
    [
      'a promise that is not on the disk',
      new MultiPaxosFactBuilder().campaign('1.1').sendPromise(2, '1.1'),
      'Phase1b',
      0,
      'the maxBal on its disk is –',
    ],
    [
      'a promise of another disk',
      new MultiPaxosFactBuilder()
        .campaign('1.1')
        .save(2, ballotRecord(ballotOf('1.1')))
        .sendPromise(2, '1.1', {}, { diskId: 2 }),
      'Phase1b',
      0,
      'n2@2 announced a promise',
    ],
    [
      'a promise without a vote',
      led().chosen(1, RED).campaign('2.3').promise(2, '2.3'),
      'Phase1b',
      1,
      'n2 promised 2.3 and reported no vote in slot 1, which is not a Phase1b step: its last vote is 1.1 "c1.1#1 put x = v1"',
    ],
    [
      'a promise without the votes above the first',
      led()
        .chosen(1, RED)
        .chosen(2, BLUE)
        .campaign('2.3')
        .promise(2, '2.3', { 1: ['1.1', RED] }),
      'Phase1b',
      2,
      'reported no vote in slot 2',
    ],
    [
      'a promise with a vote never cast',
      led()
        .campaign('2.3')
        .promise(2, '2.3', { 4: ['1.1', RED] }),
      'Phase1b',
      4,
      'it has cast none below that ballot',
    ],
    [
      'a proposal without a quorum',
      new MultiPaxosFactBuilder().campaign('1.1').propose('1.1', 1, RED),
      'Phase2a',
      1,
      'no phase-1 quorum shows that it is safe; the promises of 1.1: n1 reports no vote',
    ],
    [
      'a no-op over a reported vote',
      led()
        .chosen(1, RED)
        .campaign('2.3')
        .promise(2, '2.3', { 1: ['1.1', RED] })
        .propose('2.3', 1, NO_OP),
      'Phase2a',
      1,
      'n3 proposed 2.3 "no-op" in slot 1',
    ],
    [
      'a second proposal in a slot',
      led().chosen(1, RED).accept('1.1', 1, BLUE),
      'Phase2a',
      1,
      'was proposed at that ballot',
    ],
    [
      'a promise from a disk that is no longer a member',
      replaced().chosen(3, RED).campaign('2.3').propose('2.3', 4, BLUE),
      'Phase2a',
      4,
      'no phase-1 quorum',
    ],
    ['a vote without a proposal', led().vote(2, '1.1', 1, RED), 'Phase2b', 1, 'no 2a of that ballot was sent'],
    [
      'a vote below the promise',
      led().propose('1.1', 1, RED).campaign('2.3').promise(2, '2.3').vote(2, '1.1', 1, RED),
      'Phase2b',
      1,
      'its maxBal was 2.3',
    ],
    [
      'a vote that does not raise the ballot on the disk',
      led().propose('1.1', 1, RED).vote(3, '1.1', 1, RED),
      'Phase2b',
      1,
      'in ballot 1.1 in slot 1 and saved no promise',
    ],
    [
      'a vote that is not on the disk',
      led()
        .propose('1.1', 1, RED)
        .send(2, { type: 'accepted', ballot: ballotOf('1.1'), slot: 1, diskId: 1 }),
      'Phase2b',
      1,
      'the last vote on its disk there is no vote',
    ],
    [
      'a vote discarded before a snapshot covers it',
      led().chosen(1, RED).save(2, logRecord(1, null)),
      'Stutter',
      1,
      'not in its snapshot: that ends at slot 0',
    ],
    [
      'a disk that has lost a vote',
      led()
        .chosen(1, RED)
        .start(2, [bornRecord(1, true), ballotRecord(ballotOf('1.1'))]),
      'Stutter',
      1,
      'and the disk holds no vote there',
    ],
  ])('the Multi-Paxos conformance checker flags: %s', (_, { violations }, check, slot, text) => {
    expect(violations[0]).toMatchObject({ check, slot });
    expect(violations[0]!.text).toContain(text);
  });

  it('the Multi-Paxos conformance checker flags a second chosen value when quorums do not intersect, although every step is valid', () => {
    const told = new MultiPaxosFactBuilder({ quorum: { type: 'counted', phase1: 1, phase2: 1 } })
      .campaign('1.1')
      .propose('1.1', 1, RED);
    told.campaign('1.2').propose('1.2', 1, BLUE);
    expect(told.violations.map(({ check, slot }) => [check, slot])).toEqual([['Consensus', 1]]);
    expect(told.violations[0]!.events).toHaveLength(2);
  });
});

it('the checker remembers old slots, and a fork shares no state', () => {
  const told = led();
  for (let slot = 1; slot <= 2_500; slot++) told.chosen(slot, RED);
  const fork = multipaxosConformance.fork(told.log);
  expect(told.chosen(2_501, BLUE).accept('1.1', 50, BLUE).violations).toMatchObject([{ check: 'Phase2a', slot: 50 }]);
  expect([told.log.chosenUpTo, fork.chosenUpTo]).toEqual([2_501, 2_500]);
});
