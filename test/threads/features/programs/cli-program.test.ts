import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { outDir, root } from '#build/setup/paths.mjs';
import { LINUX, POSIX } from '#test/support/system.ts';
import { SLOW } from '#test/support/tiers.ts';
import { removeData } from '#test/support/disks/live-folders.ts';

const cli = join(outDir, 'cli', 'cli.cjs');
const folder = mkdtempSync(join(tmpdir(), 'synod-cli-'));
const options = { cwd: folder, env: { ...process.env, TMPDIR: folder, TEMP: folder } };
mkdirSync(join(folder, 'my'));
copyFileSync(join(root, 'test/support/programs/proxy-node.mjs'), join(folder, 'my/node.mjs'));
afterAll(() => removeData(folder));

async function ended(child: ChildProcess, cue?: { readonly on: RegExp; readonly act: () => void }) {
  let [out, err] = ['', ''];
  child.stdout!.on('data', (chunk: Buffer) => {
    const wasSeen = cue?.on.test(out);
    out += chunk.toString();
    if (!wasSeen && cue?.on.test(out)) cue.act();
  });
  child.stderr!.on('data', (chunk: Buffer) => (err += chunk.toString()));
  const [code] = await once(child, 'close');
  return { code, out, err };
}

const start = (line: string, program?: string) =>
  spawn(process.execPath, [cli, ...line.split(' '), ...(program === undefined ? [] : ['--program', program])], options);
const synod = (line: string, program?: string) => ended(start(line, program));
const summaryOf = (out: string) => JSON.parse(out.trim().split('\n').at(-1)!);

function scenario(name: string, program: string): string {
  writeFileSync(
    join(folder, 'my', name),
    `synod: 1\ntitle: Mine\nprogram: ${program}\nnodes: 1\nseed: 1\nuntil: 3 s\n`,
  );
  return `my/${name}`;
}

test.runIf(POSIX)('a wall-clock run is recorded until Ctrl+C, and replays to the same verdict', SLOW, async () => {
  const child = start('run --nodes 2 --first-name n0 --json --out a.synod', 'node my/node.mjs wall-clock');
  const live = await ended(child, { on: /"type":"return".*done/, act: () => child.kill('SIGINT') });
  const { program, digest } = summaryOf(live.out);
  expect(program).toMatchObject({ verdict: 'passed', exactness: { state: 'recorded' }, failures: [] });
  const again = await synod('replay a.synod --json');
  expect(summaryOf(again.out)).toMatchObject({ program, digest, exact: true });
  expect([live.code, again.code]).toEqual([0, 0]);
  for (const line of ['why a.synod --slot 1', 'explore --from a.synod'])
    expect(await synod(line)).toMatchObject({ code: 2, err: expect.stringContaining('cannot be copied') });
});

test('a saved run and a finding hold the home folder as ~, and still start the program', SLOW, async () => {
  const env = { ...options.env, HOME: folder, USERPROFILE: folder };
  const atHome = (line: string, program: string) =>
    ended(spawn(process.execPath, [cli, ...line.split(' '), '--program', program], { cwd: folder, env }));
  const program = `node "${join(folder, 'my', 'node.mjs')}" lock-step`;
  expect(await atHome('run --nodes 1 --seed 1 --until 1 --out home.synod', program)).toMatchObject({ code: 0 });
  expect(await atHome('fuzz --runs 3 --seed 1 --out home-found', `${program} stale`)).toMatchObject({ code: 6 });
  const files = ['home.synod', ...readdirSync(join(folder, 'home-found')).map((name) => `home-found/${name}`)];
  const texts = files.map((name) => readFileSync(join(folder, name), 'utf8'));
  expect(texts.length).toBeGreaterThan(2);
  expect(texts.filter((text) => text.includes(basename(folder)))).toEqual([]);
  const { command } = JSON.parse(texts[0]!).header.config;
  expect(await atHome('run --nodes 1 --seed 1 --until 1', command)).toMatchObject({ code: 0 });
});

