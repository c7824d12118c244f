import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdtempSync, openSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { outDir } from '#build/setup/paths.mjs';
import { parseRunFile } from '#cluster/run-file/run-file.ts';
import { LINUX, POSIX } from '#test/support/system.ts';
import { SLOW } from '#test/support/tiers.ts';
import { removeData } from '#test/support/disks/live-folders.ts';

const cli = join(outDir, 'cli', 'cli.cjs');
const CTRL_C = '\u0003';
/** A parent process that, like npx and npm, forwards signals that the child also gets from the terminal. */
const launcher = `const child = require('node:child_process').spawn(process.execPath, process.argv.slice(1), { stdio: 'inherit' });
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => child.kill(signal));
child.on('exit', (code) => process.exit(code ?? 99));`;

function scratch(): string {
  const folder = mkdtempSync(join(tmpdir(), 'synod-cli-'));
  onTestFinished(() => removeData(folder));
  return folder;
}

const quoted = (words: readonly string[]): string =>
  words.map((word) => `'${word.replaceAll("'", String.raw`'\''`)}'`).join(' ');

/** Runs a program in a pseudo-terminal, using util-linux `script`. */
function inTerminal(words: readonly string[]): ChildProcess {
  return spawn('script', ['--quiet', '--return', '--command', `exec ${quoted(words)}`, '/dev/null'], { stdio: 'pipe' });
}

async function outputUntil(child: ChildProcess, wanted: RegExp): Promise<() => string> {
  let output = '';
  await new Promise<void>((resolve, reject) => {
    child.on('close', () => reject(new Error(`it ended: ${output}`)));
    child.stdout!.on('data', (chunk: Buffer) => {
      output += chunk.toString();
      if (wanted.test(output)) resolve();
    });
  });
  return () => output;
}

const SUMMARY = /Ended at \d\d:\d\d\.\d{3} of virtual time, after \d+ events\r?\n[^]*digest {3}[0-9a-f]+\r?\n/;
const saved = (path: string) => parseRunFile(readFileSync(path, 'utf8'), 'a.synod');

describe.runIf(LINUX)('in a terminal', () => {
  test.each([
    ['Ctrl+C', []],
    ['Ctrl+C that a launcher hands on as well', ['-e', launcher, '--']],
  ])('%s prints the summary and saves the run', SLOW, async (_name, before) => {
    const path = join(scratch(), 'a.synod');
    const child = inTerminal([process.execPath, ...before, cli, 'run', '--seed', '1', '--out', path]);
    const output = await outputUntil(child, /All five together/);
    child.stdin!.write(CTRL_C);
    const [code] = (await once(child, 'close')) as [number | null];
    expect(output()).toMatch(SUMMARY);
    expect(code).toBe(0);
    expect(saved(path).end.seq).toBeGreaterThan(0);
  });

  test('closing the terminal saves the run', SLOW, async () => {
    const path = join(scratch(), 'a.synod');
    const child = inTerminal([process.execPath, cli, 'run', '--seed', '1', '--out', path]);
    await outputUntil(child, /All five together/);
    child.kill('SIGKILL');
    await expect.poll(() => existsSync(path)).toBe(true);
    expect(saved(path).end.seq).toBeGreaterThan(0);
  });
});

function start(args: readonly string[], options: { readonly env?: NodeJS.ProcessEnv; readonly stdout?: number } = {}) {
  const child = spawn(process.execPath, [cli, ...args], {
    env: options.env ?? process.env,
    stdio: ['ignore', options.stdout ?? 'pipe', 'pipe'],
  });
  let error = '';
  child.stderr!.on('data', (chunk: Buffer) => (error += chunk.toString()));
  return { child, ended: once(child, 'close').then(([code]) => ({ code: code as number | null, error })) };
}

test.runIf(POSIX).each(['SIGTERM', 'SIGHUP'] as const)(
  '%s ends a run with its summary, and saves it',
  SLOW,
  async (signal) => {
    const path = join(scratch(), 'a.synod');
    const { child, ended } = start(['run', '--seed', '1', '--out', path]);
    const output = await outputUntil(child, /n5 started/);
    child.kill(signal);
    expect(await ended).toEqual({ code: 0, error: '' });
    expect(output()).toMatch(SUMMARY);
    expect(saved(path).end.seq).toBeGreaterThan(0);
  },
);

describe('standard output', () => {
  test('a closed pipe ends the run and saves it', SLOW, async () => {
    const path = join(scratch(), 'a.synod');
    const { child, ended } = start(['run', '--seed', '1', '--speed', '16', '--out', path]);
    await outputUntil(child, /n5 started/);
    child.stdout!.destroy();
    expect(await ended).toEqual({ code: 0, error: '' });
    expect(saved(path).end.seq).toBeGreaterThan(0);
  });

  test.runIf(LINUX)('a full disk is reported once, in one sentence', async () => {
    const full = openSync('/dev/full', 'w');
    const { ended } = start(['run', '--until', '5', '--host', 'inline'], { stdout: full });
    closeSync(full);
    const { code, error } = await ended;
    expect(error).toBe('synod: standard output cannot be written: the disk is full. Make room, or use another disk.\n');
    expect(code).toBe(1);
  });
});

test('a run succeeds when TMPDIR does not exist', SLOW, async () => {
  const env = { ...process.env, TMPDIR: join(scratch(), 'nowhere') };
  expect(await start(['run', '--until', '1'], { env }).ended).toEqual({ code: 0, error: '' });
});
