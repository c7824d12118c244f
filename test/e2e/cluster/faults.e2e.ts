import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { cutWithKnife, onLink } from '../gestures.ts';
import { rank } from '../numbers.ts';
import { expect, test } from '../fixtures.ts';
import type { Person } from '../person.ts';
import { expectReadable } from '../readable/index.ts';

test('dragging the Loss slider to 100 % stops decisions until it is reset @slow', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 22 });
  await person.openSettings();
  const thumb = (await person.slider('Loss').boundingBox())!;
  const middle = { x: thumb.x + thumb.width / 2, y: thumb.y + thumb.height / 2 };
  await page.mouse.move(middle.x, middle.y);
  await page.mouse.down();
  await page.mouse.move(middle.x + 60, middle.y, { steps: 4 });
  await page.mouse.move(middle.x + 600, middle.y, { steps: 4 });
  await page.mouse.up();
  await expect(person.slider('Loss')).toHaveAttribute('aria-valuetext', '100 %');
  await person.expectLogged('the network was changed');
  await person.propose(1, 'shout');
  await person.app.advance(25);
  await person.show('Instance');
  await expect.poll(() => person.highestRound(), 'n1 tries again and again').toBeGreaterThanOrEqual(3);
  expect((await person.ballots()).filter(({ promised }) => promised !== '').map(({ node }) => node)).toEqual([1]);
  await person.setNumber('Loss', '0');
  expect((await app.advanceToChosen(1)).value).toBe('shout');
});

test('a promise saved just before a crash survives the restart @slow', async ({ person }) => {
  const { app } = person;
  await person.begin({ seed: 23 });
  await person.propose(1, 'first');
  await app.advanceToChosen(1, [1, 2, 3, 4, 5]);
  await person.chooseCrashPoint(3, /after its next save/i);
  await person.propose(2, 'second', 2);
  await person.app.advance(2);
  await person.expectUp(3, false);
  await app.advanceToChosen(2, [1, 2, 4, 5]);

  const crashed = await person.disk(3);
  expect(crashed.instances.get(1)).toMatchObject({ value: 'first' });
  expect(crashed.instances.get(2)).toEqual({ promised: '1.2', accepted: '', value: '' });
  await app.node(3).locator('.disc').click();
  await expect
    .poll(async () => (await person.inspectorRows()).get('acceptor.2.promised'))
    .toEqual({ memory: '', disk: '1.2' });
  expect((await person.inspectorRows()).get('acceptor.1.accepted.value')?.disk).toBe('first');

  // Isolates n3, so that it can learn about instance 2 only from its disk.
  await person.choose(3, 'Isolate');
  await person.restart(3);
  await person.expectUp(3, true);
  await expect
    .poll(async () => (await person.inspectorRows()).get('acceptor.2.promised'))
    .toEqual({ memory: '1.2', disk: '1.2' });
  await expect(app.node(3)).toHaveAccessibleName(/promised 1\.2/);

  await person.choose(3, /Move to the island/);
  expect((await app.advanceToChosen(2, [1, 2, 3, 4, 5])).value).toBe('second');
  await person.crash(3);
  const again = await person.disk(3);
  for (const [instance, { promised }] of crashed.instances) {
    expect(rank(again.instances.get(instance)!.promised)).toBeGreaterThanOrEqual(rank(promised));
  }
  expect(again.round).toBeGreaterThanOrEqual(crashed.round);
});

test('a restart with an erased disk starts empty and is marked unsafe @long', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 24 });
  await person.propose(5, 'kept');
  await app.advanceToChosen(1, [1, 2, 3, 4, 5]);
  await person.choose(5, 'Isolate');
  await person.crash(5);
  const before = await person.disk(5);
  expect(before).toMatchObject({ round: 1 });
  expect(before.instances.get(1)).toEqual({ promised: '1.5', accepted: '1.5', value: 'kept' });

  await person.choose(5, /erased disk \(unsafe\)/);
  await person.expectUp(5, true);
  await person.expectLogged('n5 restarted with an erased disk: unsafe');
  await expect(app.node(5)).toHaveAccessibleName(/erased disk, unsafe/);
  await app.node(5).locator('.disc').click();
  await expect(page.getByText('with an erased disk: unsafe').last()).toBeVisible();
  await expect
    .poll(async () => (await person.inspectorRows()).get('acceptor'))
    .toEqual({ memory: 'none', disk: 'none' });
  await person.crash(5);
  expect(await person.disk(5)).toEqual({ round: 0, instances: new Map() });
});

