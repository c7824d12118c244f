import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SessionInfo } from '#cluster/events/frames.ts';
import type { Branch, TimelineUpdate } from '#cluster/replay/timeline.ts';
import { expect, test } from '../fixtures.ts';
import { programArguments, type SynodApp } from '../app.ts';

const session = (app: SynodApp): Promise<SessionInfo> => app.request('session:attach', undefined);
const crash = (app: SynodApp, node: number) => app.request('session:command', { type: 'crash', node });

async function listen(app: SynodApp): Promise<void> {
  await app.page.evaluate(() => {
    const told: Record<string, unknown> = {};
    Object.assign(window, { told });
    for (const channel of ['timeline', 'branches', 'task'] as const) {
      window.synod.on(channel, (message) => void (told[channel] = message));
    }
  });
}

function latestMessage<T>(app: SynodApp, channel: 'timeline' | 'branches' | 'task'): Promise<T | undefined> {
  return app.page.evaluate(
    (name) => (window as unknown as { told: Record<string, unknown> }).told[name],
    channel,
  ) as Promise<T | undefined>;
}

async function waitForExact(app: SynodApp, run: number): Promise<TimelineUpdate> {
  await expect
    .poll(async () => {
      const news = await latestMessage<TimelineUpdate>(app, 'timeline');
      return news?.run === run && news.seq > 0 ? news.exactness.state : 'none';
    })
    .toBe('exact');
  return (await latestMessage<TimelineUpdate>(app, 'timeline'))!;
}

const title = (app: SynodApp) => app.inMain(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.getTitle());

interface SavedRunFields {
  readonly digest: string;
  readonly end: { readonly at: number; readonly seq: number };
  readonly commands: readonly { readonly seq: number }[];
}
const read = (path: string): SavedRunFields => JSON.parse(readFileSync(path, 'utf8')) as SavedRunFields;

async function saveSomething(app: SynodApp, path: string): Promise<SavedRunFields> {
  await app.begin({ seed: 7, client: {} });
  await app.advanceToChosen(1);
  await crash(app, 2);
  await app.chooseFile(path);
  expect(await app.request('run:save', { as: true })).toBe('broken.synod');
  return read(path);
}

test('a saved run reopens with the same events, and continues @long', async ({
  person: { app: first },
  launch,
  folder,
}) => {
  const path = join(folder, 'broken.synod');
  const saved = await saveSomething(first, path);
  expect(saved.commands).toHaveLength(1);
  expect(await title(first)).toBe('broken.synod – Synod');
  await crash(first, 3);
  expect(await title(first)).toBe('• broken.synod – Synod');

  const second = await launch({ args: [path] });
  const info = await session(second);
  expect(info).toMatchObject({
    file: 'broken.synod',
    readOnly: '',
    playback: { playing: false },
    header: { seed: 7 },
  });
  await listen(second);
  await session(second);
  const news = await waitForExact(second, info.run);
  expect(news.seq).toBe(saved.end.seq);
  expect(news.marks.filter(({ kind }) => kind === 'crash').map(({ node }) => node)).toEqual([2]);
  expect(await second.request('run:save', { as: false })).toBe('broken.synod');
  expect(read(path)).toMatchObject({ digest: saved.digest, end: saved.end, commands: saved.commands });
  expect((await second.request('node:inspect', { node: 2 })).up).toBe(false);
  await second.request('session:command', { type: 'restart', node: 2 });
  await second.advance(10);
  await expect
    .poll(async () => (await latestMessage<TimelineUpdate>(second, 'timeline'))!.seq)
    .toBeGreaterThan(saved.end.seq + 50);
  await waitForExact(second, info.run);
});

test('a failed save names the folder and the reason, and leaves no file @long', async ({ synod, folder }) => {
  await synod.chooseFile(join(folder, 'nowhere', 'run.synod'));
  const answer = await synod.ask('run:save', { as: true });
  expect(answer).toMatchObject({ ok: false });
  if (!answer.ok) {
    expect(answer.error).toContain(
      `“run.synod” could not be saved in ${join(folder, 'nowhere')}: that folder does not exist`,
    );
    expect(answer.error).toContain('Create it, or use another folder.');
  }
  expect(readdirSync(folder)).toEqual([]);
  expect((await session(synod)).file).toBe('');
});

