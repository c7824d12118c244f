/** Journals that released versions left behind (test/released) are restored completely. */
import { cpSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from '../fixtures.ts';
import { Person } from '../person.ts';

const files = resolve(import.meta.dirname, '../../released/files');

interface ExpectedRecovery {
  readonly offered: { readonly id: string; readonly title: string; readonly commands: number; readonly at: number };
  readonly branches: readonly { readonly name: string }[];
  readonly restored: { readonly header: unknown; readonly branch: number; readonly title: string };
}

const readJson = (name: string): unknown => JSON.parse(readFileSync(join(files, name), 'utf8'));

for (const name of ['journal-paxos-two-branches', 'journal-multipaxos-scripted']) {
  test(`the released ${name} is restored completely @long`, async ({ launch, folder: userData }) => {
    cpSync(join(files, name), userData, { recursive: true });
    const { offered, restored, branches } = readJson(`${name}.json`) as ExpectedRecovery;
    const app = await launch({ userData });
    const [offer] = await app.request('recent:list', undefined);
    expect(offer).toMatchObject({ id: offered.id, title: offered.title, commands: offered.commands, at: offered.at });
    const info = await app.request('recent:open', { id: offer!.id });
    expect(info).toMatchObject({
      header: restored.header,
      branch: restored.branch,
      title: restored.title,
      readOnly: '',
    });

    const path = join(userData, 'again.synod');
    await app.chooseFile(path);
    await app.request('run:save', { as: true });
    const saved = JSON.parse(readFileSync(path, 'utf8')) as Record<string, unknown>;
    const { version: _version, app: _writer, ...then } = readJson(`${name}-restored.synod`) as Record<string, unknown>;
    expect(saved).toMatchObject(then);
    expect(((saved.branches as unknown[] | undefined) ?? []).length).toBe(branches.length - 1);
  });
}

test('the data folder of engine 4 offers its recent runs, which replay exactly @long', async ({
  launch,
  folder: userData,
}) => {
  cpSync(resolve(files, '../engine-4/data'), userData, { recursive: true });
  const app = await launch({ userData });
  const offers = (await app.request('recent:list', undefined)).toSorted((a, b) => a.at - b.at);
  expect(offers).toMatchObject([
    { commands: 2, at: 26_591_829, branches: 1, closed: true },
    { commands: 9, at: 49_113_552, branches: 2, closed: true },
  ]);
  for (const { id } of offers) {
    expect(await app.request('recent:open', { id })).toMatchObject({ header: { engine: 4 }, readOnly: '' });
    await app.expectExactness('This run is exact');
  }
});

test('the data folder of engine 5 keeps its recent runs, note and lesson progress @long', async ({
  launch,
  folder: userData,
}) => {
  cpSync(resolve(files, '../engine-5/data'), userData, { recursive: true });
  const app = await launch({ userData });
  const { page } = app;
  const offers = (await app.request('recent:list', undefined)).toSorted((a, b) => a.at - b.at);
  expect(offers).toMatchObject([
    { title: 'Prepare, promise, accept, learn', commands: 1, at: 750_000, closed: true },
    { commands: 1, at: 13_812_906, closed: true },
  ]);
  for (const { id } of offers) {
    expect(await app.request('recent:open', { id })).toMatchObject({ header: { engine: 5 }, readOnly: '' });
    await app.expectExactness('This run is exact');
  }
  await expect(page.getByRole('button', { name: /n2 is down/ }).first()).toBeVisible();

  await page.getByRole('button', { name: 'Learn…' }).click();
  const learn = page.getByRole('dialog');
  await expect(learn.getByRole('button', { name: /^Done ?Lesson 1: What a majority/ })).toBeVisible();
  await learn.getByRole('button', { name: /Prepare, promise.* Step 3 of/ }).click();
  await expect(page.getByRole('region', { name: 'Lesson', exact: true })).toContainText('Step 3 of');
});

test('a solution and a comparison of engine 5 open in the window @long', async ({ launch }) => {
  const app = await launch({ args: [resolve(files, '../engine-5/solutions/fewest-cuts/par.synod')] });
  const card = app.page.getByRole('region', { name: 'Challenge' });
  await expect(card).toContainText('Solved, at par');
  await expect(card).toContainText('Par 8 (proved)');
  await app.close();

  const { page } = await launch({ args: [resolve(files, '../engine-5/comparison-on-one.synod')] });
  await expect(page.getByRole('status', { name: 'Note' })).toContainText('Only Raft lost n1');
});

test('the data folder of engine 6 keeps its interrupted run, theme and lesson progress', async ({
  launch,
  folder: userData,
}) => {
  cpSync(resolve(files, '../engine-6/data'), userData, { recursive: true });
  const app = await launch({ userData });
  const offers = await app.request('recent:list', undefined);
  expect(offers).toHaveLength(3);
  await app.request('recent:open', { id: offers.find(({ closed }) => !closed)!.id });
  // The saved positions must outlast their fitting to this window.
  await expect(app.page.getByRole('button', { name: /^Heal/ })).toBeVisible();
  await new Person(app).waitForStillStage();
  const path = join(userData, 'again.synod');
  await app.chooseFile(path);
  await app.request('run:save', { as: true });
  const released = readJson('../engine-6/data-crashed-restored.synod') as object;
  expect(JSON.parse(readFileSync(path, 'utf8'))).toEqual({ ...released, app: expect.any(String) });

  await expect(app.page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await app.page.getByRole('button', { name: 'Learn…' }).click();
  await expect(app.page.getByRole('dialog').getByRole('button', { name: /What a majority.* Step 3 of/ })).toBeVisible();
});
