/** The built library with real processes, in a script of its own, so that any output or leftover handle shows. */
import { execFile } from 'node:child_process';
import { resolve } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import { root } from '#build/setup/paths.mjs';
import { breadth } from '#test/support/breadth.ts';
import { undeclaredFields } from '#test/support/library-types.ts';
import { EXAMPLES } from '#test/support/programs/program-bugs.ts';
import { SLOW } from '#test/support/tiers.ts';

const cwd = resolve(EXAMPLES, 'javascript');

async function evaluate(expression: string) {
  const script = `import { runScenario, testProgram } from 'synod';
    const cwd = ${JSON.stringify(cwd)};
    const value = await ${expression};
    console.log(JSON.stringify({ value, handlers: process.listenerCount('SIGINT') }));`;
  const { stdout, stderr } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', script], {
    cwd: root,
  });
  const { value, handlers } = JSON.parse(stdout);
  expect({ stderr, handlers }).toEqual({ stderr: '', handlers: 0 });
  return value;
}

test('a scenario runs a program from another folder, and a program that does not start is a result', SLOW, async () => {
  const results = await evaluate(`Promise.all([
    ...['node raft.mjs', 'node missing.mjs'].map((program) => runScenario({ nodes: 3, seed: 1, until: '5 s' }, { program, cwd })),
    testProgram('node missing.mjs', { cwd }),
  ])`);
  expect(results).toMatchObject([
    { exitCode: 0, program: { verdict: 'passed' } },
    { exitCode: 8, program: { failures: [{ node: 1 }] } },
    { exitCode: 8, verdict: 'program-failed' },
  ]);
  expect(undeclaredFields({ RunResult: results.slice(0, 2), TestResult: results.slice(2) })).toEqual([]);
});

test('a program that reports no leader is not passed in silence', async () => {
  const crash = { when: 'a node leads', type: 'crash', node: 'n1' };
  const scenario = { nodes: 1, seed: 1, until: '1 s', commands: [crash], expect: ['never leader changes'] };
  const result = await evaluate(
    `runScenario(${JSON.stringify(scenario)}, { program: 'node node.mjs', cwd, strict: true })`,
  );
  expect(result).toMatchObject({
    exitCode: 7,
    program: { verdict: 'passed' },
    warnings: [
      '"crash n1" when a node leads never ran: this had not happened by the end',
      '"never leader changes" may test nothing, because the program never reported a leader',
    ],
  });
  expect(undeclaredFields({ RunResult: [result] })).toEqual([]);
});

test('threads give the events and the warnings of the inline host', SLOW, async () => {
  const commands = [1, 2].map((node) => ({ when: 'a node leads', type: 'crash', node }));
  const scenario = JSON.stringify({ protocol: 'paxos', nodes: 3, seed: 1, until: '4 s', client: {}, commands });
  const [inline, threads] = await evaluate(
    `Promise.all(['inline', 'threads'].map((host) => runScenario(${scenario}, { host })))`,
  );
  expect(inline.warnings).toEqual([expect.stringContaining('before the condition was armed')]);
  expect(threads).toEqual(inline);
});

test('a cancelled test rejects, and lets the script end', SLOW, async () => {
  const call = `testProgram('node raft.mjs', { cwd, seconds: 3600, threads: 1, signal: AbortSignal.timeout(500) })`;
  expect(await evaluate(`${call}.catch((error) => error.name)`)).toBe('TimeoutError');
});

test.each(breadth([], ['node node.mjs']))('the correct program %s passes', SLOW, async (program) => {
  expect(await evaluate(`testProgram('${program}', { cwd })`)).toMatchObject({
    exitCode: 0,
    verdict: 'passed',
    finding: null,
  });
});
