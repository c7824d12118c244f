import { expect, test } from 'vitest';
import type { InlineCluster } from '#cluster/inline/inline.ts';
import { RunMoment } from '#features/search/futures/moment.ts';
import { IslandFutures } from '#features/search/remedies/futures.ts';
import { noteText } from '#features/search/remedies/report.ts';
import { prefixOf, remediesAt } from '#test/support/remedies.ts';
import { played, runOf } from '#test/support/scenarios.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;
const DEMO =
  'protocol: paxos, config: { adaptiveTimeout: true }, client: { demo: true, steady: true, everyIsland: true }';
const PAXOS = 'protocol: paxos, config: { adaptiveTimeout: false }';
const SPLIT = 'at: 20 s, type: partition, groups: [[n1, n2, n3], [n4, n5]]';
const RED = 'at: 2 s, type: propose, node: n1, value: red';

const runUntil = (seconds: number, setup: string, ...commands: string[]): InlineCluster =>
  played(
    runOf(
      `{ synod: 1, title: T, seed: 1, ${setup}, commands: [${commands.map((one) => `{ ${one} }`)}], until: ${seconds} s }`,
    ),
  );
const leads = (node: string) => `at: 0 s, type: request, node: ${node}, request: { type: campaign }`;
const knives = (at: number, ...pairs: string[]) =>
  pairs.map((pair) => `at: ${at} s, type: cut-pattern, pattern: knife, nodes: [${pair}]`);
const crashes = (...nodes: number[]) => nodes.map((node) => `at: 1 s, type: crash, node: n${node}`);
const helping = (...args: Parameters<typeof remediesAt>): string[] =>
  remediesAt(...args)
    .remedies.flatMap(({ title, verdict }) => (verdict === 'helps' ? title : []))
    .sort();

test('a minority waits for ever unless it is healed, and the later heal of the file is left out', () => {
  const cluster = runUntil(40, DEMO, SPLIT, 'at: 50 s, type: partition, groups: [[n1, n2, n3, n4, n5]]');
  const { island, remedies } = remediesAt(cluster, [[4, 5]]);
  expect(island).toEqual([4, 5]);
  expect(remedies[0]).toMatchObject({ title: 'Heal the partition', verdict: 'helps' });
  // An answer takes two round trips of 1.1 s.
  expect(remedies[0]!.wait! / SECOND).toBeCloseTo(2.2, 0);
  expect(remedies.slice(1).filter(({ wait, verdict }) => wait !== null || verdict === 'helps')).toEqual([]);
});

test('the figure is the mean wait from now, and a request without an answer counts to the end', () => {
  const cluster = runUntil(
    10,
    `${PAXOS}, network: { latency: 100 ms }`,
    'at: 1 s, type: partition, groups: [[n1], [n2, n3, n4, n5]]',
  );
  const futures = new IslandFutures(RunMoment.at(prefixOf(cluster)), [1]);
  expect(futures.play([], 1, 30 * SECOND)).toMatchObject({ meanWait: 30 * SECOND, firstAnswer: null });
  expect(futures.play([{ type: 'partition', groups: [[1, 2, 3, 4, 5]] }], 1, 30 * SECOND).meanWait).toBe(400_000);
});

test.each(['paxos', 'multipaxos', 'raft', 'zab', 'twophase'])(
  'the futures of %s differ in the draws of links and nodes, and each repeats',
  (protocol) => {
    const waitsOn = (network: string): number[] => {
      const cluster = runUntil(
        12,
        `protocol: ${protocol}, nodes: 3, network: ${network}`,
        ...(protocol === 'paxos' || protocol === 'twophase' ? [RED] : []),
      );
      const futures = new IslandFutures(RunMoment.at(prefixOf(cluster)), cluster.scheduler.actors);
      return [1, 2, 1].map((future) => futures.play([], future, 60 * SECOND).meanWait);
    };
    // With a constant latency, only the nodes draw: here the clients of a log, for their operations.
    for (const network of ['{ latency: 400-700 ms }', ...(protocol === 'raft' ? ['{ latency: 500 ms }'] : [])]) {
      const [first, second, again] = waitsOn(network);
      expect([second === first, again === first]).toEqual([false, true]);
    }
  },
);

test('just enough servers are restarted, and so are all', () => {
  const titles = helping(runUntil(20, PAXOS, ...crashes(2, 3, 4), RED));
  expect(titles).toEqual(['Restart n2', 'Restart n2, n3 and n4']);
});

