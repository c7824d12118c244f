/** Tests the rules of Lamport, *Paxos Made Simple* (2001). */
import { describe, expect, it } from 'vitest';
import { compareBallots } from '#protocols/paxos-family/ballot.ts';
import { NO_VOTE, PaxosTestNode, b, savedBefore, sent } from './paxos-cluster.ts';

const prepare = (round: number, node: number) => ({ type: 'prepare', instance: 1, ballot: b(round, node) }) as const;
const accept = (round: number, node: number, value: string) =>
  ({ type: 'accept', instance: 1, ballot: b(round, node), value }) as const;
const accepted = (round: number, node: number, value: string) =>
  ({ type: 'accepted', instance: 1, ballot: b(round, node), value }) as const;
const promise = (round: number, node: number, vote: object = NO_VOTE) =>
  ({ type: 'promise', instance: 1, ballot: b(round, node), ...NO_VOTE, ...vote }) as const;
const vote = (round: number, node: number, value: string) => ({
  acceptedBallot: b(round, node),
  acceptedValue: value,
});

/** Returns n1 in phase 1 of ballot 1.1 for the value "own", with its own promise counted. */
function proposer(count: number, config: object = {}): PaxosTestNode {
  const subject = new PaxosTestNode(1, count, config);
  subject.proposes('own');
  subject.receives(1, prepare(1, 1));
  subject.receives(1, promise(1, 1));
  return subject;
}

describe('Section 2.1, the problem', () => {
  it('only a proposed value is chosen: an unconstrained proposer proposes its client’s value', () => {
    const effects = proposer(3).receives(2, promise(1, 1));
    expect(sent(effects, 'accept').map(({ message }) => message.value)).toEqual(['own', 'own', 'own']);
  });

  it('a learner learns nothing without a quorum of votes', () => {
    const learner = new PaxosTestNode(1, 5);
    for (const node of [2, 3]) {
      expect(learner.receives(node, accepted(1, 1, 'red')).some(({ type }) => type === 'chosen')).toBe(false);
    }
    const effects = learner.receives(4, accepted(1, 1, 'red'));
    expect(effects).toContainEqual({ type: 'chosen', slot: 1, value: 'red', rank: b(1, 1), quorum: [2, 3, 4] });
  });

  it('each role can run on a separate node', () => {
    const config = { roles: [['proposer'], ['acceptor'], ['learner']] };
    const [p, a, l] = [1, 2, 3].map((id) => new PaxosTestNode(id, 3, config));
    expect(sent(p!.proposes('red'), 'prepare').map(({ to }) => to)).toEqual([2]);
    expect(sent(a!.receives(1, accept(1, 1, 'red')), 'accepted').map(({ to }) => to)).toEqual([3]);
    expect(sent(l!.receives(2, accepted(1, 1, 'red')), 'learned').map(({ to }) => to)).toEqual([1]);
  });
});

