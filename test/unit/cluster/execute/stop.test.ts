import { expect, test } from 'vitest';
import { ComparedCluster } from '#features/experiments/compare/run/cluster.ts';
import { journalWithLeaderPlaceholders } from '#cluster/script/leader-faults.ts';
import { parseRunFile, runFileText } from '#cluster/run-file/run-file.ts';
import { recordRun } from '#features/experiments/compare/run/repeat.ts';
import { protocols } from '#protocols/kits.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioRun } from '#scenario/start.ts';

const S = 1_000_000;
const STOP = 'at: 3 s, type: crash, node: leader, orderly: true';

function play(commands: string[], seconds: number, head = 'like: etcd\nclients: 0', seed = 1) {
  const text = `synod: 1\ntitle: T\nnodes: 3\n${head}\ncommands: [${commands.map((one) => `{ ${one} }`).join()}]`;
  const run = new ComparedCluster(scenarioRun(parseScenario(text, 'a.yaml'), seed));
  run.runUntil(seconds * S);
  return run;
}
const down = (run: ComparedCluster) => [...run.measures.world.nodes.values()].filter(({ up }) => !up);
const refusals = (run: ComparedCluster) => run.cluster.scheduler.refused.map(({ error }) => error);

test('a stopped leader hands over within milliseconds, and a crashed one costs a timeout', () => {
  const [stopped, crashed] = [play([STOP], 6), play([STOP.replace('true', 'false')], 6)];
  expect(stopped.measured().service.failover.us).toBeLessThan(5000);
  expect(stopped.measured().service.failover.from).toBe(3 * S);
  expect(crashed.measured().service.failover.us).toBeGreaterThan(0.9 * S);
  expect([stopped, crashed].flatMap(down).map(({ isStopped }) => isStopped)).toEqual([true, undefined]);
});

test.each(protocols.map(({ name }) => name))('a server of %s stops and restarts', (name) => {
  const commands = ['at: 1 s, type: crash, node: n2, orderly: true', 'at: 2 s, type: restart, node: n2'];
  expect([1.5, 2.5].map((end) => down(play(commands, end, `protocol: ${name}`)).length)).toEqual([1, 0]);
});

test.each(['type: crash, node: follower', 'type: cut, links: [{ from: follower, to: leader }]'])(
  'the hand-over avoids the follower of "%s"',
  (fault) => {
    const run = play([`at: 2.9 s, ${fault}`, STOP], 3.2);
    expect(run.measured().elections).toBe(2);
  },
);

test('a leader whose successor never takes over stops at the deadline, and cannot restart before', () => {
  const freeze = 'at: 2.9 s, type: fault, node: follower, fault: freeze, settings: { duration: 60 s }';
  const run = play([freeze, STOP, STOP, 'at: 4 s, type: restart, node: leader'], 10);
  expect(down(run)).toEqual([]);
  expect(refusals(run).join()).toMatch(/already stopping.*still handing over/);
  run.runUntil(10 * S + 1);
  expect(down(run)).toHaveLength(1);
});

test('a hand-over survives a checkpoint, and its saved run replays exactly', () => {
  const run = play([STOP, 'at: 3.5 s, type: crash, node: follower'], 3.05);
  const resumed = new ComparedCluster(run.start, {}, { ...run.checkpoint(), journal: run.cluster.run().journal });
  resumed.runUntil(4 * S);
  const saved = parseRunFile(runFileText({ ...recordRun({ ...run.start, seed: 1, until: 4 * S }), app: '1' }), 'a');
  new ComparedCluster(run.start).replayToEnd(saved);
  expect(resumed.cluster.digest).toBe(saved.digest);
});

test('an orderly power cut is refused', () => {
  expect(() => play([`${STOP}, power: true`], 0)).toThrow('an orderly stop has no');
});

test.each([1, 2, 3])('"follower" spares the leader of seed %i, and stays a placeholder in an export', (seed) => {
  const types = ['crash', 'crash', 'crash', 'restart', 'restart', 'restart'];
  const run = play(
    types.map((type) => `at: 3 s, type: ${type}, node: follower`),
    4,
    undefined,
    seed,
  );
  expect(refusals(run)).toEqual(['no follower is running now', 'no server that was crashed as "follower" is down']);
  expect([down(run), run.measured().elections]).toEqual([[], 1]);
  expect(journalWithLeaderPlaceholders(run.cluster.run())).toMatchObject(
    types.map((type) => ({ command: { type, node: 'follower' } })),
  );
});