test('two proposers without backoff duel for ever; with backoff a value is chosen @long', async ({ person }) => {
  const { app } = person;
  await person.begin({ seed: 25 });
  await person.openSettings();
  await person.settings.getByRole('button', { name: 'Constant' }).click();
  await person.setNumber('Shortest', '500');
  await person.settings.getByRole('switch', { name: 'Random backoff' }).click();
  await expect(person.settings.getByRole('switch', { name: 'Random backoff' })).not.toBeChecked();
  // Both nodes propose at the same virtual time, before either can receive the other's messages.
  await person.propose(1, 'red');
  await person.propose(5, 'blue');

  await person.show('Instance');
  for (const rounds of [10, 20, 30]) {
    await app.advanceUntil(async () => (await person.highestRound()) >= rounds, 10);
    await expect.poll(() => person.highestRound(), `${rounds} rounds`).toBeGreaterThanOrEqual(rounds);
    await expect(person.panel('chosen')).toContainText('Nothing is chosen here yet');
  }
  await person.expectLogged('retries at once');
  await person.filterLog('');
  await person.filterKinds('Decisions');
  await expect.poll(() => person.logCount()).toBe(0);

  await person.settings.getByRole('switch', { name: 'Random backoff' }).click();
  const { value, quorum } = await app.advanceToChosen(1, [1, 2, 3, 4, 5]);
  expect(['red', 'blue']).toContain(value);
  expect(quorum.length).toBeGreaterThanOrEqual(3);
});

test('a restart from a damaged folder is refused, and the node later returns with all that it saved @long', async ({
  person,
}) => {
  const { app, page } = person;
  await person.begin({ seed: 26 });
  await person.propose(2, 'before');
  await app.advanceToChosen(1, [1, 2, 3, 4, 5]);
  await person.crash(2);
  await damageDisk(person, 2);
  await person.restart(2);
  await expect(page.getByRole('region', { name: 'Messages' })).toContainText(
    /Could not restart n2.*a file, not a folder/s,
  );
  await person.expectUp(2, false);
  // The run writes its disks anew from the journal.
  await expect.poll(async () => (await app.ask('playback:advance', { by: 1 })).ok).toBe(true);
  await person.propose(1, 'after', 2);
  expect((await app.advanceToChosen(2, [1, 3, 4, 5])).value).toBe('after');

  await person.restart(2);
  await person.expectUp(2, true);
  expect(JSON.stringify(await app.request('node:inspect', { node: 2 }))).toContain('before');
  await app.advanceToChosen(2, [1, 2, 3, 4, 5]);
});

