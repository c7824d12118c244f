/** A run that imitates ZooKeeper is judged by what ZooKeeper promises; any other by linearizability. */
import { describe, expect, it } from 'vitest';
import { HistoryRecorder } from '#cluster/checks/linearizability/history.ts';
import { historyFields, HistoryJudge } from '#scenario/judge/history-verdict.ts';
import { eventsOf } from '../../support/events.ts';
import { played, runOf, unmet } from '../../support/scenarios.ts';
import { SLOW } from '../../support/tiers.ts';

const operate = (at: number, client: string, operation: string, more: string): string =>
  `  - { at: ${at} s, type: request, node: ${client}, request: { type: operate, operation: ${operation}, ${more} } }`;

/** c1 writes twice at the leader, and then `reader` reads at n1, which lags. */
function lagging(head: string, reader: string, { mode = '', config = '', command = '', expected = '' } = {}) {
  return runOf(`synod: 1
title: A follower lags
${head}
nodes: 3
clients: 2
seed: 1
network: { latency: { distribution: constant, min: 50 ms } }
config: { ${config} load: { sessions: 0 } }
commands:
${operate(5, 'c1', 'put x = red', 'server: n3')}
  - { at: 9 s, type: link, from: n3, to: n1, settings: { latency: 3 s } }
${command}
${operate(10, 'c1', 'put x = blue', 'server: n3')}
${operate(11, reader, 'get x', `server: n1${mode}`)}
until: 12 s
${expected}`);
}

function judged(run: ReturnType<typeof runOf>): HistoryJudge {
  const judge = new HistoryJudge(run.header);
  for (const event of eventsOf(played(run).scheduler.log)) judge.take(event);
  return judge;
}

const LIKE = 'like: zookeeper';
const CARELESS = `${LIKE}\nmutant: read-without-asking`;

describe('with like: zookeeper', () => {
  it('a stale read keeps the guarantee, which the verdict names', () => {
    const judge = judged(lagging(LIKE, 'c2')).fork();
    expect(judge.verdict().text).toBe('sequentially consistent, as ZooKeeper promises (3 answered operations)');
    const guarantee = 'ordered sequential consistency';
    expect(historyFields(judge)).toEqual({ linearizability: 'violation', guarantee, guaranteeKept: true });
  });

  it('only an expectation that names linearizability judges that', () => {
    const expected = 'expect: [never a check violated, Linearizability violated, never Linearizability violated]';
    expect(unmet(lagging(LIKE, 'c2', { expected }))).toEqual(['never Linearizability violated']);
  });

  it("a read that misses its client's own write breaks it", () => {
    expect(judged(lagging(CARELESS, 'c1')).verdict()).toMatchObject({
      verdict: 'violation',
      why: 'what clients saw is not sequentially consistent, which ZooKeeper promises',
    });
  });

  it('a read that the run asks to be current must not be stale', () => {
    const command = '  - { at: 9.5 s, type: configure, config: { reads: quorum } }';
    const verdicts = [{}, { mode: ', reads: quorum' }, { config: 'reads: log,' }, { command }].map(
      (options) => judged(lagging(CARELESS, 'c2', options)).verdict().verdict,
    );
    expect(verdicts).toEqual(['linearizable', 'violation', 'violation', 'violation']);
  });

  it('a recorder that forgets a change of the read mode goes back to the earlier one', () => {
    const run = lagging(LIKE, 'c2', { command: '  - { at: 9.5 s, type: configure, config: { reads: quorum } }' });
    const events = eventsOf(played(run).scheduler.log);
    const change = events.findIndex(({ type }) => type === 'configure');
    const recorder = new HistoryRecorder(run.header);
    for (const event of events) recorder.take(event);
    recorder.forget(change);
    for (const event of events.slice(change + 1)) recorder.take(event);
    expect(recorder.history().calls.map(({ isLocal }) => isLocal)).toEqual([undefined, undefined, true]);
  });

  const stormy = (head: string, seed: number) =>
    runOf(`synod: 1
title: Partitions and crashes
${head}
nodes: 5
clients: 4
seed: ${seed}
network: { latency: { distribution: uniform, min: 5 ms, max: 80 ms } }
config: { load: { sessions: 2, pause: 100 ms, nearest: true, keys: 3, reads: 60, transactions: 10 } }
commands:
  - { at: 3 s, type: partition, groups: [[n1, n2, c1, c2], [n3, n4, n5, c3, c4]] }
  - { at: 6 s, type: partition, groups: [[n1, n2, n3, n4, n5, c1, c2, c3, c4]] }
  - { at: 7 s, type: link, from: n5, to: n1, settings: { latency: 2 s } }
  - { at: 10 s, type: crash, node: n2 }
  - { at: 11 s, type: crash, node: c2 }
  - { at: 12 s, type: restart, node: c2 }
  - { at: 13 s, type: crash, node: n5 }
  - { at: 14 s, type: restart, node: n2 }
until: 20 s`);

  it.each([1, 2, 3])(
    'seed %i passes under partitions and crashes, and fails if servers answer anyhow',
    SLOW,
    (seed) => {
      const judge = judged(stormy(LIKE, seed));
      expect([judge.verdict().verdict, judge.linearizability().verdict]).toEqual(['linearizable', 'violation']);
      expect(judged(stormy(CARELESS, seed)).verdict().verdict).toBe('violation');
    },
  );
});

it('without like, a local read must be linearizable', () => {
  const run = lagging('protocol: zab', 'c2', { config: 'reads: local, syncLimit: 10 s,' });
  expect(judged(run).verdict()).toMatchObject({ verdict: 'violation', guarantee: 'linearizability' });
});