test('a run file that was edited by hand opens read-only, with the reason @long', async ({
  person: { app },
  folder,
}) => {
  const path = join(folder, 'broken.synod');
  const saved = await saveSomething(app, path);
  writeFileSync(path, readFileSync(path, 'utf8').replace(saved.digest, '0123456789abcdef'));
  const info = await app.request('run:open', undefined);
  expect(info!.readOnly).toContain('differs from the events in the file');
  expect(await app.ask('playback:set', { playing: true })).toEqual({ ok: false, error: info!.readOnly });
  expect(await app.ask('session:command', { type: 'crash', node: 1 })).toEqual({ ok: false, error: info!.readOnly });
  expect(await app.ask('branch:fork', { run: info!.run, seq: 5 })).toMatchObject({ ok: false });
  expect(await app.ask('run:save', { as: true })).toMatchObject({ ok: false });
  const moment = await app.request('timeline:seek', { run: info!.run, seq: 5, before: 5, after: 5 });
  expect(moment).toMatchObject({ run: info!.run, seq: 5, events: { count: 5 }, ahead: { count: 5 } });
});

test('an invalid run file is refused with its line, and the current run stays @long', async ({ synod, folder }) => {
  const { run } = await session(synod);
  const path = join(folder, 'bad.synod');
  writeFileSync(path, '{\n  "synod": "run",\n  "version": 1,\n  "header": 3\n}\n');
  await synod.chooseFile(path);
  const answer = await synod.ask('run:open');
  expect(answer).toMatchObject({ ok: false });
  if (!answer.ok) expect(answer.error).toContain('bad.synod, line');
  expect((await session(synod)).run).toBe(run);
});

test('after SIGKILL, the app restores the session with all its branches @slow', async ({ launch, folder }) => {
  const userData = join(folder, 'data');
  const first = await launch({ userData, args: ['--seed', '7'] });
  await first.begin({ seed: 7, client: {} });
  await first.advanceToChosen(1);
  await crash(first, 2);
  const { run } = await session(first);
  await listen(first);
  await session(first);
  const news = await waitForExact(first, run);
  await first.request('branch:fork', { run, seq: Math.floor(news.seq / 2) });
  const place = await crash(first, 3);
  const gone = once(first.electron.process(), 'exit');
  first.electron.process().kill('SIGKILL');
  await gone;

  const second = await launch({ userData });
  const [offer, ...others] = await second.request('recent:list', undefined);
  expect(others).toEqual([]);
  expect(offer).toMatchObject({ name: 'Single-decree Paxos, 5 nodes', commands: 1, at: place.at, closed: false });
  await listen(second);
  const info = await second.request('recent:open', { id: offer!.id });
  expect(info).toMatchObject({ branch: 2, readOnly: '', playback: { playing: false }, header: { seed: 7 } });
  expect(
    (await waitForExact(second, info.run)).marks.filter(({ kind }) => kind === 'crash').map(({ node }) => node),
  ).toEqual([3]);
  expect(
    (await latestMessage<Branch[]>(second, 'branches'))!.map(({ id, parent, current }) => [id, parent, current]),
  ).toEqual([
    [1, null, false],
    [2, 1, true],
  ]);
  await second.request('branch:switch', { branch: 1 });
  expect((await second.request('node:inspect', { node: 2 })).up).toBe(false);
  expect(await second.request('recent:list', undefined)).toEqual([]);
  await second.close();

  const third = await launch({ userData });
  expect(await third.request('recent:list', undefined)).toMatchObject([{ closed: true, branches: 2 }]);
});

