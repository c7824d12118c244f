/** The replays that check a given state's history accept a legal one, and refuse each illegal step. */
import { describe, expect, it } from 'vitest';
import { replayHistory as replayBallots } from '#protocols/paxos-family/given/replay.ts';
import { replayHistory as replayTerms, type HistoryStep } from '#protocols/raft/given/replay.ts';

describe('Raft', () => {
  const stand = (node: number, ...nodes: number[]): HistoryStep => ({ type: 'stand', node, nodes });
  const copy = (length: number, ...nodes: number[]): HistoryStep => ({ type: 'copy', length, nodes });
  const append: HistoryStep = { type: 'append', nodes: [], length: 2, saved: 2 };
  const replay = (...steps: HistoryStep[]) =>
    replayTerms(
      [
        { term: 1, steps: [stand(1, 2), append, copy(1, 2)] },
        { term: 2, steps },
      ],
      [[1, 2], [1, 2], []].map((log, at) => ({ node: at + 1, term: 2, vote: undefined, log })),
    );

  it('a legal history is worded term by term', () => {
    expect(replay(stand(2, 3), append, copy(2, 1)).steps).toEqual([
      'Term 1: n1 wins with the vote of n2. It appends entries 1 to 2. n2 gets its log up to entry 1.',
      'Term 2: n2 wins with the vote of n3. It appends entry 2. n1 gets its log up to entry 2.',
    ]);
  });

  it.each([
    ['up to date', [stand(2, 1)]],
    ['votes once', [stand(2, 3), stand(1, 3)]],
    ['only a leader appends', [stand(2), append]],
    ['only at a conflict', [stand(2, 3), copy(1, 1)]],
    ['ends in the given state', [stand(2, 3), append]],
  ])('a history is refused by the rule: %s', (rule, steps) => expect(() => replay(...steps)).toThrow(rule));
});

describe('Paxos', () => {
  const [low, high] = [
    { round: 1, node: 1 },
    { round: 2, node: 2 },
  ];
  const acceptors = [low, high, high].map((ballot, at) => ({
    node: at + 1,
    promised: ballot,
    acceptedBallot: ballot,
    acceptedValue: at === 0 ? 'red' : 'blue',
  }));
  const replay = (change: object) =>
    replayBallots(
      [
        { instance: 0, ballot: low, value: 'red', heard: [1, 2], voters: [1] },
        { instance: 0, ballot: high, value: 'blue', heard: [2, 3], voters: [2, 3], ...change },
      ],
      [{ acceptors, proposers: [1, 2, 3], quorum: { type: 'majority' } }],
    );

  it('a legal history is worded ballot by ballot', () => {
    expect(replay({}).steps[1]).toBe(
      'Ballot 2.2: n2 and n3 promise. n2 hears of no vote and proposes blue, which n2 and n3 accept.',
    );
  });

  it.each([
    ['promises of a quorum', { heard: [2] }],
    ['adopts the highest vote', { heard: [1, 2] }],
    ['a ballot has one value', { ballot: low }],
    ['ends in the given state', { voters: [2] }],
  ])('a history is refused by the rule: %s', (rule, change) => expect(() => replay(change)).toThrow(rule));
});
