/** The test that also runs on macOS and Windows (.github/workflows/systems.yml). */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from './fixtures.ts';
import { Person } from './person.ts';

test('a start, a drag, a fork and a save', async ({ launch, folder }) => {
  const app = await launch({ userData: join(folder, 'données de Zoë') });
  const person = new Person(app);
  const { page } = app;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  // Hosted machines have screens as small as 1024 × 768.
  await app.resize(1000, 620);
  await person.begin({ seed: 1, nodes: 3, client: {} });
  await app.advance(5);

  await person.dragOffIsland(3);
  await app.expectIslands([[1, 2], [3]]);
  await app.advance(5);

  await person.menu('step-back');
  await expect(page.getByRole('button', { name: 'Go live' })).toBeVisible();
  await person.menu('fork');
  await expect(page.getByRole('button', { name: 'Go live' })).toBeHidden();

  const path = join(folder, 'my run.synod');
  await app.chooseFile(path);
  await person.menu('save');
  await expect.poll(async () => (await app.request('session:info', undefined))?.file).toBe('my run.synod');

  // These steps exercise the file system: a restart reopens the node's LevelDB, and a second save replaces a file.
  for (const type of ['crash', 'restart'] as const) await app.request('session:command', { type, node: 1 });
  await app.advance(1);
  await app.request('run:save', { as: false });
  expect(JSON.parse(readFileSync(path, 'utf8'))).toMatchObject({
    commands: ['partition', 'crash', 'restart'].map((type) => ({ command: { type } })),
    branch: { id: 2, parent: 1 },
  });

  expect(await app.request('run:open', undefined)).toMatchObject({ branch: 2, readOnly: '' });
  expect(await app.request('recent:list', undefined)).toMatchObject([{ branches: 2, closed: true, lost: '' }]);
});