test('a freeze that ends by itself is told by its late first answer, which the mean hides', () => {
  const frozen = [2, 3].map((n) => `at: 15 s, type: fault, node: n${n}, fault: freeze, settings: { duration: 100 s }`);
  const report = remediesAt(runUntil(60, 'protocol: multipaxos, nodes: 3', leads('n1'), ...frozen));
  const unchanged = report.remedies.find(({ verdict }) => verdict === 'baseline')!;
  expect(unchanged.firstAnswer).toBeGreaterThan(55 * SECOND);
  expect(noteText(unchanged, report)).toMatch(/^First answer after [5-7]\d s$/);
});

test('a change with a shorter median that wins too seldom says how often', () => {
  const row = { title: '', detail: '', commands: [], verdict: 'no-help', wait: 5, firstAnswer: 5, wins: 6 } as const;
  const report = { at: 0, horizon: 100, island: [1], remedies: [{ ...row, verdict: 'baseline', wait: 10 } as const] };
  const rows = [row, { ...row, wait: 9 }, { ...row, verdict: 'helps', wins: 8 } as const];
  expect(rows.map((one) => noteText(one, report))).toEqual(['Better in only 6 of 9 futures', '', '']);
});

test('a request that a busy coordinator refuses does not shorten the mean wait', () => {
  const setup =
    'protocol: twophase, nodes: 3, network: { latency: 3 s }, config: { patience: 20 s }, client: { enabled: true }';
  const futures = new IslandFutures(RunMoment.at(prefixOf(runUntil(20, setup))), [1, 2, 3]);
  // Each commit takes one round trip. The first and the last wait are counted only in part.
  expect(futures.play([], 1, 600 * SECOND).meanWait / SECOND).toBeCloseTo(6, 0);
});

test('two faults of which each stands in the way are undone together, and a harmless third stays', () => {
  const clock = 'at: 1 s, type: fault, node: n3, fault: clock, settings: { rate: 2 }';
  const cluster = runUntil(20, `${PAXOS}, nodes: 3, network: { loss: 100 % }`, ...crashes(2, 3), clock, RED);
  expect(helping(cluster)).toEqual(['Restart n2 + No loss']);
});

test.each([
  ['Repair the slow disk of n1', 'at: 1 s, type: fault, node: n1, fault: slow-disk, settings: { sync: 5 s }'],
  ['Repair the clock of n1', 'at: 1 s, type: fault, node: n1, fault: clock, settings: { rate: 16 }'],
  ['Crash and restart n1', 'at: 1 s, type: fault, node: n1, fault: freeze, settings: { duration: 600 s }'],
  ['No loss', 'at: 1 s, type: link, from: n1, both: true, settings: { loss: 100 % }'],
  ['No bandwidth limit', 'at: 1 s, type: network, settings: { bandwidth: { rate: 1 } }'],
  ['No flapping', 'at: 1 s, type: link, from: n1, both: true, settings: { flapping: { down: 90 % } }'],
  ['Latency as before', 'at: 1 s, type: link, from: n1, both: true, settings: { latency: 3 s }'],
  ['Fit the timers', 'at: 1 s, type: network, settings: { latency: 3 s }'],
  ['Timers as before', 'at: 1 s, type: configure, config: { retryAfter: 100 ms }'],
  ['Release the packets', 'at: 1 s, type: hold, on: true'],
])('“%s” is found', (title, fault) => {
  expect(helping(runUntil(20, `${PAXOS}, nodes: 3`, fault, RED))).toContain(title);
});

test('a node that a full disk has ended is repaired and restarted', () => {
  const full = [2, 3].map((node) => `at: 1 s, type: fault, node: n${node}, fault: full-disk, settings: { full: yes }`);
  expect(helping(runUntil(20, `${PAXOS}, nodes: 3`, ...full, RED))).toEqual([
    'Repair the full disk of n2',
    'Repair the full disk of n2 and n3',
  ]);
});

test('nothing helps a healthy run', () => {
  expect(helping(runUntil(20, 'protocol: raft, nodes: 3'))).toEqual([]);
});

test('an island of a log without a client gets one, also over TCP after a long cut', SLOW, () => {
  const cluster = runUntil(400, 'protocol: raft, transport: tcp', SPLIT);
  expect(helping(cluster, [[4, 5]])).toEqual(['Heal the partition']);
});

