/** Tests the claims of Howard, Malkhi, Spiegelman, *Flexible Paxos: Quorum Intersection Revisited* (2016). */
import { describe, expect, it } from 'vitest';
import { isSafe } from '#protocols/kit/votes/quorum.ts';
import * as multi from '../support/protocols/multipaxos-server.ts';
import { NO_VOTE, PaxosTestNode, b, sent } from './paxos-cluster.ts';

const prepare = (round: number, node: number) => ({ type: 'prepare', instance: 1, ballot: b(round, node) }) as const;
const promise = (round: number, node: number, vote: object = NO_VOTE) =>
  ({ type: 'promise', instance: 1, ballot: b(round, node), ...NO_VOTE, ...vote }) as const;
const accept = (round: number, node: number, value: string) =>
  ({ type: 'accept', instance: 1, ballot: b(round, node), value }) as const;
const accepted = (round: number, node: number, value: string) =>
  ({ type: 'accepted', instance: 1, ballot: b(round, node), value }) as const;

/** Returns how many promises n1 needs before it sends accepts, or `null` if those in `from` are not enough. */
function promisesNeeded(count: number, quorum: object, from: readonly number[]): number | null {
  const subject = new PaxosTestNode(1, count, { quorum });
  subject.proposes('own');
  const at = from.findIndex((node) => sent(subject.receives(node, promise(1, 1)), 'accept').length > 0);
  return at < 0 ? null : at + 1;
}

/** Returns how many votes a learner needs, or `null` if those in `from` are not enough. */
function votesNeeded(count: number, quorum: object, from: readonly number[]): number | null {
  const subject = new PaxosTestNode(1, count, { quorum });
  const chosen = (node: number) => subject.receives(node, accepted(1, 1, 'red')).some(({ type }) => type === 'chosen');
  const at = from.findIndex(chosen);
  return at < 0 ? null : at + 1;
}

function promiseFrom(acceptor: PaxosTestNode, from: number, round: number) {
  return sent(acceptor.receives(from, prepare(round, from)), 'promise')[0]!.message;
}

describe('FPaxos: only quorums of different phases must intersect', () => {
  const quorum = { type: 'counted', phase1: 4, phase2: 2 };

  it('each phase waits for its own quorum', () => {
    expect(promisesNeeded(5, quorum, [1, 2, 3, 4, 5])).toBe(4);
    expect(votesNeeded(5, quorum, [1, 2, 3, 4, 5])).toBe(2);
  });

  it('disjoint phase-2 quorums choose the same value', () => {
    // n1 and n2 choose "red" in ballot 1.1. n5's phase-1 quorum lacks n1, but n2 reports the value.
    const acceptors = [2, 3, 4, 5].map((id) => new PaxosTestNode(id, 5, { quorum }));
    acceptors[0]!.receives(1, accept(1, 1, 'red'));
    const n5 = acceptors[3]!;
    n5.proposes('blue');
    const proposals = acceptors.flatMap((acceptor) =>
      sent(n5.receives(acceptor.id, promiseFrom(acceptor, 5, 1)), 'accept'),
    );
    expect(proposals.map(({ message }) => message)).toEqual(Array(5).fill(accept(1, 5, 'red')));
    // n3 and n4, which took no part in the first choice, choose it again.
    expect([...n5.receives(3, accepted(1, 5, 'red')), ...n5.receives(4, accepted(1, 5, 'red'))]).toContainEqual({
      type: 'chosen',
      slot: 1,
      value: 'red',
      rank: b(1, 5),
      quorum: [3, 4],
    });
  });

  it('phase-1 quorums may be disjoint: with sizes (2, 4) of 5, either of two disjoint pairs completes phase 1', () => {
    const reverse = { type: 'counted', phase1: 2, phase2: 4 };
    expect(isSafe({ type: 'counted', phase1: 2, phase2: 4 }, [1, 2, 3, 4, 5])).toBe(true);
    expect(promisesNeeded(5, reverse, [1, 2])).toBe(2);
    expect(promisesNeeded(5, reverse, [4, 5])).toBe(2);
    expect(votesNeeded(5, reverse, [1, 2, 3])).toBeNull();
    expect(votesNeeded(5, reverse, [1, 2, 3, 5])).toBe(4);
  });

  it('a proposer still adopts the highest vote that its phase-1 quorum reports', () => {
    const subject = new PaxosTestNode(1, 5, { quorum: { type: 'counted', phase1: 2, phase2: 4 } });
    subject.proposes('own');
    subject.receives(2, { type: 'nack', instance: 1, ballot: b(1, 1), promised: b(3, 3) });
    subject.retries();
    subject.receives(4, promise(4, 1, { acceptedBallot: b(2, 2), acceptedValue: 'low' }));
    const proposals = sent(
      subject.receives(5, promise(4, 1, { acceptedBallot: b(3, 3), acceptedValue: 'high' })),
      'accept',
    );
    expect(proposals[0]!.message).toEqual(accept(4, 1, 'high'));
  });

  it('Multi-Paxos waits for the quorum of each phase too', () => {
    const n1 = new multi.Server(1, 5, { quorum });
    n1.leads([2, 3]);
    expect(n1.replica().leader).toBeNull();
    n1.receives(4, multi.promise(b(1, 1), 1));
    n1.clientAsks({ type: 'begin' });
    expect(multi.learned(n1.receives(5, multi.accepted(b(1, 1), 1)))).toHaveLength(1);
  });

  it('a Multi-Paxos read needs a phase-2 quorum, which the next leader’s phase 1 must meet', () => {
    const n1 = new multi.Server(1, 5, { quorum: { type: 'counted', phase1: 2, phase2: 4 }, reads: 'quorum' });
    const alive = (node: number, round: number) =>
      n1.receives(node, { type: 'alive', ballot: b(1, 1), diskId: 1, round });
    n1.leads([2]);
    for (const node of [2, 3, 4]) alive(node, 1);
    n1.clientAsks({ type: 'get', key: 'x' });
    expect([2, 3, 4].map((node) => multi.sent(alive(node, 2), 'response').length)).toEqual([0, 0, 1]);
  });
});

