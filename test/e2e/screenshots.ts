/** Takes the pictures in docs/pictures (`npm run screenshots`), with fixed seeds and at fixed virtual times. */
import { readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { ensureGo, GO_RELEASES, goPrograms } from '#build/setup/go.mjs';
import { PLAIN_WRITES } from '#protocols/log-service/client/config.ts';
import { blocksOf, sectionOf } from '../manual/pages.ts';
import { FIGURE_8_PARTS } from '../support/protocols/figure-8-clicks.ts';
import { writeLab } from '../support/programs/go-lab.ts';
import { clickOutTwoBallots } from './by-hand.ts';
import { expect, test as base } from './fixtures.ts';
import { gifOf } from './gif.ts';
import { clickLogs, openFigure8Start } from './logs-by-hand.ts';
import { Person } from './person.ts';
import { allowProgram, copyRaft, expectProgram, startPaxos, startProgram } from './programs.ts';

const docs = resolve(import.meta.dirname, '../../docs');
/** The run that the app opens on. */
const PAXOS = { seed: 7, config: { adaptiveTimeout: true }, client: { demo: true, steady: true, everyIsland: true } };
/** The load that *New run* sets. */
const load = { ...PLAIN_WRITES, sessions: 1 };
const RAFT = { protocol: 'raft', seed: 7, config: { load, preVote: false, checkQuorum: false } };
/** A point to the left of the island, px. */
const WATER = { x: 110, y: 250 };

/** Each picture has a test, and each test an app, so that nothing is left over from another picture. */
const test = base.extend({
  person: async ({ launch }, use) => {
    const app = await launch({ args: ['--seed', '1', '--nodes', '1'] });
    await app.reset();
    await use(new Person(app));
  },
});

const shoot = ({ page }: Person, name: string) => page.screenshot({ path: join(docs, `pictures/${name}.png`) });
const click = ({ page }: Person, name: string | RegExp) => page.getByRole('button', { name }).first().click();

async function take(person: Person, name: string): Promise<void> {
  await expect(person.page.getByText('Playing the changes')).toHaveCount(0);
  await expect(person.page.getByText('internal error')).toHaveCount(0);
  await person.page.mouse.move(0, 0);
  await person.blur();
  await person.waitForStillStage();
  await shoot(person, name);
}

async function leaderOf({ page }: Person): Promise<number> {
  return Number(await page.locator('button[data-node]:has(.leader)').getAttribute('data-node'));
}

/** Opens the last scenario under a heading of the manual. */
async function openExample(person: Person, file: string, page: string, heading: string): Promise<void> {
  writeFileSync(file, blocksOf(sectionOf(`docs/${page}`, heading), 'yaml').at(-1)!);
  await person.begin(PAXOS);
  await person.app.chooseFile(file);
  await person.menu('open');
}

test('animation: a split, a minority that falls behind, and the heal', async ({ person }) => {
  const { app, page } = person;
  await app.begin(PAXOS);
  await app.advance(4);
  await person.waitForStillStage();
  // Screenshots do not include the mouse pointer, so this draws one.
  await page.evaluate(() => {
    const { style } = document.body.appendChild(document.createElement('div'));
    style.cssText = `position: fixed; z-index: 9999; width: 22px; height: 30px; background: #111; pointer-events: none;
      clip-path: polygon(0 0, 90% 62%, 52% 64%, 72% 94%, 56% 100%, 36% 70%, 0 90%)`;
    addEventListener('pointermove', ({ x, y }) => Object.assign(style, { left: `${x}px`, top: `${y}px` }), true);
  });
  const main = (await page.locator('main').boundingBox())!;
  const clip = { ...main, width: await page.evaluate(() => innerWidth) };
  const frames = [];
  const film = async (delay: number) => frames.push({ png: await page.screenshot({ clip }), delay });
  const play = async (seconds: number) => {
    for (; seconds > 0; seconds -= 0.4) {
      await app.advance(0.4);
      await film(140);
    }
  };
  const press = async (name: string | RegExp) => {
    await page.getByRole('button', { name }).hover();
    await film(1500);
    await click(person, name);
    await page.mouse.move(0, 0);
    await person.waitForStillStage();
  };
  const drag = async (node: number, to: { x: number; y: number }) => {
    const from = await app.centre(node);
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    for (let step = 0; step <= 8; step++) {
      const share = (1 - Math.cos((step / 8) * Math.PI)) / 2;
      await page.mouse.move(from.x + (to.x - from.x) * share, from.y + (to.y - from.y) * share);
      await film(step % 8 === 0 ? 300 : 70);
    }
    await page.mouse.up();
    await person.waitForStillStage();
  };
  const lacks = page.locator('button[data-node][aria-label*="lacks"]');
  const allKnow = async (count: number) => (await page.locator('[data-disc="filled"]').count()) === count;
  await film(800);
  await play(4.4);
  await drag(5, WATER);
  await drag(4, await app.centre(5));
  await page.mouse.move(0, 0);
  await play(12);
  while (!(await allKnow(3))) await play(0.4);
  await expect(lacks).toHaveCount(2);
  await film(2000);
  await press(/^Heal/);
  while ((await lacks.count()) > 0 || !(await allKnow(5))) await play(0.4);
  await film(4000);
  writeFileSync(join(docs, 'pictures/partition.gif'), gifOf(frames));
});

/** The experiment with which the README and the tutorial begin. */
async function cutOffN5(person: Person): Promise<void> {
  const { app } = person;
  await app.begin(PAXOS);
  await app.advance(10);
  await person.waitForStillStage();
  await app.drag(5, WATER);
  await app.advance(30);
  await person.show('Results');
  await app.node(5).locator('.disc').click();
}

test('picture: the first experiment, with n5 cut off', async ({ person }) => {
  await cutOffN5(person);
  await expect(person.page.getByText('Lost at the cut').last()).toBeVisible();
  await take(person, 'tutorial/experiment');
});

test('picture: the first experiment, healed', async ({ person }) => {
  await cutOffN5(person);
  await click(person, /^Heal/);
  await person.app.advance(10);
  await take(person, 'tutorial/healed');
});

test('picture: the first experiment, repeated', async ({ person }) => {
  const { page } = person;
  await cutOffN5(person);
  await click(person, /^Heal/);
  await person.app.advance(10);
  await click(person, /^Repeat$/);
  await click(person, /^Vary/);
  await page.getByRole('menuitem', { name: 'Loss' }).click();
  await page.getByText('500 runs. No check failed.').waitFor({ timeout: 120_000 });
  await take(person, 'tutorial/repeat');
});

async function proposeKiwi(person: Person): Promise<void> {
  const { app, page } = person;
  await app.begin(PAXOS);
  await app.advance(12);
  await page.getByRole('textbox', { name: 'Your own value' }).fill('kiwi');
  await click(person, /^Propose$/);
  await app.advance(1.6);
}

test('picture: a whole cluster', async ({ person }) => {
  await proposeKiwi(person);
  await take(person, 'tutorial/whole');
});

test('picture: two nodes on their own island', async ({ person }) => {
  await proposeKiwi(person);
  await person.app.advance(3);
  await person.dragOffIsland(5);
  await person.dragOntoIsland(4, 5);
  await person.app.advance(16);
  await take(person, 'parted');
});

test('picture: a finding of the fuzzer', async ({ person }) => {
  const dialog = person.page.getByRole('dialog');
  await person.begin(PAXOS);
  await person.menu('lab');
  await dialog.getByRole('combobox', { name: 'How it is broken' }).click();
  await person.page.getByRole('option', { name: 'promise-not-stored' }).click();
  await dialog.getByLabel('Runs', { exact: true }).fill('200');
  await click(person, 'Start fuzzing');
  await expect(dialog).toContainText('its disk holds no promise');
  await expect(dialog.getByRole('button', { name: 'Start fuzzing' })).toBeVisible();
  await take(person, 'lab');
});

test('picture: a crashed node', async ({ person }) => {
  const { app, page } = person;
  await app.begin(PAXOS);
  await app.advance(15);
  await person.crash(4);
  await app.advance(8);
  await app.node(4).locator('.disc').click();
  await person.showMemory();
  await expect(page.getByRole('columnheader', { name: 'Memory' })).toBeVisible();
  await take(person, 'tutorial/inspector');
});

test('picture: the log of a node in a duel', async ({ person }) => {
  const { app } = person;
  await person.begin({ seed: 7 });
  await person.propose(1, 'red');
  await app.advance(0.3);
  await person.propose(2, 'blue');
  await app.advance(5);
  await app.node(1).locator('.disc').click();
  await person.show('Events');
  await take(person, 'node-log');
});

test('picture: a drag', async ({ person }) => {
  await person.begin(PAXOS);
  await person.app.advance(10);
  await person.waitForStillStage();
  await person.app.drag(5, WATER, async () => {
    await expect(person.preview).toContainText('4 links');
    await shoot(person, 'tutorial/dragging');
  });
});

test('picture: a value on each side of the partition', async ({ person }) => {
  await person.begin({ seed: 7 });
  await person.dragOffIsland(5);
  await person.waitForStillStage();
  await person.propose(5, 'blue');
  await person.app.advance(1);
  await person.propose(1, 'red');
  await person.app.advance(5);
  await take(person, 'tutorial/rivals');
});

test('picture: duelling proposers', async ({ person }) => {
  await person.app.openStory('duelling-proposers');
  await person.app.advance(12.2);
  await take(person, 'duel');
});

test('picture: faults of nodes and links', async ({ person }) => {
  const { app } = person;
  await app.begin(PAXOS);
  await app.advance(8);
  await app.request('session:command', { type: 'cut-pattern', pattern: 'one-way', nodes: [2] });
  await app.request('session:command', { type: 'fault', node: 4, fault: 'slow-disk', settings: { sync: 800_000 } });
  await app.request('session:command', { type: 'fault', node: 5, fault: 'lying-disk', settings: { lies: 'yes' } });
  await app.request('session:command', { type: 'fault', node: 3, fault: 'freeze', settings: {} });
  await app.advance(4);
  await take(person, 'faults');
});

async function makeTwoLeaders(person: Person): Promise<void> {
  const { app } = person;
  await app.begin({ protocol: 'multipaxos', seed: 7, config: { load, checkQuorum: false } });
  await app.advance(30);
  const leader = await leaderOf(person);
  await person.dragOffIsland(leader);
  await person.dragOntoIsland((leader % 5) + 1, leader);
  await click(person, 'Send it a write');
  await app.advance(20);
}

test('picture: the slots of two leaders', async ({ person }) => {
  await makeTwoLeaders(person);
  await take(person, 'slots');
});

test('picture: the database tables', async ({ person }) => {
  await makeTwoLeaders(person);
  await person.show('Database');
  await take(person, 'database');
});

test('picture: the client history', async ({ person }) => {
  await person.app.openStory('stale-read');
  await person.app.advance(55);
  await person.show('History');
  await expect(
    person.page
      .locator('#lower-view')
      .getByText(/not linearizable/i)
      .first(),
  ).toBeVisible();
  await take(person, 'history');
});

test('picture: an entry that a deposed leader cannot commit', async ({ person }) => {
  await person.begin(RAFT);
  await person.app.advance(40);
  await person.dragOffIsland(await leaderOf(person));
  await click(person, 'Send it a write');
  await person.app.advance(15);
  await take(person, 'tutorial/raft');
});

test('picture: the leader of the example Raft program is dragged away', async ({ person, folder }) => {
  const { app } = person;
  await app.begin({ seed: 7, nodes: 3 });
  const file = copyRaft(folder);
  await startProgram(app, file, ['Start paused']);
  await expectProgram(app, file);
  await app.advance(1);
  await person.dragOffIsland(await leaderOf(person));
  await app.advance(1.2);
  await take(person, 'own-nodes');
});

test('picture: the leader of a Go lab is dragged away', async ({ person, folder }) => {
  const { app, page } = person;
  test.slow();
  await ensureGo();
  const go = goPrograms(GO_RELEASES.at(-1)!) + delimiter;
  await app.inMain((_electron, first) => void (process.env.PATH = first + process.env.PATH), go);
  const lab = join(folder, '6.5840');
  writeLab(lab, 2025, 'elects');
  await app.begin({ seed: 7, nodes: 3 });
  await allowProgram(app, lab);
  await click(person, 'New run…');
  const dialog = page.getByRole('dialog', { name: 'New run' });
  await dialog.getByLabel('Your program').click();
  await click(person, 'Choose a Go lab…');
  await expect(dialog.getByRole('radio', { name: 'go-lab' })).toBeChecked();
  // The lab's first part serves no requests.
  await dialog.getByRole('slider', { name: 'Clients' }).press('Home');
  await dialog.getByRole('textbox', { name: 'Seed' }).fill('2');
  await dialog.getByRole('switch', { name: 'Start paused' }).click();
  await click(person, /^Start$/);
  await expect(page.getByRole('heading', { level: 1 })).toContainText('go-lab');
  await expect(dialog).toHaveCount(0);
  await app.advance(1.5);
  await person.dragOffIsland(await leaderOf(person));
  await app.advance(1.5);
  await expect(page.locator('.headline')).toContainText('thinks it leads');
  await person.show('Events');
  await take(person, 'go-lab');
});

test('picture: the example Paxos program adopts a reported vote', async ({ person, folder }) => {
  const { app } = person;
  await startPaxos(app, folder);
  await person.dragOffIsland(5);
  await person.propose(1, 'red');
  await app.advance(3);
  await person.dragOntoIsland(5, 1);
  await person.dragOffIsland(1);
  await person.propose(5, 'blue');
  await app.advance(1.5);
  await take(person, 'own-paxos');
});

test('picture: a test finds the bug of the example Raft program', async ({ person, folder }) => {
  const { app, page } = person;
  await app.begin({ seed: 7, nodes: 3 });
  const file = copyRaft(folder);
  // Choosing a file passes no arguments.
  writeFileSync(file, readFileSync(file, 'utf8').replace("process.argv.includes('--bug')", 'true'));
  await startProgram(app, file);
  await expectProgram(app, file);
  await person.pause();
  await app.pick(app.runMenu, 'Test the program…');
  await click(person, 'Start test');
  await expect(page.getByRole('dialog')).toContainText('The program is not safe');
  await take(person, 'test-program');
});

test("picture: the comparison of the manual's example", async ({ person, folder }) => {
  const { app, page } = person;
  await openExample(person, join(folder, 'leader.yaml'), 'experiments.md', 'Compare protocols');
  await expect(page.getByRole('region', { name: 'Raft', exact: true })).toBeVisible();
  // The file opens playing.
  const now = await app.request('compare:advance', { by: 1 });
  await app.advance(40 - now / 1e6, 'compare');
  await expect(page.getByRole('button', { name: 'Close this message' })).toBeHidden();
  await take(person, 'compare');
});

test('picture: a sweep of the election timeout', async ({ person }) => {
  await person.begin(PAXOS);
  await click(person, /^Learn/);
  await click(person, /^Which election timeout\?/);
  await expect(person.page.locator('.repeat').getByRole('status')).toHaveText('Finished');
  await take(person, 'sweep');
});

test('picture: a trace clicked out By hand', async ({ person }) => {
  await person.app.begin({ nodes: 3, seed: 7 });
  await clickOutTwoBallots(person);
  await take(person, 'by-hand');
});

test('picture: figure 8 clicked out in the logs', async ({ person, folder }) => {
  await openFigure8Start(person, folder);
  for (const { clicks } of FIGURE_8_PARTS.slice(0, 3)) await clickLogs(person, clicks);
  await take(person, 'logs-by-hand');
});

test("picture: a lecture from the manual's trace", async ({ person, folder }) => {
  const { app, page } = person;
  await openExample(person, join(folder, 'lecture.yaml'), 'teach.md', 'Give a lecture');
  await expect(page.getByRole('timer')).toHaveText(/^step/);
  await person.presenting(async () => {
    await page.keyboard.press('End');
    await page.keyboard.press('ArrowLeft');
    await expect(page.getByRole('status', { name: 'Question' })).toBeVisible();
    await page.keyboard.press('ArrowRight');
    await expect(page.locator('.headline')).toContainText('must send blue');
    await expect(page.locator('.layer kbd')).toHaveCount(0);
    await person.waitForStillStage();
    // Playwright would crop the zoomed page.
    const png = await app.inMain(async ({ BrowserWindow }) =>
      (await BrowserWindow.getAllWindows()[0]!.capturePage()).toPNG().toString('base64'),
    );
    writeFileSync(join(docs, 'pictures/lecture.png'), png, 'base64');
  });
});

async function openOverwrittenAt({ app, page }: Person, time: string): Promise<void> {
  await app.openStory('overwritten-entries');
  await app.advance(26);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Find or do' }).fill(time);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: 'Go live' })).toBeVisible();
}

test('picture: why an entry lost', async ({ person }) => {
  await openOverwrittenAt(person, '15 s');
  await person.selectColumn(2);
  await click(person, 'Why?');
  await expect(person.page.getByRole('group', { name: 'Elections' })).toBeVisible();
  await take(person, 'why');
});

test('picture: a branch in which the entry wins', async ({ person }) => {
  const { app, page } = person;
  await openOverwrittenAt(person, '6 s');
  await click(person, /^Heal/);
  await expect(page.getByRole('button', { name: 'Go live' })).toHaveCount(0);
  await app.advance(8);
  await page.keyboard.press('b');
  await expect(page.locator('.toast')).toHaveCount(0);
  await take(person, 'branches');
});

test('picture: what goes wrong without a rule', async ({ person }) => {
  const card = person.page.getByRole('region', { name: 'Story of the rule' });
  await person.begin(PAXOS);
  await click(person, 'Rules');
  await click(person, /Refuse ballots below your promise/);
  await click(person, 'Show what goes wrong');
  await expect(card).toContainText('in 4 steps');
  for (const step of [1, 2, 3, 4]) {
    await card.getByRole('button', { name: 'Next' }).click();
    await expect(card).toContainText(`step ${step} of`);
  }
  await take(person, 'rules');
});

test('picture: the first question of lesson 1', async ({ person }) => {
  const card = person.page.getByRole('region', { name: 'Lesson', exact: true });
  await person.begin(PAXOS);
  await person.app.request('learn:open', { name: 'lesson-1' });
  for (const step of [2, 3, 4]) {
    await card.getByRole('button', { name: 'Show me' }).click();
    await card.getByRole('button', { name: 'Next' }).click();
    await expect(card).toContainText(`Step ${step} of`);
  }
  await take(person, 'lesson');
});

test('picture: a wrong answer in a practice set', async ({ person }) => {
  const form = person.page.getByRole('form', { name: 'Practice' });
  await person.begin(PAXOS);
  await click(person, /^Learn/);
  await form.getByText('Raft', { exact: true }).click();
  await form.getByLabel('Seed').fill('7');
  await click(person, 'Start a set');
  await click(person, /^n3, n4 and n5$/);
  await expect(person.page.getByText('That is wrong.')).toBeVisible();
  await take(person, 'practice');
});

test('picture: a solved challenge', async ({ person }) => {
  const { app, page } = person;
  const card = page.getByRole('region', { name: 'Challenge' });
  await person.begin(PAXOS);
  await click(person, /^Learn/);
  await click(person, /Leave a server in doubt/);
  await expect(card).toContainText('Moves 0');
  await person.blur();
  for (const ms of [1000, 1500, 2000]) {
    await page.keyboard.press('/');
    await expect.poll(() => person.clock()).toBe(ms);
  }
  await person.clickWithin(1, 'Packets in flight', /^commit · n1 → n3/);
  await page.getByRole('menuitem', { name: 'Drop' }).click();
  await person.crash(1);
  await app.advanceUntil(card.getByText('Solved, at par'));
  await page.keyboard.press('Escape');
  await take(person, 'challenge');
});

test('picture: the editor of a given state', async ({ person }) => {
  const dialog = person.page.getByRole('dialog');
  await person.begin(PAXOS);
  await person.menu('given');
  await dialog.getByText('Raft', { exact: true }).click();
  await click(person, /^Clear$/);
  const servers = dialog.getByRole('slider', { name: 'Servers' });
  await servers.press('Home');
  for (let count = 1; count < 5; count++) await servers.press('ArrowRight');
  for (const [i, log] of ['1 2 4', '1 2', '1 2', '1', '1 3'].entries())
    await dialog.getByLabel(`n${i + 1}: Log`).fill(log);
  await dialog.getByLabel('Seed', { exact: true }).fill('1');
  await dialog.getByText('How it can arise').click();
  await expect(dialog.getByRole('list', { name: 'History' })).toContainText('Term 3: n5 wins');
  await take(person, 'given');
});

test('picture: a region is cut off', async ({ person, folder }) => {
  await openExample(person, join(folder, 'regions.yaml'), 'deployments.md', 'Regions');
  await expect(person.page.getByRole('group', { name: 'Dublin', exact: true })).toBeVisible();
  await person.app.advance(9);
  await expect(person.page.locator('.toast')).toHaveCount(0);
  await take(person, 'regions');
});

test('picture: an outcome that can still change', async ({ person }) => {
  const { app, page } = person;
  await app.openStory('figure-8');
  await app.advance(13);
  await person.selectColumn(2);
  await page.keyboard.press('Shift+Y');
  await expect(page.getByRole('region', { name: 'Why' }).getByRole('status')).toContainText(/^Yes/);
  await expect(page.getByText('Playing the changes')).toHaveCount(0);
  await page.getByText('Can it still change?').evaluate((heading) => heading.scrollIntoView());
  await take(person, 'search');
});

test('picture: etcd beside ZooKeeper', async ({ person }) => {
  const { app, page } = person;
  await person.begin(PAXOS);
  await app.chooseFile(join(docs, '../src/scenario/comparisons/etcd-or-zookeeper.yaml'));
  await person.menu('open');
  await expect(page.getByRole('button', { name: 'Isolate the leader' })).toBeVisible();
  const now = await app.request('compare:advance', { by: 1 });
  await app.advance(20 - now / 1e6, 'compare');
  await expect(page.getByRole('button', { name: 'Close this message' })).toBeHidden();
  await take(person, 'like');
});

test('picture: the export dialog', async ({ person }) => {
  await person.begin(PAXOS);
  await person.app.request('learn:open', { name: 'lesson-2' });
  await expect(person.page.getByRole('region', { name: 'Lesson', exact: true })).toBeVisible();
  await person.app.pick(person.app.runMenu, 'Export…');
  await expect(person.page.getByRole('dialog')).toContainText('A page…');
  await take(person, 'export');
});