describe('Section 2.2, choosing a value', () => {
  it('P1: an acceptor accepts the first proposal it receives, promised or not', () => {
    const acceptor = new PaxosTestNode(2, 3);
    expect(sent(acceptor.receives(1, accept(1, 1, 'red')), 'accepted')).toHaveLength(3);
    expect(acceptor.slot()!.accepted).toEqual({ ballot: b(1, 1), value: 'red' });
  });

  it('P1a: an acceptor accepts a proposal unless it has promised a higher number', () => {
    const acceptor = new PaxosTestNode(2, 3);
    acceptor.receives(3, prepare(2, 3));
    expect(sent(acceptor.receives(1, accept(2, 1, 'red')), 'accepted')).toEqual([]);
    expect(acceptor.slot()!.accepted).toBeNull();
    expect(sent(acceptor.receives(3, accept(2, 3, 'blue')), 'accepted')).toHaveLength(3);
    expect(sent(acceptor.receives(1, accept(3, 1, 'red')), 'accepted')).toHaveLength(3);
  });

  it('an acceptor may accept several proposals, and proposal numbers are totally ordered', () => {
    const acceptor = new PaxosTestNode(2, 3);
    acceptor.receives(1, accept(1, 1, 'red'));
    acceptor.receives(3, accept(1, 3, 'blue'));
    expect(acceptor.slot()!.accepted).toEqual({ ballot: b(1, 3), value: 'blue' });
    const numbers = [b(2, 1), b(1, 3), b(1, 1), b(10, 2)];
    expect([...numbers].sort(compareBallots)).toEqual([b(1, 1), b(1, 3), b(2, 1), b(10, 2)]);
  });

  it('a majority of votes for one value in different proposals does not choose it', () => {
    const learner = new PaxosTestNode(1, 3);
    const effects = [...learner.receives(1, accepted(1, 1, 'red')), ...learner.receives(2, accepted(2, 2, 'red'))];
    expect(effects.some(({ type }) => type === 'chosen')).toBe(false);
  });

  it('P2, P2a, P2b: once a value is chosen, every higher proposal has that value', () => {
    // n1 and n2 choose "red" in ballot 1.1. n3 proposes "blue" and gets promises from n2 and itself.
    const n2 = new PaxosTestNode(2, 3);
    n2.receives(1, prepare(1, 1));
    n2.receives(1, accept(1, 1, 'red'));
    const n3 = new PaxosTestNode(3, 3);
    n3.proposes('blue');
    n3.receives(3, prepare(1, 3));
    n3.receives(3, promise(1, 3));
    const [answer] = sent(n2.receives(3, prepare(1, 3)), 'promise');
    const proposals = sent(n3.receives(2, answer!.message), 'accept');
    expect(proposals.map(({ message }) => message)).toEqual(Array(3).fill(accept(1, 3, 'red')));
  });

  it('P2c: a proposer adopts the value of the highest-numbered proposal that a majority reports', () => {
    const subject = proposer(5);
    // No ballot is below 1.1, so move to a higher one.
    subject.receives(2, { type: 'nack', instance: 1, ballot: b(1, 1), promised: b(6, 5) });
    subject.retries();
    subject.receives(3, promise(7, 1, vote(2, 2, 'low')));
    subject.receives(4, promise(7, 1, vote(5, 2, 'high')));
    const proposals = sent(subject.receives(5, promise(7, 1, vote(3, 3, 'middle'))), 'accept');
    expect(proposals[0]!.message).toEqual(accept(7, 1, 'high'));
  });

  it('P2c: a proposer uses its own value if a majority reports no proposal', () => {
    const proposals = sent(proposer(3).receives(3, promise(1, 1)), 'accept');
    expect(proposals[0]!.message).toEqual(accept(1, 1, 'own'));
  });

  it('an acceptor that has promised accepts no lower proposal', () => {
    const n2 = new PaxosTestNode(2, 3);
    n2.receives(3, prepare(2, 3));
    n2.receives(1, accept(1, 1, 'red'));
    n2.receives(1, accept(2, 1, 'red'));
    expect(n2.slot()!.accepted).toBeNull();
  });

  it('a vote is also a promise: after it, an acceptor accepts no lower proposal', () => {
    const n2 = new PaxosTestNode(2, 3);
    n2.receives(3, accept(2, 3, 'blue'));
    expect(sent(n2.receives(1, accept(1, 1, 'red')), 'accepted')).toEqual([]);
  });

  it('P2c: of two reported proposals of one round, a proposer adopts that of the higher node', () => {
    const subject = proposer(3);
    subject.retries();
    subject.receives(2, promise(2, 1, vote(1, 2, 'low')));
    const proposals = sent(subject.receives(3, promise(2, 1, vote(1, 3, 'high'))), 'accept');
    expect(proposals[0]!.message).toEqual(accept(2, 1, 'high'));
  });
});

