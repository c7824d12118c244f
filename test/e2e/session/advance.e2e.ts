/** Other window tests rely on `advance` being exact for any stride. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { jsonLines, synod as commandLine } from '#test/released/released.ts';
import { expect, test } from '../fixtures.ts';

test('a run advanced in strides has the same digest as on the command line @slow', async ({ synod, folder }) => {
  await synod.begin({ seed: 1, client: { demo: true, steady: true } });
  for (const seconds of [0.25, 7, 2.75]) await synod.advance(seconds);
  await expect(synod.page.getByRole('timer')).toHaveAttribute('data-us', '10000000');
  const path = join(folder, 'run.synod');
  await synod.chooseFile(path);
  await synod.request('run:save', { as: true });
  const { output } = await commandLine(['run', '--seed', '1', '--until', '10', '--host', 'inline', '--json']);
  expect(JSON.parse(readFileSync(path, 'utf8')).digest).toBe(jsonLines(output).at(-1)!.digest);
});

test('advancing stops at a violation, and refuses more than a minute @long', async ({ person }) => {
  await person.app.openStory('quorums-that-miss');
  await person.app.advance(60);
  await expect(person.page.getByRole('alert', { name: 'A rule is broken' })).toBeVisible();
  expect(await person.clock()).toBeLessThan(10_000);
  expect(await person.app.ask('playback:advance', { by: 61e6 })).toMatchObject({ ok: false });
});