test.each([
  ['garbage', 0, /warning {2}n1 .*hello[^]*program {2}exact[^]*Linearizable; \d+ of/],
  [
    'random',
    4,
    /NOT EXACT: two processes of n1 answered line 1 differently\n +input .*init[^]*\nFailed: the program is not deterministic/,
  ],
  ['stale', 6, /Not linearizable; \d+ of/],
  ['mute', 7, /stderr {3}The last lines.*\n.* n1 \| n1 got [^]*Not passed: 0 of \d+ operations answered/],
])('a lock-step program with the flaw %s exits with %i', SLOW, async (flaw, code, text) => {
  const result = await synod(
    'run --nodes 1 --clients 3 --seed 1 --until 5 --only checks',
    `node my/node.mjs lock-step ${flaw}`,
  );
  expect(result).toMatchObject({ code, out: expect.stringMatching(text) });
});

test.each([
  ['run --nodes 1 --clients 3 --seed 1 --until 5', 'stale', 6],
  ['run --nodes 1 --seed 1 --until 2', '', 0],
  ['run --nodes 1', 'mute', 7],
  ['test --nodes 1 --threads 1', '', 7],
])('with its output closed, %s %s exits with %i', SLOW, async (line, flaw, code) => {
  const child = start(line, `node my/node.mjs lock-step ${flaw}`);
  child.stdout.destroy();
  expect((await ended(child)).code).toBe(code);
});

test('a program that exits ends the run, which is kept with its standard error', SLOW, async () => {
  const { code, out } = await synod('run --nodes 1', 'node my/node.mjs wall-clock exit');
  expect(out).toMatch(/FAILED {3}n1 at .*exited with code 3[^]*n1 got init/);
  const { code: again } = await synod(
    `replay ${/saved .*[\\/](synod-\w+[\\/]failed.synod)/.exec(out)![1]} --stderr logs`,
  );
  expect([code, again]).toEqual([8, 8]);
  expect(readFileSync(join(folder, 'logs/n1.log'), 'utf8')).toMatch(/^[\d:.]+ {2}n1 got init\n/);
});

test('a missing program still gives a summary and a file', SLOW, async () => {
  const { code, out, err } = await synod('run --json --out missing.synod', './missing');
  expect([code, err]).toEqual([8, expect.stringContaining('n1 (./missing): ')]);
  const { program } = summaryOf(out);
  expect(program).toMatchObject({ started: false, verdict: 'unanswered', failures: [{ node: 1, at: 0 }] });
  expect(summaryOf((await synod('replay missing.synod --json')).out)).toMatchObject({ program, exact: true });
  expect((await synod('replay missing.synod')).out).toMatch(/\(did not start\)[^]*program {2}did not start/);
});

test.runIf(LINUX)('a scenario file starts its program only after the user answers yes in a terminal', async () => {
  const trace = join(folder, 'started');
  const file = scenario('touch.yaml', `touch "${trace}"`);
  function answering(answer: string) {
    const child = spawn('script', ['-qec', `"${process.execPath}" "${cli}" run ${file}`, '/dev/null'], options);
    return ended(child, { on: /\[y\/N\]/, act: () => child.stdin.write(answer) });
  }
  expect(await synod(`run ${file}`)).toMatchObject({ code: 2, err: expect.stringContaining("add --program 'touch") });
  expect(await answering('\n')).toMatchObject({ code: 2, out: expect.stringContaining(trace) });
  expect((await synod(`run ${file}`, 'node my/node.mjs lock-step')).code).toBe(0);
  expect(existsSync(trace)).toBe(false);
  await answering('y\n');
  expect(existsSync(trace)).toBe(true);
});

test("a --program that repeats the scenario's command finds the program in the scenario's folder", SLOW, async () => {
  const command = 'node node.mjs lock-step';
  expect((await synod(`run ${scenario('synod.yaml', command)}`, command)).code).toBe(0);
});

test('the command after a lack of service fails until the program is fixed', SLOW, async () => {
  const stuck = 'node my/node.mjs lock-step stuck';
  const { out } = await synod('test --nodes 1 --threads 1 --out found', stuck);
  const line = /After an edit: .*synod\S* (run .*)/.exec(out)![1]!.replace(/ --program ".*"/, '');
  expect(await synod(line, stuck)).toMatchObject({ code: 7, out: expect.stringContaining('Service stopped') });
  const fixed = await synod(`${line} --until 10`, 'node my/node.mjs lock-step');
  expect(fixed).toMatchObject({ code: 0, out: expect.stringContaining('Passed: no check was violated') });
});
