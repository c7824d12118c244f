import { expectAccessibleInThemes } from '../accessible.ts';
import { expect, test } from '../fixtures.ts';
import type { Person } from '../person.ts';

async function duel(person: Person): Promise<void> {
  const { app } = person;
  await person.begin({ nodes: 5, seed: 3 });
  await app.advance(3);
  await person.show('Instance');
  await app.request('session:command', { type: 'propose', node: 1, value: 'red', slot: 1 });
  for (let i = 0; i < 12; i++) await app.request('playback:step', undefined);
  await app.request('session:command', { type: 'propose', node: 3, value: 'blue', slot: 1 });
}

test('Why explains a chosen value, and the diagram traces its causes @page @slow', async ({ person }) => {
  const { page } = person;
  await duel(person);
  await person.app.advance(20);
  await expect(page.locator('[data-chosen]')).toHaveCount(1);
  await page.getByRole('button', { name: 'Why is instance 1 chosen?' }).click();
  const why = page.getByRole('region', { name: 'Why' });
  await expect(why.getByRole('listitem').first()).toContainText('that made three');
  await why.getByRole('button', { name: 'Diagram' }).click();
  await expectAccessibleInThemes(person, 'why, beside the diagram');

  const diagram = page.getByRole('grid', { name: /^What happened, node by node/ });
  await diagram.focus();
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('status').filter({ hasText: 'led to this' })).toBeVisible();
  await page.getByRole('button', { name: 'One step more' }).click();
  await expect(page.getByText('led to this in 2 steps')).toBeVisible();
  await person.app.pick('Views', 'Full height');
  await expect.poll(async () => (await diagram.boundingBox())!.height).toBeGreaterThan(400);
  await page.getByRole('button', { name: 'Show the stage' }).click();
  await why.getByRole('button', { name: 'Story' }).click();
  await expect(why).toBeHidden();
  await person.show('Ballots');
  await expect(person.panel('chosen')).toBeVisible();
});

test('Why? plays what would help a stalled minority, and its button ends the stall @page', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ nodes: 5, seed: 7 });
  await person.dragOffIsland(5);
  await person.propose(5, 'red');
  await app.advance(20);
  await expect(page.getByText('tries remedies')).toBeVisible();
  await page.getByRole('button', { name: 'Why?' }).click();
  await expect(page.getByRole('table', { name: /^Where the [\d.]+ s went$/ })).toContainText('No quorum');
  const played = page.getByRole('region', { name: 'What would help' });
  await expect(played).toHaveAttribute('aria-busy', 'false');
  await expect(played.getByRole('listitem').filter({ hasText: 'Change nothing' })).toContainText('never');
  await expectAccessibleInThemes(person, 'what would help');
  await played.getByRole('button', { name: 'Do it: Heal the partition' }).click();
  await app.advance(20);
  expect(await app.chosen()).toHaveLength(1);
  await expect(page.getByText('tries remedies')).toBeHidden();
});

