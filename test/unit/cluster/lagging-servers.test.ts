/** Steps of a replicated log that meet a server which has missed something. */
import { expect, it } from 'vitest';
import { serverLogs } from '#cluster/world/by-hand/server-logs.ts';
import { eventsOf } from '#test/support/events.ts';
import { Played } from '#test/support/trace.ts';

it('a Raft server refuses a pre-vote for a term that it has passed, and the step says so', () => {
  const played = Played.byHand({ protocol: 'raft', given: { n2: { term: 5 }, n3: { term: 5 } } });
  expect(played.type('n1 times out', 'deliver pre-vote from n1 to n2')).toContain('it is in term 5 already');
});

it('a Multi-Paxos server shows a value that it has learned without voting', () => {
  const played = Played.byHand({ protocol: 'multipaxos' });
  played.type(
    'n1 is elected by n2',
    'n1 is asked to put x = 1',
    'n1 replicates to n2',
    'drop all',
    'all talk',
    'all talk',
  );
  const last = serverLogs(played.world).map(({ entries }) => entries.at(-1));
  expect(last).toMatchObject([true, true, false].map((isSaved) => ({ isSaved, isCommitted: true })));
});

it('after a change of members, a Multi-Paxos leader asks again only for the promises that it lacks', () => {
  const played = Played.byHand({ protocol: 'multipaxos', nodes: 5 });
  played.type('n1 is elected by n2, n3', 'n1 is asked to remove n3', 'n1 replicates to n2, n3', 'drop all');
  const { log } = played.cluster.scheduler;
  const mark = log.mark();
  played.type('n1 replicates to n2');
  expect(eventsOf(log, mark).map(({ type }) => type)).toEqual(['handStep', 'handDone']);
  played.type('n1 replicates to n4');
  expect(played.world.steps.at(-1).messages).toContainEqual(expect.objectContaining({ label: 'promise', from: 4 }));
});
