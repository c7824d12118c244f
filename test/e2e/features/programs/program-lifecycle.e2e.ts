import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runningIn, shellNode, startedIn } from '#test/support/programs/shell-node.ts';
import { programArguments } from '../../app.ts';
import { expect, needsPosix, test } from '../../fixtures.ts';

test('a program started through a second instance dies with the app, and its run is recovered without it @long', async ({
  launch,
  folder,
}) => {
  needsPosix();
  // The program ignores the end of its input, so only the watchdog can stop it.
  writeFileSync(join(folder, 'node.sh'), `${shellNode('wall-clock')}exec sleep 600\n`);
  const userData = join(folder, 'data');
  const app = await launch({ userData });
  const [electron, ...before] = programArguments(userData);
  await once(spawn(electron, [...before, '--program', 'sh node.sh', '--nodes', '3'], { cwd: folder }), 'exit');
  await expect.poll(() => runningIn(folder)).toHaveLength(3);
  await app.request('session:command', { type: 'crash', node: 3 });
  const started = startedIn(folder);
  const main = app.electron.process();
  main.kill('SIGKILL');
  await once(main, 'exit');
  await expect.poll(() => runningIn(folder)).toEqual([]);

  const next = await launch({ userData });
  const [recent] = await next.request('recent:list', undefined);
  expect(await next.request('recent:open', { id: recent!.id })).toMatchObject({ recording: true });
  expect(await next.request('node:inspect', { node: 3 })).toMatchObject({ up: false });
  expect(startedIn(folder)).toEqual(started);
});
