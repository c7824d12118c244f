import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { root } from '#build/setup/paths.mjs';
import { jsonLines, synod } from '#test/released/released.ts';
import { PYTHON } from '#test/support/system.ts';
import { SLOW } from '#test/support/tiers.ts';

const cwd = mkdtempSync(join(tmpdir(), 'synod-fuzz-'));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));
const run = (line: string, script?: string) =>
  synod([...line.split(' '), ...(script ? ['--program', `"${process.execPath}" ${script}`] : [])], { cwd });

test('a finding is saved as a run that needs no program, and as a scenario that passes once fixed', SLOW, async () => {
  await run('new . --language javascript');
  const found = await run(
    'fuzz --nodes 1 --without partition,cut,loss,latency --threads 2 --out found --json',
    'node.mjs --bug',
  );
  const { violation, operations, runs, warned } = jsonLines(found.output).at(-1);
  expect([found.code, violation.check, violation.size.commands, runs]).toEqual([
    6,
    'Linearizability',
    4, // A write, a crash, a restart and a read.
    violation.seed,
  ]);
  expect(readFileSync(join(cwd, violation.scenario), 'utf8')).toMatch(/[ "]\.\.[/\\]+node\.mjs/);
  expect(warned).toBe(0);
  expect(operations.share).toBeGreaterThan(0.5);
  expect((await run(`check ${violation.file}`)).code).toBe(6);
  expect((await run(`run ${violation.scenario}`, 'node.mjs --bug')).code).toBe(6);
  expect((await run(`run ${violation.scenario}`, 'node.mjs')).code).toBe(0);
});

test('a program that answers nothing passes neither the fuzzer nor the check', SLOW, async () => {
  const reply = JSON.stringify([{ dest: 'c0', body: { type: 'init_ok', in_reply_to: 1 } }]);
  writeFileSync(
    join(cwd, 'mute.mjs'),
    `process.stdin.on('data', (line) => console.log(line.includes('init') ? '${reply}' : '[]'));`,
  );
  const { violation } = jsonLines((await run('fuzz --nodes 1 --threads 1 --out found --json', 'mute.mjs')).output).at(
    -1,
  );
  expect(violation.check).toBe('Liveness');
  expect(await run(`check ${violation.file}`)).toMatchObject({
    code: 7,
    output: expect.stringContaining('Not passed'),
  });
});

test('invalid output is mentioned even if every check passes', SLOW, async () => {
  const script = `"${join(root, 'test/support/programs/proxy-node.mjs')}" lock-step garbage`;
  expect(await run('fuzz --nodes 1 --threads 1 --runs 1 --without crash', script)).toMatchObject({
    code: 0,
    output: expect.stringContaining('Warning: in 1 run, the program printed invalid lines'),
  });
});

test('a wall-clock program is refused', async () => {
  const reply = JSON.stringify({ src: 'n1', dest: 'c0', body: { type: 'init_ok', in_reply_to: 1 } });
  writeFileSync(join(cwd, 'wall.mjs'), `process.stdin.on('data', () => console.log('${reply}'));`);
  expect(await run('fuzz', 'wall.mjs')).toMatchObject({ code: 2, errors: expect.stringContaining('cannot be fuzzed') });
});

test('synod test prints its stages, and keeps a finding although --out cannot be written', SLOW, async () => {
  const reply = JSON.stringify({ dest: 'c0', body: { type: 'init_ok', in_reply_to: 1 } });
  writeFileSync(
    join(cwd, 'exits.mjs'),
    `process.stdin.on('data', (line) => line.includes('init') ? console.log('${reply}') : process.exit(3));`,
  );
  const { code, output, errors } = await run('test --nodes 1 --json --out exits.mjs/found', 'exits.mjs');
  const lines = jsonLines(output);
  const { verdict, finding } = lines.pop();
  onTestFinished(() => rmSync(dirname(finding.file), { recursive: true }));
  expect([code, verdict]).toEqual([8, 'program-failed']);
  expect(lines.map(({ state }) => state)).toEqual(['failed', 'skipped', 'not run', 'not run', 'not run']);
  expect(errors).toMatch(/^synod: warning: the finding could not be saved in exits.mjs\/found: .*\n$/);
  expect((await run(`replay ${finding.file}`)).code).toBe(8);
});

test('a finding of a deciding program fails again from its scenario, and passes once fixed', SLOW, async () => {
  await run('new decree --paxos --example --language javascript');
  const found = await run('fuzz --nodes 3 --threads 1 --out found --json', 'decree/decree.mjs --bug');
  const { violation } = jsonLines(found.output).at(-1);
  expect([found.code, violation.check]).toEqual([6, 'ProposalSafe']);
  expect((await run(`run ${violation.scenario}`, 'decree/decree.mjs --bug')).code).toBe(6);
  expect((await run(`run ${violation.scenario}`, 'decree/decree.mjs')).code).toBe(0);
});

test('a program that proposes by itself is fuzzed with --clients 0, and told by its quorums', SLOW, async () => {
  const fuzz = (options: string, bug = ' --bug') =>
    synod(
      ['fuzz', ...`--nodes 3 --threads 1 ${options}`.split(' '), '--program', `${PYTHON} self-proposing.py${bug}`],
      {
        cwd: join(root, 'test', 'programs'),
      },
    );
  expect((await fuzz('--only Agreement')).output).toMatch(/add --clients 0.*Nothing was fuzzed for Agreement/s);
  expect((await fuzz('--only Agreement --clients 0 --no-shrink')).output).toMatch(
    /with promise by .*with accepted by .*(n\d) is in both quorums.*’s prepare, on \1 .*proposed the second value/s,
  );
  expect(await fuzz('--clients 0 --runs 2', '')).toMatchObject({
    code: 0,
    output: expect.stringMatching(/2 runs decided\.\nPromiseKept was not checked/),
  });
});