describe('Section 2.2, the algorithm', () => {
  it('phase 1a: a proposer picks a number and sends a prepare to the acceptors', () => {
    const effects = new PaxosTestNode(1, 3).proposes('own');
    expect(sent(effects, 'prepare').map(({ to }) => to)).toEqual([1, 2, 3]);
    expect(sent(effects, 'prepare')[0]!.message).toEqual(prepare(1, 1));
  });

  it('phase 1b: an acceptor answers a higher prepare with a promise and its highest-numbered vote', () => {
    const acceptor = new PaxosTestNode(2, 3);
    expect(sent(acceptor.receives(1, prepare(1, 1)), 'promise')).toEqual([{ to: 1, message: promise(1, 1) }]);
    acceptor.receives(1, accept(1, 1, 'red'));
    acceptor.receives(3, accept(2, 3, 'blue'));
    const answer = sent(acceptor.receives(1, prepare(3, 1)), 'promise');
    expect(answer).toEqual([{ to: 1, message: promise(3, 1, vote(2, 3, 'blue')) }]);
  });

  it('phase 1b: an acceptor may ignore a lower or repeated prepare', () => {
    const acceptor = new PaxosTestNode(2, 3, { nacks: false });
    acceptor.receives(3, prepare(2, 3));
    expect(acceptor.receives(1, prepare(2, 1))).toMatchObject([{ type: 'note' }]);
    expect(acceptor.receives(3, prepare(2, 3))).toMatchObject([{ type: 'note' }]);
  });

  it('phase 2a: a proposer sends accepts only after promises from a majority', () => {
    const subject = proposer(5);
    expect(sent(subject.receives(2, promise(1, 1)), 'accept')).toEqual([]);
    expect(sent(subject.receives(2, promise(1, 1)), 'accept')).toEqual([]);
    expect(sent(subject.receives(3, promise(1, 1)), 'accept')).toHaveLength(5);
  });

  it('phase 2a: promises for another proposal number do not count', () => {
    const subject = proposer(3);
    subject.retries();
    expect(sent(subject.receives(2, promise(1, 1)), 'accept')).toEqual([]);
    expect(sent(subject.receives(3, promise(9, 1)), 'accept')).toEqual([]);
  });

  it('phase 2a: accepts also go to acceptors that did not promise', () => {
    const proposals = sent(proposer(3).receives(2, promise(1, 1)), 'accept');
    expect(proposals.map(({ to }) => to)).toEqual([1, 2, 3]);
  });

  it('phase 2b: an acceptor accepts unless it has answered a higher prepare', () => {
    const acceptor = new PaxosTestNode(2, 3);
    acceptor.receives(1, prepare(1, 1));
    expect(sent(acceptor.receives(1, accept(1, 1, 'red')), 'accepted')).toHaveLength(3);
    acceptor.receives(3, prepare(4, 3));
    expect(sent(acceptor.receives(1, accept(3, 1, 'red')), 'accepted')).toEqual([]);
  });

  it('a proposer may abandon a proposal at any time, and begin another with a higher number', () => {
    const subject = proposer(3);
    const next = sent(subject.retries(), 'prepare');
    expect(next[0]!.message).toEqual(prepare(2, 1));
  });

  it('a nack names the higher number, and the proposer abandons its proposal and retries above it', () => {
    const acceptor = new PaxosTestNode(2, 3);
    acceptor.receives(3, prepare(5, 3));
    const [refusal] = sent(acceptor.receives(1, prepare(1, 1)), 'nack');
    expect(refusal!.message.promised).toEqual(b(5, 3));
    const subject = proposer(3);
    subject.receives(2, refusal!.message);
    expect(subject.slot()!.proposing!.phase).toBe('waiting');
    expect(sent(subject.receives(3, promise(1, 1)), 'accept')).toEqual([]);
    expect(sent(subject.retries(), 'prepare')[0]!.message).toEqual(prepare(6, 1));
  });

  it('phase 2a: promises for an abandoned proposal do not count for the next', () => {
    const subject = proposer(3);
    subject.retries();
    expect(sent(subject.receives(2, promise(2, 1)), 'accept')).toEqual([]);
  });

  it('phase 2a: a promise that arrives after the accepts have left changes nothing', () => {
    const subject = proposer(3);
    subject.retries();
    for (const node of [1, 2]) subject.receives(node, promise(2, 1));
    expect(subject.receives(3, promise(2, 1, vote(1, 3, 'late')))).toEqual([]);
  });
});

describe('Section 2.3, learning a chosen value', () => {
  it('an acceptor sends its vote to every learner', () => {
    const votes = sent(new PaxosTestNode(2, 3).receives(1, accept(1, 1, 'red')), 'accepted');
    expect(votes.map(({ to }) => to)).toEqual([1, 2, 3]);
  });

  it('a learner announces a value that it learned from votes, but not one that it was told', () => {
    const learner = new PaxosTestNode(1, 3);
    learner.receives(1, accepted(1, 1, 'red'));
    const told = sent(learner.receives(2, accepted(1, 1, 'red')), 'learned');
    expect(told.map(({ to }) => to)).toEqual([2, 3]);
    const other = new PaxosTestNode(3, 3);
    const effects = other.receives(1, told[0]!.message);
    expect(effects).toEqual([{ type: 'chosen', slot: 1, value: 'red', rank: b(1, 1), quorum: [] }]);
  });

  it('a learner that missed the votes learns the value by querying', () => {
    const known = new PaxosTestNode(1, 3);
    known.receives(1, accepted(1, 1, 'red'));
    known.receives(2, accepted(1, 1, 'red'));
    const late = new PaxosTestNode(3, 3);
    const [question] = sent(late.restarts(), 'query');
    const [answer] = sent(known.receives(3, question!.message), 'learned');
    late.receives(1, answer!.message);
    expect(late.slot()!.chosen).toEqual({ value: 'red', ballot: b(1, 1) });
  });

  it('an acceptor answers a query with its vote if it does not know the chosen value', () => {
    const acceptor = new PaxosTestNode(2, 3);
    acceptor.receives(1, accept(1, 1, 'red'));
    acceptor.restarts();
    const [answer] = sent(acceptor.receives(3, { type: 'query', instance: 1, missing: [1, 0] }), 'accepted');
    expect(answer).toEqual({ to: 3, message: accepted(1, 1, 'red') });
  });

  it('a proposer can discover the chosen value by making a proposal', () => {
    const subject = proposer(3);
    subject.receives(2, { type: 'nack', instance: 1, ballot: b(1, 1), promised: b(2, 2) });
    subject.retries();
    subject.receives(3, promise(3, 1, vote(2, 2, 'red')));
    subject.receives(2, promise(3, 1, vote(2, 2, 'red')));
    subject.receives(2, accepted(3, 1, 'red'));
    const effects = subject.receives(3, accepted(3, 1, 'red'));
    expect(effects.find(({ type }) => type === 'reply')).toMatchObject({ reply: { ok: true, value: 'red' } });
  });
});

