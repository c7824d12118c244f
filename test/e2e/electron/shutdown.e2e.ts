import { once } from 'node:events';
import { existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, needsPosix, test } from '../fixtures.ts';
import type { SynodApp } from '../app.ts';
import { sample } from '#test/support/breadth.ts';

const signal =
  (...signals: readonly NodeJS.Signals[]) =>
  (app: SynodApp) => {
    for (const name of signals) app.electron.process().kill(name);
  };

/** Signals the whole process group, including Chromium's helpers. */
const signalAll = (name: NodeJS.Signals) => (app: SynodApp) => process.kill(-app.electron.process().pid!, name);

/**
 * Ways to end the app. `closed` means that the app has time to close the run. Each way uses a different number of
 * `nodes`, which identifies its run.
 */
const allWays: readonly [name: string, nodes: number, closed: boolean, end: (app: SynodApp) => unknown][] = [
  [
    'closing the window',
    2,
    true,
    (app) => app.inMain(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.close()),
  ],
  ['SIGTERM', 3, true, signal('SIGTERM')],
  ['SIGHUP', 4, true, signal('SIGHUP')],
  ['Ctrl+C, which npm hands on as well', 5, true, signal('SIGINT', 'SIGINT')],
  ['kill -9', 6, false, signal('SIGKILL')],
  ['a logout', 7, true, signalAll('SIGTERM')],
  ['closing the terminal', 8, true, signalAll('SIGHUP')],
];

const ways = sample(allWays, 0, 3, 4);

test('a run survives the end of the app, and opens from the menu @long', async ({ launch, folder: userData }) => {
  needsPosix();
  for (const [name, nodes, closed, end] of ways) {
    const app = await launch({ userData, args: ['--nodes', String(nodes)] });
    await app.request('session:command', { type: 'crash', node: 2 });
    const gone = once(app.electron.process(), 'exit');
    // The app may exit before it replies.
    void Promise.resolve(end(app)).catch(() => {});
    expect(await gone, name).toEqual(closed ? [0, null] : [null, 'SIGKILL']);
  }
  const last = await launch({ userData, args: ['--nodes', '1'] });
  const found = await last.request('recent:list', undefined);
  expect(found.map(({ name, closed, commands }) => [name, closed, commands])).toEqual(
    ways.map(([, nodes, closed]) => [`Single-decree Paxos, ${nodes} nodes`, closed, 1]).reverse(),
  );
  await last.inMain(({ Menu }) => {
    const { items } = Menu.getApplicationMenu()!.items.find(({ label }) => label === '&File')!.submenu!;
    items
      .find(({ label }) => label === 'Recent Runs')!
      .submenu!.items.at(-1)!
      .click();
  });
  await expect.poll(async () => (await last.request('session:attach', undefined)).header.nodes).toEqual([1, 2]);
  expect((await last.request('node:inspect', { node: 2 })).up).toBe(false);
  await expect.poll(async () => (await last.request('recent:list', undefined)).length).toBe(ways.length - 1);
});

test('the app starts when another machine holds the lock on its data folder @long', async ({
  launch,
  folder: userData,
}) => {
  needsPosix();
  symlinkSync('elsewhere-77', join(userData, 'SingletonLock'));
  const app = await launch({ userData });
  await app.waitForChosen(1);
  expect(existsSync(join(userData, 'machines'))).toBe(true);
});

test('the run continues in the same window when the GPU process dies @long', async ({ launch }) => {
  needsPosix();
  const synod = await launch({ args: ['--seed', '1'] });
  const { run } = await synod.request('session:attach', undefined);
  const pid = await synod.inMain(({ app }) => app.getAppMetrics().find(({ type }) => type === 'GPU')?.pid ?? 0);
  expect(pid).toBeGreaterThan(0);
  process.kill(pid, 'SIGKILL');
  await expect.poll(() => synod.output).toMatch(/the process “.*” ended: killed/);
  await synod.waitForChosen(1);
  expect((await synod.request('session:attach', undefined)).run).toBe(run);
});
