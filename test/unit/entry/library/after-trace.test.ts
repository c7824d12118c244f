import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runScenario, startCluster } from '../../../../src/index.ts';
import { inProcess } from '#test/released/in-process.ts';
import { jsonLines } from '#test/released/released.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-after-trace-'));
afterAll(() => rmSync(folder, { recursive: true }));

const base = { protocol: 'paxos', nodes: 3, trace: ['n1 prepares 1 for red with n1, n2', 'n1 sends accept to n1'] };

test.each([
  ['a further step', { type: 'step', step: 'n1 sends accept to n2' }],
  ['letting it run', { type: 'by-hand', on: false }],
] as const)('%s changes the verdicts on a trace, also in its replay', async (_, command) => {
  const cluster = await startCluster({ ...base, expect: ['never red chosen', 'red chosen', 'never n2 crashes'] });
  const states = () => cluster.result().expectations.map(({ state }) => state);
  cluster.advance('1 ms');
  expect(states()).toEqual(['met', 'broken', 'met']);
  cluster.command(command);
  cluster.advance('1 s');
  expect(states()).toEqual(['broken', 'met', 'met']);
  await cluster.save(join(folder, 'more.synod'));
  const { output } = await inProcess('replay', join(folder, 'more.synod'));
  expect(jsonLines(output).at(-1)).toMatchObject({ expectations: cluster.result().expectations });
});

test.each([
  ['nothing chosen within 10 s', {}, 7],
  ['nothing chosen', {}, 0],
  ['n1 accepts red within 10 s', {}, 0],
  ['nothing chosen', { until: '5 s', commands: [{ at: '1 ms', type: 'by-hand', on: true }] }, 7],
])('"%s" with %j is warned of only if it needs time that never passed', async (text, fields, code) => {
  const { exitCode, warnings } = await runScenario({ ...base, ...fields, expect: [text] }, { strict: true });
  expect(exitCode).toBe(code);
  expect(warnings.join().includes('was watched for only')).toBe(code === 7);
});

test('a run says that commands and waiting messages follow its trace, and still passes strict', async () => {
  const commands = [{ at: '0 s', type: 'partition', groups: [['n1'], ['n2', 'n3']] }];
  expect(await runScenario({ ...base, commands, until: '1 s' }, { strict: true })).toMatchObject({
    exitCode: 0,
    traceNotes: [expect.stringContaining('the step "partition"'), expect.stringContaining('"drop all"')],
  });
  expect((await runScenario(base)).traceNotes).toBeUndefined();
});

test.each([
  [[], 5],
  [['c1 crashes'], 0],
])('a run says that a client retries after the trace, unless it is down: %j', async (more, code) => {
  const trace = ['n1 wins', 'n1 writes x = 1', 'n1 crashes', 'n2 wins', 'drop all', ...more];
  const scenario = { protocol: 'raft', nodes: 3, trace, until: '30 s', expect: ['never "put x = 1" committed'] };
  const { exitCode, traceNotes = [] } = await runScenario(scenario, { seed: 1 });
  expect([exitCode, traceNotes.join().includes('"c1 crashes"')]).toEqual([code, code === 5]);
});

test('the replay of an impossible step gives only its rule', async () => {
  const out = join(folder, 'impossible.synod');
  await runScenario({ ...base, trace: ['n1 restarts'] }, { out });
  const { output } = await inProcess('replay', out);
  expect(output).toContain('n1 is running');
  expect(output).not.toContain('skipped');
});
