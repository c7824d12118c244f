/** Failures of the computer that precede the window's first frame. */
import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { outDir } from '#build/setup/paths.mjs';
import { sample } from '#test/support/breadth.ts';
import { shellNode } from '#test/support/programs/shell-node.ts';
import type { SynodApp } from '../app.ts';
import { expect, needsPosix, test } from '../fixtures.ts';

const PAUSED = 'The run is paused by a problem with this computer';
const ARGS = ['--seed', '1', '--nodes', '3'];
const NO_THREADS = /too many processes or threads/;

async function expectPaused({ page }: SynodApp, cause: RegExp): Promise<void> {
  await expect(page.getByText(PAUSED)).toBeVisible();
  await expect(page.getByText(cause).first()).toBeVisible();
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect(page.getByText(/are starting|Starting the cluster/)).toHaveCount(0);
}

async function expectNamed(app: SynodApp, cause: RegExp): Promise<void> {
  await expectPaused(app, cause);
  const log = readFileSync(join(app.userData, 'logs', 'errors.log'), 'utf8');
  expect(log).toMatch(cause);
  expect(log).not.toMatch(/\n\s+at /);
}

const failing = (failure: string) => ({ FAILURE: failure, FAILING_AT_ONCE: '1' });

const FAILURES = [
  ['disk ENOSPC', /the disk is full/],
  ['node exits', /thread of \w+ ended by itself/],
  ['disk EIO', /the disk reports an error/],
  ['disk EMFILE', /too many files are open/],
  ['node hangs', /thread of \w+ did not start/],
  ['node cannot-start', NO_THREADS],
  ['router exits', /router's thread ended by itself/],
  ['router hangs', /router's thread failed: it has not responded/],
  ['router cannot-start', NO_THREADS],
  ['replayer exits', /timeline's thread ended by itself/],
  ['replayer hangs', /timeline's thread failed: it has not responded/],
  ['replayer cannot-start', NO_THREADS],
  ['router+replayer exits', /thread ended by itself/],
  ['router+replayer hangs', /thread failed: it has not responded/],
  ['router+replayer cannot-start', NO_THREADS],
] as const;

for (const [failure, cause] of sample(FAILURES, 0, 1))
  test(`the window opens, pauses and names the cause after "${failure}" at the start @slow`, async ({ launch }) => {
    await expectNamed(await launch({ args: ARGS, variables: failing(failure) }), cause);
  });

test("the window names the live page if LevelDB's binary does not load at the start @slow", async ({ launch }) => {
  const app = await launch({ args: ARGS, variables: { npm_config_arch: 'riscv64' } });
  await expectNamed(app, /LevelDB's binary.*synod export --format page/);
});

test('a run whose folder cannot be created at the start plays once it can @slow', async ({ launch, folder }) => {
  writeFileSync(join(folder, 'runs'), '');
  const app = await launch({ args: ARGS, userData: folder });
  await expectNamed(app, /files cannot be kept/);
  rmSync(join(folder, 'runs'));
  await expect(app.page.getByText(PAUSED)).toHaveCount(0);
  await expect(app.page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await app.advance(10);
  await app.expectExactness('This run is exact');
});

test('a data folder that cannot be created is named in the window, and used once it can @slow', async ({
  launch,
  folder,
}) => {
  writeFileSync(join(folder, 'file'), '');
  const app = await launch({ args: ARGS, userData: join(folder, 'file', 'data') });
  await expectPaused(app, /part of the path is a file.*--user-data-dir/);
  await expect(app.page.getByRole('group', { name: 'Headline' })).toContainText('No node has started yet.');
  rmSync(join(folder, 'file'));
  await expect(app.page.getByText(PAUSED)).toHaveCount(0);
  await app.advance(10);
  await app.expectExactness('This run is exact');
  const log = join(app.userData, 'logs', 'errors.log');
  await expect.poll(() => existsSync(log) && readFileSync(log, 'utf8')).toContain('--user-data-dir');
});

for (const [failure, cause] of [
  ['disk ENOSPC', /the disk is full/],
  ['node cannot-start', NO_THREADS],
  ['replayer cannot-start', NO_THREADS],
  ['router+replayer cannot-start', NO_THREADS],
] as const)
  test(`a saved run that meets "${failure}" at the start leaves the window open @long`, async ({ launch, folder }) => {
    const file = join(folder, 'saved.synod');
    const cli = join(outDir, 'cli', 'cli.cjs');
    execFileSync(process.execPath, [cli, 'run', '--until', '5', '--host', 'inline', '--out', file]);
    await expectNamed(await launch({ args: [file], variables: failing(failure) }), cause);
  });

for (const mode of ['lock-step', 'wall-clock'] as const)
  for (const [failure, cause] of [
    ['spawn EMFILE', /too many files are open/],
    ['program cannot-start', NO_THREADS],
    ['router cannot-start', NO_THREADS],
    ['router+replayer cannot-start', NO_THREADS],
    ['router exits', /router's thread ended by itself/],
  ] as const)
    test(`a ${mode} program that meets "${failure}" at the start leaves the window open @long`, async ({
      launch,
      folder,
    }) => {
      needsPosix();
      // The script notes its start in the program's folder, which would be the checkout.
      writeFileSync(join(folder, 'node.sh'), `SYNOD_PROGRAM_DIR='${folder}'\n${shellNode(mode)}`);
      const app = await launch({ args: ['--program', `sh ${join(folder, 'node.sh')}`], variables: failing(failure) });
      await expect(app.page.getByText(cause).first()).toBeVisible();
      if (failure.startsWith('router')) await expect(app.page.getByText(PAUSED)).toBeVisible();
      await expect(app.page.getByText(/are starting|Starting the cluster/)).toHaveCount(0);
      await expect(app.page.getByRole('button', { name: 'New run…' })).toBeEnabled();
      expect(readFileSync(join(app.userData, 'logs', 'errors.log'), 'utf8')).toMatch(cause);
    });