describe('Section 2.4, progress', () => {
  it('a preempted proposer retries with a higher number', () => {
    const subject = proposer(3, { backoff: false });
    subject.receives(2, prepare(4, 2));
    expect(subject.slot()!.proposing!.phase).toBe('waiting');
    expect(sent(subject.retries(), 'prepare')[0]!.message).toEqual(prepare(5, 1));
  });

  it("a proposer's backoff is random and grows with each retry", () => {
    const wait = (subject: PaxosTestNode, round: number) => {
      const effects = subject.receives(2, prepare(round, 2));
      const timer = effects.find((effect) => effect.type === 'setTimer');
      subject.retries();
      return timer?.type === 'setTimer' ? timer.after : 0;
    };
    const subject = proposer(3);
    const waits = Array.from({ length: 12 }, (_, i) => wait(subject, 10 * (i + 1)));
    expect(new Set(waits).size).toBeGreaterThan(10);
    expect(Math.min(...waits)).toBeGreaterThanOrEqual(200_000);
    expect(waits[0]).toBeLessThanOrEqual(400_000);
    expect(Math.max(...waits)).toBeGreaterThan(2_000_000);
    expect(Math.max(...waits)).toBeLessThanOrEqual(10_000_000);
  });
});

describe('Section 2.5, the implementation', () => {
  it('an acceptor records its response before it sends it', () => {
    const acceptor = new PaxosTestNode(2, 3);
    expect(savedBefore(acceptor.receives(1, prepare(1, 1)), 'promise')).toBe(true);
    expect(savedBefore(acceptor.receives(1, accept(1, 1, 'red')), 'accepted')).toBe(true);
  });

  it("an acceptor's promise and vote survive a restart", () => {
    const acceptor = new PaxosTestNode(2, 3);
    acceptor.receives(1, accept(1, 1, 'red'));
    acceptor.receives(3, prepare(4, 3));
    acceptor.restarts();
    expect(acceptor.slot()).toMatchObject({ promised: b(4, 3), accepted: { ballot: b(1, 1), value: 'red' } });
    expect(sent(acceptor.receives(1, accept(3, 1, 'red')), 'accepted')).toEqual([]);
    const answer = sent(acceptor.receives(1, prepare(5, 1)), 'promise');
    expect(answer[0]!.message).toEqual(promise(5, 1, vote(1, 1, 'red')));
  });

  it('different proposers use different proposal numbers', () => {
    const numbers = [1, 2, 3].map((id) => sent(new PaxosTestNode(id, 3).proposes('v'), 'prepare')[0]!.message.ballot);
    expect(numbers).toEqual([b(1, 1), b(1, 2), b(1, 3)]);
  });

  it('a proposer saves its number before using it, and does not reuse it after a restart', () => {
    const subject = new PaxosTestNode(1, 3);
    expect(savedBefore(subject.proposes('own'), 'prepare')).toBe(true);
    subject.restarts();
    expect(sent(subject.proposes('own'), 'prepare')[0]!.message).toEqual(prepare(2, 1));
  });

  it('a vote alone survives a restart', () => {
    const acceptor = new PaxosTestNode(2, 3);
    acceptor.receives(1, prepare(1, 1));
    acceptor.receives(1, accept(1, 1, 'red'));
    acceptor.restarts();
    expect(acceptor.slot()!.accepted).toEqual({ ballot: b(1, 1), value: 'red' });
  });
});

describe('Section 3, many instances', () => {
  it('a promise in one instance does not affect another', () => {
    const acceptor = new PaxosTestNode(2, 3);
    acceptor.receives(1, prepare(9, 1));
    const other = { type: 'accept', instance: 2, ballot: b(1, 1), value: 'red' } as const;
    expect(sent(acceptor.receives(1, other), 'accepted')).toHaveLength(3);
  });
});
