/** Two-phase commit has no quorums or ballots, and no view may mention them. */
import { expectOwnWords } from '../vocabulary.ts';
import { expect, test } from '../fixtures.ts';

/** Terms of other protocols that must not appear in a two-phase commit run. */
const FOREIGN = /.*\b(?:ballots?|majorit(?:y|ies)|acceptors?|quorums?|proposers?|learners?)\b.*/gi;

test('the New run dialog starts two-phase commit without offering settings of other protocols @long', async ({
  person,
}) => {
  const { page } = person;
  await person.begin({ seed: 2 });
  await page.getByRole('button', { name: 'New run…' }).click();
  const dialog = page.getByRole('dialog', { name: 'New run' });
  await dialog.getByRole('group', { name: 'Protocol' }).getByText('Two-phase commit').click();
  expect((await dialog.innerText()).match(FOREIGN) ?? []).toEqual([]);
  expect(
    await dialog.locator('form').evaluate((form) => form.parentElement!.scrollWidth - form.parentElement!.clientWidth),
    'wider than the dialog',
  ).toBe(0);
  await dialog.getByLabel('Seed', { exact: true }).fill('2');
  await dialog.getByRole('switch', { name: 'Start paused' }).click();
  await dialog.getByRole('button', { name: 'Start' }).click();
  await expect(dialog).toHaveCount(0);
  await person.app.advance(10);
  await expect(page.locator('[data-column="1"]')).toHaveAttribute('data-chosen', /^commit /);
});

test('two-phase commit blocks without its coordinator, and says so @slow', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ protocol: 'twophase', nodes: 3, seed: 3 });
  await person.propose(1, 'red');
  await app.advance(5);
  await expect(page.locator('[data-column="1"]')).toHaveAttribute('data-chosen', /^commit /);
  expect(await app.chosen()).toMatchObject([{ value: 'commit red', knownTo: [1, 2, 3] }]);
  await expect(person.island(1, 2, 3)).toContainText('Can commit');

  // Waits for all acknowledgements. Otherwise n1 would crash after handling one of them instead of the proposal.
  await expect
    .poll(async () => (await app.request('node:inspect', { node: 1 })).memory)
    .toMatchObject({ 1: { stage: 'commit', missing: [] } });
  await app.request('session:command', { type: 'crash', node: 1, point: 'after-step' });
  await person.propose(1, 'blue');
  await person.app.advance(5);
  await expect(app.node(1)).toHaveAccessibleName(/crashed/);
  await expect(person.island(1, 2, 3)).toContainText('Blocked: waits for n1');
  await expect(app.node(2)).toHaveAccessibleName(/^n2, participant, up, said yes/);

  await expectOwnWords(person, FOREIGN);
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toContainText('Knife');
  expect((await page.getByRole('dialog').innerText()).match(FOREIGN) ?? []).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();

  await person.choose(1, /^Restart R/);
  await person.app.advance(10);
  await expect(app.node(3)).toHaveAccessibleName('n3, participant, up, knows blue is aborted, island of n1, n2 and n3');
  await app.node(3).hover();
  await expect(page.getByText('knows that “blue” is aborted')).toBeVisible();
});
