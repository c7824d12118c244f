import { expect, test } from 'vitest';
import { unchosenSettings } from '#features/experiments/compare/fairness.ts';
import { setupNotes } from '#features/experiments/compare/model-notes.ts';
import { ComparedCluster } from '#features/experiments/compare/run/cluster.ts';
import { measureRun, repeatSeed } from '#features/experiments/compare/run/repeat.ts';
import { comparisonStartOf } from '#features/experiments/compare/run/start.ts';
import { summariseRepeats } from '#features/experiments/compare/summary.ts';
import { SLOW } from '#test/support/tiers.ts';
import { clustersIn } from '#scenario/comparisons/comparison.ts';

const startsOf = (rest: string) =>
  comparisonStartOf(clustersIn(`synod: 1\ntitle: T\nnodes: 3\n${rest}\n`, 'a.yaml'), null, 1).starts;
const at5 = (command: string) => `clients: 0\ncommands: [{ at: 5 s, type: ${command} }]`;
const CUT = 'partition, groups: [[leader], [n1, n2, n3]]';
const SYSTEMS = 'compare: [{ like: etcd }, { like: zookeeper }]';

function summaryOf(rest: string) {
  const starts = startsOf(rest);
  return summariseRepeats(
    starts,
    Array.from({ length: 10 }, (_, seed) => repeatSeed({ starts, seed, until: 9e6 })),
  );
}

test.each([
  ['[raft, multipaxos]', []],
  ['[raft, zab]', ['transports']],
  ['[raft, zab]\ntransport: tcp', []],
  ['[{ like: etcd }, { like: zookeeper }]', []],
  ['[{ like: etcd }, raft]', ['transports', 'timers']],
  ['[{ like: etcd }, { protocol: raft, timers: classroom, transport: packets }]', []],
  ['[{ protocol: raft, timers: etcd, transport: tcp }, raft]', []],
  ['[{ protocol: raft, timers: etcd }, { protocol: multipaxos, config: { heartbeat: 100 ms } }]', ['timers']],
])('the clusters %j have the unchosen differences %j', (list, differences) => {
  expect(unchosenSettings(startsOf(`compare: ${list}`)).map((text) => text.split(' ')[1])).toEqual(differences);
});

test('etcd wins the failover after a pause of the leader, but only where that was measured', SLOW, () => {
  const { wins, unfair } = summaryOf(`${SYSTEMS}\nregions: three-zones\n${at5('fault, node: leader, fault: freeze')}`);
  expect(unfair).toEqual([]);
  expect(wins).toEqual([[], []]);
  const measured = summaryOf(`${SYSTEMS}\n${at5('fault, node: leader, fault: freeze, settings: { duration: 60 s }')}`);
  expect(measured.wins[0]).toContain('failover');
});

test.each([
  [`compare: [raft, zab]\ntimers: etcd\nnetwork: lan\n${at5(CUT)}`, 'transports differ'],
  [`${SYSTEMS}\nregions: three-continents\n${at5('cut-off-region, region: leader')}`, 'different regions'],
  [`${SYSTEMS}\n${at5('crash, node: n3')}`, 'hit the leader more often'],
])('%j has no winner', SLOW, (rest, why) => {
  expect(summaryOf(rest)).toMatchObject({ wins: [[], []], unfair: [expect.stringContaining(why)] });
});

test.each(['fail-region, region: leader', 'crash, node: leader'])(
  '%s reports the region of the server that is down',
  (command) => {
    for (const start of startsOf(`${SYSTEMS}\nregions: three-continents\n${at5(command)}`)) {
      const run = new ComparedCluster(start);
      run.runUntil(6e6);
      const down = start.header.regions.find(({ nodes }) => !run.measures.world.nodes.get(nodes[0]).up);
      expect(run.measured().regionsHit).toMatchObject([{ region: down.name }]);
    }
  },
);

test.each([
  ['like: etcd', []],
  ['like: etcd\ncommands: [{ at: 1 s, type: configure, config: { reads: local } }]', ['local reads']],
  ['like: zookeeper\nconfig: { load: { sessions: 0 } }', []],
  ['protocol: raft\ntimers: etcd', ['like: etcd']],
  ['protocol: multipaxos\nconfig: { reads: local }', ['local reads']],
  ['like: zookeeper\nconfig: { load: { reads: 0 } }', []],
])('%j gets the notes %j', (rest, notes) => {
  expect(setupNotes(startsOf(rest))).toEqual(notes.map((note) => expect.stringContaining(note)));
});

test.each([
  ['fault, node: leader, fault: freeze, settings: { duration: 500 ms }', 1, 0],
  ['fault, node: leader, fault: freeze, settings: { duration: 4 s }', 2, 1],
  ['fault, node: leader, fault: freeze, settings: { duration: 60 s }', 2, 0],
  ['crash, node: leader', 2, 0],
  [CUT, 2, 0],
])('%s gives %i elections, %i of them needless', (command, elections, needlessElections) => {
  expect(measureRun(startsOf(`like: etcd\n${at5(command)}`)[0], 1, 12e6)).toMatchObject({
    elections,
    needlessElections,
  });
});

test.each([false, true])('closed connections are noted only if the leader keeps its power (power cut: %s)', (power) => {
  const [start] = startsOf(`like: zookeeper\n${at5(`crash, node: leader${power ? ', power: true' : ''}`)}`);
  expect(measureRun(start, 1, 6e6).biases.includes('closed-connections')).toBe(!power);
});
