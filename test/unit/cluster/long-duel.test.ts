import { expect, test } from 'vitest';
import { acceptedBy, countVotes, createVotes, readerOf } from '#cluster/world/votes.ts';
import { slotRecord } from '#protocols/paxos/machine/state.ts';
import { headerWith } from '#test/support/trace.ts';

test('after 10,000 ballots, the votes can pass to another thread, and the first ballot can still be completed', () => {
  let votes = createVotes(headerWith({ protocol: 'paxos', nodes: 3 }))!;
  const vote = (node: number, round: number) => {
    const ballot = { round, node: 1 };
    const record = slotRecord(1, { promised: ballot, acceptedBallot: ballot, acceptedValue: 'red' });
    return countVotes(votes, readerOf('paxos')!, node, [record]);
  };
  for (let round = 1; round <= 10_000; round++) vote(1, round);
  votes = structuredClone(votes);
  expect(vote(2, 1)).toMatchObject([{ value: 'red', quorum: [1, 2] }]);
  expect(acceptedBy(votes, 1, 'red', { round: 2, node: 1 })).toEqual([1]);
});
