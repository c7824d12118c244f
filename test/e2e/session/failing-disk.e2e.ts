import { readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { POSIX } from '#test/support/system.ts';
import { expect, test } from '../fixtures.ts';

// Windows cannot move a folder that has open files.
if (POSIX)
  test('a failing disk pauses the run, which plays on once the disk works @slow', async ({ launch }) => {
    const app = await launch({ args: ['--seed', '1', '--nodes', '3'] });
    const { page, userData } = app;
    const notice = page.getByText('The run is paused by a problem with this computer');
    // A node that is up has opened its disk.
    for (const node of [1, 2, 3]) await expect(app.node(node)).toHaveAccessibleName(/\bup\b/);
    await app.request('session:command', { type: 'crash', node: 2, point: 'now' });
    const disk = readdirSync(userData, { recursive: true, encoding: 'utf8' }).find((path) =>
      path.endsWith(`${sep}n2`),
    )!;
    const disks = join(userData, dirname(disk));
    renameSync(disks, `${disks}-gone`);
    writeFileSync(disks, '');
    await app.ask('session:command', { type: 'restart', node: 2, disk: 'kept' });
    await expect(notice).toBeVisible();
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();

    rmSync(disks);
    await expect(notice).toHaveCount(0);
    await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
    await app.advance(10);
    await app.expectExactness('This run is exact');
  });
