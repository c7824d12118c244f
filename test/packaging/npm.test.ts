/** The npm package as people have it: installed from a file and from a git address, in folders without the checkout. */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, it } from 'vitest';
import { withVirtualDisplay } from '../../build/setup/display.mjs';
import { LONG } from '../support/breadth.ts';

const checkout = fileURLToPath(new URL('../..', import.meta.url));
const folder = mkdtempSync(join(tmpdir(), 'synod-npm-'));
afterAll(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));

/** As in a shell: nothing of the npm and the test runner that started us. */
const shell = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !/^(?:npm_|VITE|NODE_ENV$|INIT_CWD)/.test(name)),
);

interface Ended {
  readonly code: number;
  readonly out: string;
  readonly error: string;
}

function run(command: string, args: readonly string[], cwd: string, env: NodeJS.ProcessEnv = {}): Promise<Ended> {
  return new Promise((resolve) => {
    execFile(command, args, { cwd, env: { ...shell, ...env }, maxBuffer: 64 * 1024 * 1024 }, (failure, out, error) => {
      resolve({ code: failure === null ? 0 : Number(failure.code ?? 1), out, error });
    });
  });
}

function emptyFolder(name: string): string {
  const path = join(folder, name);
  mkdirSync(path);
  return path;
}

/** @param synod the command, as typed in that folder */
async function expectCommands(synod: readonly [string, ...string[]], cwd: string): Promise<void> {
  const [program, ...first] = synod;
  const ended = await run(
    program,
    [...first, 'run', '--until', '5', '--seed', '7', '--json', '--out', 'run.synod'],
    cwd,
  );
  expect([ended.code, ended.error]).toEqual([0, '']);
  expect(ended.out).toContain('"type":"chosen"');
  for (const words of [
    ['replay', 'run.synod'],
    ['fuzz', '--runs', '3', '--threads', '1'],
  ]) {
    const { code, error } = await run(program, [...first, ...words], cwd);
    expect([words[0], code, error]).toEqual([words[0], 0, '']);
  }
}

it('is installed from a file for the whole machine, and opens the window as well', async () => {
  const packed = await run('npm', ['pack', '--pack-destination', folder], checkout);
  expect(packed.code, packed.error).toBe(0);
  const file = join(
    folder,
    readdirSync(folder).find((name) => name.endsWith('.tgz'))!,
  );
  const prefix = emptyFolder('machine');
  const installed = await run('npm', ['install', '--global', '--prefix', prefix, file], folder);
  expect(installed.code, installed.error).toBe(0);
  const synod = join(prefix, 'bin', 'synod');
  await expectCommands([synod], emptyFolder('somewhere'));

  const data = join(folder, 'data');
  await withVirtualDisplay(async (env: NodeJS.ProcessEnv) => {
    const runtime = dirname(process.env.SYNOD_ELECTRON_PATH!);
    const app = spawn(synod, ['app', '--seed', '7'], {
      cwd: folder,
      env: { ...shell, DISPLAY: env.DISPLAY, SYNOD_USER_DATA: data, ELECTRON_OVERRIDE_DIST_PATH: runtime },
    });
    let said = '';
    for (const stream of [app.stdout, app.stderr]) stream.on('data', (chunk: Buffer) => (said += chunk.toString()));
    const ended = new Promise((done) => app.once('close', done));
    const sessions = join(data, 'sessions');
    // The session is saved once the window is there.
    while (!existsSync(sessions) || readdirSync(sessions).length === 0) {
      if (app.exitCode !== null) throw new Error(`the app ended before it showed a window:\n${said}`);
      await sleep(100);
    }
    app.kill();
    await ended;
  });
});

// npm installs every tool of the build for it, and builds.
if (LONG) {
  it('is installed from a git address in one folder, where NODE_ENV is production', async () => {
    const repository = emptyFolder('repository');
    const git = (cwd: string, ...args: string[]) => execFileSync('git', args, { cwd, encoding: 'utf8' });
    const files = git(checkout, 'ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0');
    for (const name of files.filter((path) => path !== '' && existsSync(join(checkout, path))))
      cpSync(join(checkout, name), join(repository, name));
    git(repository, 'init', '--quiet');
    git(repository, 'add', '--all');
    git(repository, '-c', 'user.name=test', '-c', 'user.email=test@localhost', 'commit', '--quiet', '--message=all');

    const cwd = emptyFolder('project');
    const installed = await run('npm', ['install', `git+file://${repository}`], cwd, { NODE_ENV: 'production' });
    expect(installed.code, installed.error).toBe(0);
    await expectCommands(['npx', '--no', 'synod'], cwd);
  });
}
