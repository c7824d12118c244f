import { describe, expect, it } from 'vitest';
import { checks } from '#protocols/paxos-family/conformance/actions.ts';
import { paxosConformance, type PaxosConformance } from '#protocols/paxos/checks/conformance.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { NO_BALLOT, type Ballot } from '#protocols/paxos-family/ballot.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import type { PaxosMessage } from '#protocols/paxos/machine/messages.ts';
import { paxos } from '#protocols/paxos/machine/paxos.ts';
import { roundRecord, slotRecord } from '#protocols/paxos/machine/state.ts';
import type { Saved } from '#protocols/kit/protocol.ts';

function ballotOf(name: string): Ballot {
  const [round, node] = name.split('.').map(Number);
  return name === '–' ? NO_BALLOT : { round: round!, node: node! };
}

class PaxosFactBuilder {
  readonly violations: Violation[] = [];
  facts: PaxosConformance;
  private seq = 0;

  constructor(config: object = {}, nodes: readonly number[] = [1, 2, 3], forgets = false) {
    this.facts = paxosConformance.create(nodes, paxos.config(config, nodes), ENGINE_VERSION, forgets);
    for (const node of nodes) this.start(node, []);
  }

  start(node: number, stored: readonly Saved[]): this {
    return this.note(paxosConformance.observe(this.facts, { seq: this.seq++, node, input: { type: 'start', stored } }));
  }

  save(node: number, promised: string, accepted = '–', value = '', instance = 1): this {
    return this.keep(node, [
      slotRecord(instance, { promised: ballotOf(promised), acceptedBallot: ballotOf(accepted), acceptedValue: value }),
    ]);
  }

  keep(node: number, records: readonly Saved[]): this {
    return this.note(
      paxosConformance.observe(this.facts, { seq: this.seq++, node, effect: { type: 'save', records } }),
    );
  }

  prepare(ballot: string, instance = 1): this {
    return this.send(ballotOf(ballot).node, { type: 'prepare', instance, ballot: ballotOf(ballot) });
  }

  promise(node: number, ballot: string, accepted = '–', value = ''): this {
    return this.save(node, ballot, accepted, value).sendPromise(node, ballot, accepted, value);
  }

  sendPromise(node: number, ballot: string, accepted = '–', acceptedValue = ''): this {
    return this.send(node, {
      type: 'promise',
      instance: 1,
      ballot: ballotOf(ballot),
      acceptedBallot: ballotOf(accepted),
      acceptedValue,
    });
  }

  accept(ballot: string, value: string): this {
    return this.send(ballotOf(ballot).node, { type: 'accept', instance: 1, ballot: ballotOf(ballot), value });
  }

  vote(node: number, ballot: string, value: string): this {
    return this.save(node, ballot, ballot, value).sendVote(node, ballot, value);
  }

  sendVote(node: number, ballot: string, value: string): this {
    return this.send(node, { type: 'accepted', instance: 1, ballot: ballotOf(ballot), value });
  }

  /** n1 and n2 choose "red" in ballot 1.1. */
  red(): this {
    return this.prepare('1.1')
      .promise(1, '1.1')
      .promise(2, '1.1')
      .accept('1.1', 'red')
      .vote(1, '1.1', 'red')
      .vote(2, '1.1', 'red');
  }

  private send(node: number, message: PaxosMessage): this {
    return this.note(
      paxosConformance.observe(this.facts, { seq: this.seq++, node, effect: { type: 'send', to: 1, message } }),
    );
  }

  private note(violation: Violation | null): this {
    if (violation !== null) this.violations.push(violation);
    return this;
  }
}

const red = (): PaxosFactBuilder => new PaxosFactBuilder().red();
const counted = (phase1: number, phase2: number): object => ({ quorum: { type: 'counted', phase1, phase2 } });

describe('the Paxos conformance checker accepts valid steps', () => {
  it.each<[string, PaxosFactBuilder]>([
    ['a value is chosen', red()],
    [
      'every message is repeated',
      red()
        .prepare('1.1')
        .sendPromise(2, '1.1')
        .accept('1.1', 'red')
        .sendVote(2, '1.1', 'red')
        .save(2, '1.1', '1.1', 'red'),
    ],
    ['a round is used', red().keep(3, [roundRecord(9)])],
    [
      'a higher ballot proposes the reported value',
      red().prepare('2.3').promise(3, '2.3').promise(2, '2.3', '1.1', 'red').accept('2.3', 'red').vote(3, '2.3', 'red'),
    ],
    [
      'a crash comes between save and send',
      new PaxosFactBuilder().prepare('1.1').save(1, '1.1').promise(2, '1.1').accept('1.1', 'red'),
    ],
    ['a vote where no promise was made', red().vote(3, '1.1', 'red')],
    [
      'a restart with the disk it had',
      red().start(2, [
        roundRecord(3),
        slotRecord(1, { promised: ballotOf('1.1'), acceptedBallot: ballotOf('1.1'), acceptedValue: 'red' }),
      ]),
    ],
    ['a restart of a node that has saved nothing', red().start(3, [])],
    [
      'any quorums that are configured',
      new PaxosFactBuilder(counted(1, 3)).prepare('1.1').promise(1, '1.1').accept('1.1', 'red'),
    ],
  ])('the Paxos conformance checker accepts: %s', (_, told) => expect(told.violations).toEqual([]));

  it('a smaller quorum is used after a reconfiguration', () => {
    const told = new PaxosFactBuilder();
    const config = paxos.config(counted(1, 3), [1, 2, 3]);
    const input = { type: 'request', id: 1, request: { type: 'configure', config } } as const;
    expect(paxosConformance.observe(told.facts, { seq: 3, node: 1, input })).toBeNull();
    expect(told.prepare('1.1').promise(1, '1.1').accept('1.1', 'red').violations).toEqual([]);
  });
});