test('a busy run that recovers late is not played for four times as long', SLOW, () => {
  const setup = 'protocol: raft, transport: tcp, network: lan, timers: auto';
  const { horizon, remedies } = remediesAt(
    runUntil(40, setup, 'at: 2 s, type: partition, groups: [[n1, n2], [n3, n4], [n5]]'),
  );
  expect(remedies[0]).toMatchObject({ title: 'Heal the partition', verdict: 'helps' });
  expect(horizon / remedies[0]!.firstAnswer!).toSatisfy((times: number) => times > 1.4 && times < 2.5);
});

const SLOW_COMMIT = [
  'protocol: twophase, client: { enabled: true }',
  'at: 1 s, type: fault, node: n2, fault: slow-disk, settings: { sync: 2 s }',
  'at: 1 s, type: link, from: n5, both: true, settings: { latency: 3 s }',
] as const;

test('timers that let half of the requests be refused say so, and do not hide the cure of both faults', SLOW, () => {
  const report = remediesAt(runUntil(30, ...SLOW_COMMIT));
  const fitted = report.remedies.find(({ title }) => title === 'Fit the timers')!;
  expect(noteText(fitted, report)).toMatch(/; [45]\d % of the requests fail/);
  expect(report.remedies[0]).toMatchObject({
    title: 'Repair the slow disk of n2 + Latency as before',
    verdict: 'helps',
  });
});

test('crashed servers are restarted without the crash of a frozen one', () => {
  const frozen = 'at: 1 s, type: fault, node: n4, fault: freeze, settings: { duration: 600 s }';
  expect(helping(runUntil(20, PAXOS, ...crashes(2, 3), frozen, RED))).toContain('Restart n2 and n3');
});

test('an aborted transaction is no answer', () => {
  const { remedies } = remediesAt(runUntil(20, 'protocol: twophase, nodes: 3', ...crashes(3), RED));
  expect(remedies.filter(({ verdict }) => verdict === 'helps')).toMatchObject([{ title: 'Restart n3' }]);
  expect(remedies.find(({ verdict }) => verdict === 'baseline')!.wait).toBeNull();
});

// The three partial networks of Ng, Haridi and Carbone, *Omni-Paxos* (EuroSys 2023), section 2.
test.each([
  [
    'a chain',
    ['Heal the link of n2 and n3', 'Pre-vote on'],
    ['protocol: multipaxos, nodes: 3, config: { preVote: false }', leads('n2'), ...knives(20, 'n2, n3')],
  ],
  [
    'a hub whose log is behind',
    ['Heal the cut links', 'Restart C'],
    [
      'protocol: raft, names: [A, B, C, D, E], clients: 1',
      leads('C'),
      ...knives(20, 'A, C'),
      'at: 50 s, type: crash, node: C',
      ...knives(50, 'B, D', 'B, E', 'D, E'),
    ],
  ],
  [
    'a hub that still hears the leader',
    ['Check quorum on', 'Heal the cut links', 'Pre-vote off'],
    [
      'protocol: multipaxos, names: [A, B, C, D, E], clients: 1, config: { checkQuorum: false }',
      leads('C'),
      ...knives(20, 'B, C', 'C, D', 'C, E', 'B, D', 'B, E', 'D, E'),
    ],
  ],
])('what helps %s', SLOW, (_, titles, [setup, ...commands]) => {
  expect(helping(runUntil(150, setup!, ...commands))).toEqual(titles);
});

test.each([
  ['nine rivals', `${DEMO}, nodes: 9`, 'latency: { min: 2 s, max: 3 s }'],
  ['loss', DEMO, 'loss: 30 %, latency: { min: 4 s, max: 7 s }'],
])('on a slow network with %s, the latency as before helps, and longer timers do not', SLOW, (_, setup, network) => {
  const titles = helping(runUntil(120, setup, `at: 30 s, type: network, settings: { ${network} }`));
  expect(titles).toContain('Latency as before');
  expect(titles).not.toContain('Fit the timers');
});

test('a command of the file whose condition has come true is left out of the futures too', () => {
  const heal = 'when: n1 crashes, plus: 20 s, type: restart, node: n1';
  const { remedies } = remediesAt(runUntil(10, `${PAXOS}, nodes: 3`, ...crashes(1, 2), heal), [[3]]);
  expect(remedies.find(({ verdict }) => verdict === 'baseline')).toMatchObject({ wait: null });
});