test('two competing values are both reported as possible, and a run that chooses one can be opened @long', async ({
  person,
}) => {
  const { page } = person;
  await duel(person);
  await page.getByRole('button', { name: 'Why?' }).click();
  await page.getByRole('button', { name: 'Can it still change?' }).click();
  const answer = page.getByRole('region', { name: 'Why' }).getByRole('status');
  await expect(answer).toContainText(/^Yes/);
  await expect(answer).toContainText(/red chosen.*blue chosen|blue chosen.*red chosen/);
  await expectAccessibleInThemes(person, 'what can still happen');
  await answer.getByRole('button', { name: /^Play it: blue chosen/ }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('A future in which blue is chosen');
  await expect(page.locator('[data-column="1"]')).toHaveAttribute('data-chosen', 'blue');
});

test("a question appears on the timeline, and digit keys count the audience's answers @slow", async ({ person }) => {
  const { app, page } = person;
  await duel(person);
  await page.keyboard.press('n');
  const dialog = page.getByRole('dialog', { name: 'Write a note' });
  await dialog.getByLabel('Text').fill('Which will it be?');
  await dialog.getByLabel('Answer 1').fill('red');
  await dialog.getByLabel('Answer 2').fill('blue');
  await expectAccessibleInThemes(person, 'the dialog of a note');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('button', { name: /^Question at .*: Which will it be\?$/ }).click();
  const question = page.getByRole('status', { name: 'Question' });
  await expect(question).toBeVisible();
  await page.keyboard.press('2');
  await expect(question.getByRole('button', { name: 'blue: 1' })).toBeVisible();
  await expect(person.panel('node'), 'the digit selects no node').toBeHidden();
  await expectAccessibleInThemes(person, 'a question');
  await page.keyboard.press(' ');
  await expect(question).toHaveCount(0);
  expect((await app.request('session:attach', undefined)).notes).toMatchObject([
    { text: 'Which will it be?', answers: ['red', 'blue'] },
  ]);
});

test('a run can start paused, and Why explains an election that cannot succeed @long', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 4 });
  await page.getByRole('button', { name: /^New run/ }).click();
  const dialog = page.getByRole('dialog', { name: 'New run' });
  await dialog.getByText('Raft', { exact: true }).click();
  await dialog.getByLabel('Seed', { exact: true }).fill('4');
  await dialog.getByRole('switch', { name: 'Start paused' }).click();
  await expectAccessibleInThemes(person, 'the dialog of a new run');
  await dialog.getByRole('button', { name: 'Start' }).click();
  await expect(dialog).toHaveCount(0);
  await expect(page.getByRole('button', { name: /^n1, .*\bup\b/ })).toBeVisible();
  expect((await app.request('session:attach', undefined)).playback.playing).toBe(false);

  await app.request('session:command', {
    type: 'partition',
    groups: [
      [1, 2],
      [3, 4],
      [5, 16, 17],
    ],
  });
  await person.app.advance(10);
  await page.keyboard.press('y');
  const why = page.getByRole('region', { name: 'Why' });
  await expect(why).toContainText(/n\d .*term \d/);
  await person.blur();
  await expectAccessibleInThemes(person, 'what a cluster waits for');
  await why.getByRole('button', { name: 'Do it: Heal the partition' }).click();
  await app.advanceUntil(page.getByText(/^n\d leads term \d+\.$/), 0.5);
  await expect(page.getByText(/^n\d leads term \d+\.$/)).toBeVisible();
});

test('the diagram shows a typed time, even one whose events the window has dropped @long', async ({ person }) => {
  const { page } = person;
  await person.begin({ nodes: 9, seed: 3, client: { enabled: true } });
  await person.app.advance(801);
  for (const seconds of [700, 20, 50]) {
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('combobox', { name: 'Find or do' }).fill(`${seconds} s`);
    await page.keyboard.press('Enter');
    await expect.poll(async () => Math.floor((seconds * 1000 - (await person.clock())) / 2000)).toBe(0);
    await page.getByRole('tab', { name: 'Diagram' }).click();
    await expect(page.getByRole('button', { name: 'Follow the latest' })).toHaveAttribute('aria-pressed', 'false');
  }
});

test("in Raft's figure 8 at 0:13, the outcome can still change, and the run that elects n5 plays @long", async ({
  person,
}) => {
  const { app, page } = person;
  await app.openStory('figure-8');
  await app.advance(13);
  await page.keyboard.press('Shift+Y');
  const answer = page.getByRole('region', { name: 'Why' }).getByRole('status');
  await expect(answer).toContainText(/^Yes.*n5 is elected/);
  await answer.getByRole('listitem').filter({ hasText: 'n5 is elected' }).getByRole('button').click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('A future in which');
  await expect(app.node(5)).toHaveAccessibleName(/leading in term 4/);
});
