import { expectOwnWords, leaderAmong } from '../vocabulary.ts';
import { expect, test } from '../fixtures.ts';
import { expectAccessible } from '../accessible.ts';
import { expectReadable, FRAME } from '../readable/index.ts';

/** Terms of other protocols that must not appear in a Raft run. */
const FOREIGN = /.*\b(?:ballots?|acceptors?|accepted|proposers?|promises?|chosen|slots?|instances?|phase [12])\b.*/gi;

const SERVERS = [1, 2, 3, 4, 5];

test('a dragged-away Raft leader stays where it is dropped and takes a write, which Heal replaces', async ({
  person,
}) => {
  const { app, page } = person;
  await person.begin({ seed: 2 });
  await page.getByRole('button', { name: 'New run…' }).click();
  const dialog = page.getByRole('dialog', { name: 'New run' });
  const choices = dialog
    .getByRole('group', { name: 'Protocol' })
    .getByRole('radio')
    .or(dialog.getByRole('group', { name: 'Protocol' }).getByRole('button'));
  await expect(choices.first()).toBeVisible();
  for (const choice of await choices.all()) await expect(choice).toHaveAttribute('title', /^[A-Z].+\.$/);
  await dialog.getByText('Raft', { exact: true }).click();
  await dialog.getByLabel('Seed', { exact: true }).fill('7');
  await dialog.getByRole('switch', { name: 'Start paused' }).click();
  await dialog.getByRole('button', { name: 'Start' }).click();
  await expect(dialog).toHaveCount(0);
  await app.advance(40);
  const old = await leaderAmong(person, SERVERS);
  await expect(page.locator('.headline .now')).toContainText(`n${old} leads term 1`);

  const sizes = () => person.discs.locator('.disc').evaluateAll((discs) => discs.map((disc) => disc.clientWidth));
  await person.waitForStillStage();
  const before = await sizes();
  expect(before[0]).toBeGreaterThanOrEqual(64);
  const stage = (await page.locator('#stage').boundingBox())!;
  const water = { x: stage.x + 0.86 * stage.width, y: stage.y + 0.52 * stage.height };
  await app.drag(old, water);
  await expect(person.island(old)).toHaveAccessibleName(/2 more would do, cannot commit/);
  await person.waitForStillStage();
  const landed = await app.centre(old);
  expect(Math.hypot(landed.x - water.x, landed.y - water.y)).toBeLessThan(4);
  expect(await sizes()).toEqual(before);

  await page.getByRole('button', { name: 'Send it a write' }).click();
  await expect(page.locator(`button[data-island^="${old},"]`)).toBeVisible();
  const next = await leaderAmong(
    person,
    SERVERS.filter((node) => node !== old),
  );
  await app.advance(15);
  await expect(page.locator('.node .leader')).toHaveCount(2);
  await expect(page.locator('.headline .now')).toHaveText(
    new RegExp(`^n${next} leads term \\d.*n${old} is cut off.*it leads`),
  );
  await expect(page.locator('[data-row][data-water]')).toHaveAttribute('data-row', String(old));
  const index = Number(await page.locator('[data-log-note="diverge"]').getAttribute('data-index'));
  const cell = (node: number) => page.locator(`[data-log-cell="${node}:${index}"]`);
  await expect(cell(old)).toHaveAttribute('data-rank', '1');
  await expect(cell(old)).toHaveAttribute('data-outlined');
  await expect(cell(next)).toHaveText(/^[2-9]\s*no-op/);
  await expectReadable(person, 'two leaders', [...FRAME, '[data-log-note="diverge"]']);
  await expectAccessible(person, 'two leaders');

  await person.selectColumn(index);
  await expect(page.getByRole('table', { name: `Copies of entry ${index}` })).toContainText('no-op');
  await page.getByRole('button', { name: /^Heal/ }).click();
  await app.expectIslands([[...SERVERS, 16, 17]]);
  await app.advance(10);
  await expect(page.locator('.node .leader')).toHaveCount(1);
  await expect(cell(old)).toHaveText(/^[2-9]\s*no-op/);
  await expect(page.locator('[data-log-note="diverge"]')).toHaveCount(0);
  await expect(person.log).toContainText(new RegExp(`n${old} discards its old entr\\w+ ${index}`));
  await expectOwnWords(person, FOREIGN);
});