test('a past moment can be forked, the branches switched and compared, and every step undone @long', async ({
  synod,
}) => {
  await listen(synod);
  const { run } = await session(synod);
  await synod.advanceToChosen(1);
  const place = await crash(synod, 2);
  await synod.advance(10);
  // A seek must pause a playing run.
  await synod.playAt(1);
  await expect
    .poll(async () => (await latestMessage<TimelineUpdate>(synod, 'timeline'))?.seq ?? 0)
    .toBeGreaterThan(place.seq + 30);
  const moment = await synod.request('timeline:seek', { run, seq: place.seq, before: 10, after: 10 });
  expect(moment).toMatchObject({ run, seq: place.seq });
  expect((await session(synod)).playback.playing).toBe(false);
  expect((await synod.request('timeline:inspect', { run, seq: place.seq, node: 2 })).up).toBe(true);

  const forked = await synod.request('branch:fork', { run, seq: place.seq });
  expect(forked).toMatchObject({ run: run + 1, branch: 2, playback: { playing: false } });
  expect((await synod.request('node:inspect', { node: 2 })).up).toBe(true);
  expect(await synod.ask('timeline:seek', { run, seq: 1, before: 0, after: 0 })).toMatchObject({ ok: false });
  await crash(synod, 4);
  await synod.advance(5);
  await waitForExact(synod, forked.run);

  const comparison = await synod.request('branch:compare', { a: 1, b: 2 });
  expect(comparison.results.a.periods.at(-1)!.title).toBe('n2 crashed');
  expect(comparison.results.b.periods.at(-1)!.title).toBe('n4 crashed');

  const back = await synod.request('branch:switch', { branch: 1 });
  expect(back).toMatchObject({ run: run + 2, branch: 1, playback: { playing: false } });
  expect((await synod.request('node:inspect', { node: 2 })).up).toBe(false);
  await synod.request('branch:switch', { branch: 2 });
  await expect
    .poll(async () => (await latestMessage<Branch[]>(synod, 'branches'))!.map(({ current }) => current))
    .toEqual([false, true]);

  expect(await synod.request('session:undo', undefined)).toBe('crash of n4');
  expect((await synod.request('node:inspect', { node: 4 })).up).toBe(true);
  expect(await synod.request('session:undo', undefined)).toBe('fork');
  expect((await synod.request('node:inspect', { node: 2 })).up).toBe(false);
  expect(await synod.request('session:undo', undefined)).toBe('crash of n2');
  expect((await synod.request('node:inspect', { node: 2 })).up).toBe(true);
  expect(await synod.request('session:undo', undefined)).toBe('');
  const last = await session(synod);
  await synod.advance(5);
  await waitForExact(synod, last.run);
});

test('the menu bar saves, forks, undoes and opens @slow', async ({ synod, folder }) => {
  const click = (menu: string, entry: string) =>
    synod.inMain(
      ({ Menu, BrowserWindow }, [outer, inner]) => {
        const items = Menu.getApplicationMenu()!.items.find(({ label }) => label === outer)!.submenu!.items;
        items.find(({ label }) => label === inner)!.click(undefined, BrowserWindow.getAllWindows()[0]);
      },
      [menu, entry] as const,
    );
  await synod.advanceToChosen(1);
  await synod.chooseFile(join(folder, 'menu.synod'));
  await click('&File', 'Save As…');
  await expect.poll(() => readdirSync(folder)).toEqual(['menu.synod']);
  await expect.poll(() => title(synod)).toBe('menu.synod – Synod');
  const { run } = await session(synod);
  await click('&Run', 'Fork Here');
  await expect.poll(async () => (await session(synod)).run).toBe(run + 1);
  await synod.waitForRun(run + 1);
  await click('&Edit', 'Undo');
  await expect.poll(async () => (await session(synod)).branch).toBe(1);
  await synod.waitForRun(run + 2);
  await click('&File', 'Open…');
  await expect.poll(async () => (await session(synod)).run).toBe(run + 3);
});

test('a second instance hands its run file to the first, which opens it @long', async ({ person: { app }, folder }) => {
  const path = join(folder, 'broken.synod');
  await saveSomething(app, path);
  await app.request('session:new', { nodes: 3, seed: 1 });
  const [program, ...before] = programArguments(app.userData);
  await once(spawn(program, [...before, path], { env: { ...process.env, SYNOD_DIALOGS: 'off' } }), 'exit');
  await expect.poll(async () => (await session(app)).file).toBe('broken.synod');
});

test('a dropped file opens, and dropping two files is refused', async ({ synod, folder }) => {
  const { page } = synod;
  const scenario = join(folder, 'drei Bären.yaml');
  writeFileSync(scenario, 'synod: 1\ntitle: Dropped\nprotocol: paxos\nnodes: 3\nabout: Lab #3\n');
  const devtools = await page.context().newCDPSession(page);
  const drop = async (...files: string[]): Promise<void> => {
    const data = { items: [], files, dragOperationsMask: 1 };
    for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
      await devtools.send('Input.dispatchDragEvent', { type, x: 600, y: 300, data });
  };
  // The window accepts drops only once it has rendered.
  await expect(page.locator('button[data-node]')).toHaveCount(5);
  await drop(scenario);
  await expect(page.locator('button[data-node]')).toHaveCount(3);
  await expect(page.getByRole('banner')).toContainText('Dropped');
  await expect(page.getByRole('region', { name: 'Messages' })).toContainText('line 5: "#3" was read as a comment');
  await drop(scenario, scenario);
  await expect(page.getByRole('alert')).toContainText('drop one run or scenario at a time');
});