describe('Majority quorums: phase 2 needs one vote fewer', () => {
  it('with an even number of acceptors, a majority in phase 1 allows half of them in phase 2', () => {
    for (const count of [2, 4, 6, 8]) {
      const acceptors = Array.from({ length: count }, (_, i) => i + 1);
      const half = { type: 'counted', phase1: count / 2 + 1, phase2: count / 2 } as const;
      expect(isSafe(half, acceptors)).toBe(true);
      expect(isSafe({ ...half, phase1: count / 2 }, acceptors)).toBe(false);
      expect(votesNeeded(count, half, acceptors)).toBe(count / 2);
      expect(votesNeeded(count, { type: 'majority' }, acceptors)).toBe(count / 2 + 1);
    }
  });
});

describe('Simple quorums', () => {
  it('quorum sizes are safe exactly when |Q1| + |Q2| > N', () => {
    for (let count = 1; count <= 9; count++) {
      const acceptors = Array.from({ length: count }, (_, i) => i + 1);
      for (let phase1 = 1; phase1 <= count; phase1++) {
        for (let phase2 = 1; phase2 <= count; phase2++) {
          expect(isSafe({ type: 'counted', phase1, phase2 }, acceptors)).toBe(phase1 + phase2 > count);
        }
      }
    }
  });

  it('phase 2 tolerates N − |Q2| failed acceptors, and phase 1 tolerates N − |Q1|', () => {
    const quorum = { type: 'counted', phase1: 9, phase2: 2 };
    expect(votesNeeded(10, quorum, [4, 7])).toBe(2);
    expect(promisesNeeded(10, quorum, [1, 2, 3, 4, 5, 6, 7, 8])).toBeNull();
    expect(promisesNeeded(10, quorum, [1, 2, 3, 4, 5, 6, 7, 8, 10])).toBe(9);
  });
});

describe('Grid quorums: a row for phase 1, a column for phase 2', () => {
  // n1 n2 n3
  // n4 n5 n6
  const quorum = { type: 'grid', rows: 2, columns: 3 };

  it('phase 1 needs promises from a full row', () => {
    expect(promisesNeeded(6, quorum, [4, 5, 6])).toBe(3);
    expect(promisesNeeded(6, quorum, [1, 2, 4, 5])).toBeNull();
  });

  it('phase 2 needs votes from a full column', () => {
    expect(votesNeeded(6, quorum, [2, 5])).toBe(2);
    expect(votesNeeded(6, quorum, [1, 5, 3])).toBeNull();
  });

  it('grid quorums are safe although they are smaller than majorities', () => {
    expect(isSafe({ type: 'grid', rows: 2, columns: 3 }, [1, 2, 3, 4, 5, 6])).toBe(true);
    expect(votesNeeded(6, { type: 'majority' }, [2, 5, 1, 3])).toBe(4);
  });

  it("a later proposer's row intersects the column that chose, so the proposer adopts its value", () => {
    const n5 = new PaxosTestNode(5, 6, { quorum });
    n5.receives(1, accept(1, 1, 'red'));
    const n4 = new PaxosTestNode(4, 6, { quorum });
    n4.proposes('blue');
    n4.receives(4, promise(1, 4));
    n4.receives(6, promise(1, 4));
    const proposals = sent(n4.receives(5, promiseFrom(n5, 4, 1)), 'accept');
    expect(proposals[0]!.message).toEqual(accept(1, 4, 'red'));
  });
});

describe('Safety requires that the quorums of the two phases intersect', () => {
  it('two values are chosen when the quorums do not intersect', () => {
    const quorum = { type: 'counted', phase1: 2, phase2: 2 };
    expect(isSafe({ type: 'counted', phase1: 2, phase2: 2 }, [1, 2, 3, 4])).toBe(false);
    const values = [
      [1, 2],
      [3, 4],
    ].map(([first, second]) => {
      const proposer = new PaxosTestNode(first!, 4, { quorum });
      proposer.proposes(`value of n${first}`);
      proposer.receives(first!, promise(1, first!));
      const [proposal] = sent(proposer.receives(second!, promise(1, first!)), 'accept');
      const { ballot, value } = proposal!.message;
      const vote = { type: 'accepted', instance: 1, ballot, value } as const;
      const effects = [...proposer.receives(first!, vote), ...proposer.receives(second!, vote)];
      return effects.flatMap((effect) => (effect.type === 'chosen' ? [effect.value] : []));
    });
    expect(values).toEqual([['value of n1'], ['value of n3']]);
  });
});