test('the knife cuts the link it is drawn across, one way with Shift, and all cuts are healed at once @slow', async ({
  person,
}) => {
  const { page } = person;
  await person.begin({ seed: 27 });
  await cutWithKnife(person, 1, 2, { before: () => expect(person.preview).toHaveText('cuts n1 ↔ n2') });
  await person.expectLogged('cut: n1 ↔ n2');
  await cutWithKnife(person, 3, 4, { oneWay: true, before: () => expect(person.preview).toHaveText('cuts n3 → n4') });
  await person.expectLogged('cut: n3 → n4');
  await expect(page.getByRole('button', { name: 'Heal', exact: true })).toBeVisible();

  await person.propose(3, 'around');
  await person.app.advance(2);
  await person.expectLogged("lost at the cut: n3's prepare to n4");
  await person.app.advanceToChosen(1);
  await page.getByRole('button', { name: 'Heal', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Heal', exact: true })).toHaveCount(0);
});

test('a node that is dropped between two islands is a bridge, also while the run plays @slow', async ({ person }) => {
  const { app, page } = person;
  const heal = page.getByRole('button', { name: 'Heal', exact: true });
  async function dropBetween(): Promise<void> {
    await person.waitForStillStage();
    const { x, y, width, height } = (await heal.boundingBox())!;
    await app.drag(3, { x: x + width / 2, y: y + height / 2 }, () =>
      expect(person.preview).toContainText('a bridge: n3 reaches both sides'),
    );
    await expect(person.story).toContainText('n3 is a bridge');
  }
  await person.begin({ seed: 7, client: {} });
  await person.dragOffIsland(1);
  await person.dragOntoIsland(2, 1);
  await app.advance(5);
  // The first drop is in the paused run, so that the screen that is judged is always the same.
  await dropBetween();
  await app.advance(5);
  await app.expectIslands([[1, 2, 3], [3, 4, 5]]); // prettier-ignore
  await expectReadable(person, 'a bridge');

  await page.keyboard.press('ControlOrMeta+z');
  await app.expectIslands([[1, 2], [3, 4, 5]]); // prettier-ignore
  await page.keyboard.press('ControlOrMeta+Shift+z');
  await app.expectIslands([[1, 2, 3], [3, 4, 5]]); // prettier-ignore

  await page.keyboard.press('ControlOrMeta+z');
  await app.expectIslands([[1, 2], [3, 4, 5]]); // prettier-ignore
  await expect(person.story).not.toContainText('n3 is a bridge');
  await app.playAt(1);
  await dropBetween();
  await app.advance(5);
  await app.expectIslands([[1, 2, 3], [3, 4, 5]]); // prettier-ignore
  await heal.click();
  await app.expectIslands([[1, 2, 3, 4, 5]]);
  await expect(page.getByLabel('Story')).toContainText('Healed');
});

test('a mute node learns decisions, but its proposals succeed only after healing @long', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 28 });
  await person.chooseWithin(1, 'Cut around n1', /^Mute/);
  await person.propose(1, 'quiet');
  await person.app.advance(2);
  await person.expectLogged("lost at the cut: n1's prepare to n3");
  await person.propose(2, 'loud');
  expect((await app.advanceToChosen(1, [1, 2, 3, 4, 5])).value).toBe('loud');
  await page.getByRole('button', { name: 'Heal', exact: true }).click();
  await person.propose(1, 'heard', 2);
  expect((await app.advanceToChosen(2)).value).toBe('heard');
});

test('a frozen node misses a decision, and learns it after thawing @long', async ({ person }) => {
  const { app } = person;
  await person.begin({ seed: 30 });
  await person.chooseWithin(3, /^Clock, disk/, 'Freeze for 10 s');
  await expect(app.node(3)).toHaveAccessibleName(/\bfrozen\b/);
  await person.propose(1, 'patience');
  await app.advanceToChosen(1, [1, 2, 3, 4, 5]);
  await expect(app.node(3)).not.toHaveAccessibleName(/\bfrozen\b/);
  await person.filterLog('learned that "patience"');
  await expect.poll(() => person.logCount()).toBe(5);
  expect((await app.log()).at(-1)).toContain('n3 learned');
});

test('clicking a link sets loss in one direction, and the list of links shows it @slow', async ({ person }) => {
  const { page } = person;
  await person.begin({ seed: 31 });
  await person.waitForStillStage();
  const at = await onLink(person, 1, 2);
  await page.mouse.click(at.x, at.y);
  await person.settings
    .getByRole('radio', { name: 'n1 → n2' })
    .or(person.settings.getByRole('button', { name: 'n1 → n2' }))
    .click();
  await person.settings.getByRole('textbox', { name: 'Loss' }).fill('100');
  await person.settings.getByRole('textbox', { name: 'Loss' }).press('Enter');
  await person.expectLogged('the link n1 → n2 was changed');
  await person.settings.getByRole('group', { name: 'Link n1 → n2' }).press('Escape');
  await expect(person.settings).toBeHidden();
  await person.propose(1, 'around');
  await person.app.advance(2);
  await person.expectLogged("lost on the link: n1's prepare to n2");
  await person.app.advanceToChosen(1);
  await person.openSettings();
  await person.settings.getByText('One link').click();
  const links = (name: RegExp) => person.settings.getByRole('group', { name }).getByRole('button');
  await expect(links(/^loses 100 %/)).toHaveText(['n1 → n2']);
  await expect(links(/^loses nothing/).first()).toHaveText('n2 → n1');
  await page.keyboard.press('Escape');
});

async function damageDisk(person: Person, node: number): Promise<void> {
  const folder = join(await person.runFolder(), `n${node}`);
  // The reply comes after the node's thread and any inspection have closed the disk.
  await person.app.request('node:inspect', { node });
  rmSync(folder, { recursive: true });
  writeFileSync(folder, 'no database');
}