describe('the Paxos conformance checker flags', () => {
  it.each<[string, PaxosFactBuilder, string, string, readonly number[]]>([
    [
      'a prepare without a ballot',
      new PaxosFactBuilder().prepare('–'),
      'Phase1a',
      'sent a prepare without a ballot',
      [3],
    ],
    [
      'a promise without a prepare',
      new PaxosFactBuilder().promise(2, '1.1'),
      'Phase1b',
      'n2 promised 1.1 in instance 1, which is not a Phase1b step: no 1a of that ballot was sent',
      [3],
    ],
    [
      'a promise of a lower ballot',
      new PaxosFactBuilder().prepare('1.1').prepare('2.3').promise(2, '2.3').promise(2, '1.1'),
      'Phase1b',
      'n2 promised 1.1 in instance 1, which is not a Phase1b step: its maxBal was 2.3, and only a higher ballot is answered',
      [3, 5, 7],
    ],
    [
      'a promise that is not on the disk',
      new PaxosFactBuilder().prepare('1.1').sendPromise(2, '1.1'),
      'Phase1b',
      'the maxBal on its disk is –, and it had not saved that promise',
      [4],
    ],
    [
      'a promise without its vote',
      red().prepare('2.3').save(2, '2.3', '1.1', 'red').sendPromise(2, '2.3'),
      'Phase1b',
      'n2 promised 2.3 and reported no vote in instance 1, which is not a Phase1b step: its last vote is 1.1 "red"',
      [11, 15],
    ],
    [
      'a promise with a vote never cast',
      new PaxosFactBuilder().prepare('2.3').save(2, '2.3').sendPromise(2, '2.3', '1.1', 'red'),
      'Phase1b',
      'it has cast none below that ballot',
      [5],
    ],
    [
      'a promise that takes the vote back',
      red().prepare('2.3').save(2, '2.3'),
      'Phase1b',
      'saved no vote with the promise 2.3 in instance 1',
      [11, 14],
    ],
    [
      'a proposal without a quorum',
      new PaxosFactBuilder().prepare('1.1').promise(1, '1.1').accept('1.1', 'red'),
      'Phase2a',
      'no phase-1 quorum shows that it is safe; the promises of 1.1: n1 reports no vote',
      [4, 6],
    ],
    [
      'a proposal without promises',
      new PaxosFactBuilder().accept('1.1', 'red'),
      'Phase2a',
      'the promises of 1.1: none',
      [3],
    ],
    [
      'a proposal of another value than was reported',
      red().prepare('2.3').promise(3, '2.3').promise(2, '2.3', '1.1', 'red').accept('2.3', 'blue'),
      'Phase2a',
      'n3 proposed 2.3 "blue" in instance 1, which is not a Phase2a step: no phase-1 quorum shows that it is safe; the promises of 2.3: n3 reports no vote, n2 had voted 1.1 "red"',
      [14, 16, 18],
    ],
    [
      'a second proposal at a ballot',
      red().accept('1.1', 'blue'),
      'Phase2a',
      '"red" was proposed at that ballot',
      [8, 13],
    ],
    [
      'a vote without a proposal',
      new PaxosFactBuilder().prepare('1.1').promise(2, '1.1').vote(2, '1.1', 'red'),
      'Phase2b',
      'no 2a of that ballot was sent',
      [6],
    ],
    [
      'a vote for another value',
      red().vote(3, '1.1', 'blue'),
      'Phase2b',
      'the 2a of that ballot is for "red"',
      [8, 13],
    ],
    [
      'a vote below the promise',
      red().prepare('2.3').promise(3, '2.3').vote(3, '1.1', 'red'),
      'Phase2b',
      'n3 voted for 1.1 "red" in instance 1, which is not a Phase2b step: its maxBal was 2.3',
      [14, 16],
    ],
    [
      'a vote that is not on the disk',
      red().sendVote(3, '1.1', 'red'),
      'Phase2b',
      'the last vote on its disk there is no vote',
      [13],
    ],
    [
      'an erased disk',
      red().start(2, []),
      'Stutter',
      'n2 restarted, and its disk has changed in instance 1: its maxBal was 1.1, and the disk holds –',
      [11, 13],
    ],
    [
      'a disk that has lost the vote',
      red().start(2, [slotRecord(1, { promised: ballotOf('1.1'), acceptedBallot: NO_BALLOT, acceptedValue: '' })]),
      'Stutter',
      'its last vote was for 1.1 "red", and the disk holds no vote',
      [11, 13],
    ],
  ])('the Paxos conformance checker flags: %s', (_, { violations }, check, text, events) => {
    expect(violations[0]).toMatchObject({ check, slot: 1, events });
    expect(violations[0]!.text).toContain(text);
  });

  it('the Paxos conformance checker flags a second chosen value when quorums do not intersect, although every step is valid', () => {
    const told = new PaxosFactBuilder(counted(1, 1))
      .prepare('1.1')
      .promise(1, '1.1')
      .accept('1.1', 'red')
      .vote(1, '1.1', 'red');
    told.prepare('1.2').promise(2, '1.2').accept('1.2', 'blue').vote(2, '1.2', 'blue');
    const text =
      'a second value is chosen in instance 1, which is not a step of Consensus: 1.2 "blue" by n2, after 1.1 "red" by n1';
    expect(told.violations).toMatchObject([{ check: 'Consensus', slot: 1, text, events: [7, 13] }]);
  });

  it('the Paxos conformance checker flags violations under the declared check names', () => {
    expect(paxosConformance.checks.map(({ name }) => name)).toEqual([
      'Phase1a',
      'Phase1b',
      'Phase2a',
      'Phase2b',
      'Stutter',
      'Consensus',
    ]);
    expect(checks.every(({ meaning }) => meaning.endsWith('.'))).toBe(true);
  });
});

describe("the checker's state", () => {
  it("the checker's state is not shared with a fork", () => {
    const told = red();
    const fork = paxosConformance.fork(told.facts);
    told.prepare('2.3').promise(3, '2.3');
    told.facts = fork;
    expect(told.sendPromise(3, '2.3').violations).toHaveLength(1);
  });

  it.each([false, true])('an old instance is checked, unless the engine forgets: %s', (forgets) => {
    const told = new PaxosFactBuilder({}, [1, 2, 3], forgets);
    for (let instance = 1; instance <= 2_500; instance++) told.prepare('1.1', instance);
    expect(told.sendPromise(2, '1.1').violations.map(({ check }) => check)).toEqual(forgets ? [] : ['Phase1b']);
  });

  describe('in a long duel', () => {
    /** n1 and n2 promise 200 ballots that propose red. Only n2 votes, and only in the first. */
    function duel(): PaxosFactBuilder {
      const told = new PaxosFactBuilder();
      told.prepare('1.1').promise(1, '1.1').promise(2, '1.1').accept('1.1', 'red').vote(2, '1.1', 'red');
      for (let round = 2; round <= 200; round++) {
        const ballot = `${round}.1`;
        told.prepare(ballot).promise(1, ballot).promise(2, ballot, '1.1', 'red').accept(ballot, 'red');
      }
      return told;
    }
    const checksOf = ({ violations }: PaxosFactBuilder) => violations.map(({ check }) => check);

    it('late promises and votes in low ballots are legal', () => {
      const told = duel().promise(3, '2.1').vote(3, '3.1', 'red').promise(3, '4.1', '3.1', 'red');
      expect(checksOf(told.accept('3.1', 'red').sendVote(2, '1.1', 'red'))).toEqual([]);
    });

    it('a low ballot still has one value', () => {
      expect(checksOf(duel().accept('3.1', 'blue'))).toEqual(['Phase2a']);
      expect(checksOf(duel().save(3, '3.1', '3.1', 'blue'))).toEqual(['Phase2b']);
    });

    it('a vote in a low ballot must still be reported, and still forces its value', () => {
      const next = () => duel().prepare('201.1').promise(1, '201.1');
      expect(checksOf(next().save(2, '201.1', '1.1', 'red').sendPromise(2, '201.1'))).toEqual(['Phase1b']);
      expect(checksOf(next().promise(2, '201.1', '1.1', 'red').accept('201.1', 'blue'))).toEqual(['Phase2a']);
    });

    it('a fork does not see a later promise or vote in a low ballot', () => {
      const told = duel();
      const fork = paxosConformance.fork(told.facts);
      told.promise(3, '2.1').vote(3, '3.1', 'red');
      told.facts = fork;
      expect(checksOf(told.sendPromise(3, '2.1').sendVote(3, '3.1', 'red'))).toEqual(['Phase1b', 'Phase2b']);
    });
  });
});
