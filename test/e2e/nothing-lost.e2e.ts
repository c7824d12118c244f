/** What a person typed or did is kept, or the window says that it is not. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from './fixtures.ts';

test('a comparison starts with a changed setting, says what a save omits, and asks before it closes', async ({
  person,
  synod,
  folder,
}) => {
  const { page } = synod;
  await person.menu('compare-protocols');
  const dialog = page.getByRole('dialog', { name: 'Compare protocols' });
  await dialog.getByRole('textbox', { name: 'Seed' }).fill('11');
  await dialog.getByRole('button', { name: 'Settings 1' }).click();
  await page.getByRole('switch').first().click();
  await dialog.getByRole('button', { name: 'Start' }).click();
  const comparison = page.getByRole('main', { name: 'Comparison' });
  await expect(comparison.getByRole('region', { name: /^Multi-Paxos, Check quorum off$/ })).toBeVisible();
  await synod.advance(1, 'compare');

  await synod.chooseFile(join(folder, 'one.yaml'));
  await comparison.getByText('On one').click();
  const node = comparison.getByRole('region', { name: 'Raft', exact: true }).locator('button[data-node="1"]');
  await node.locator('.disc').click();
  await page.keyboard.press('c');
  await expect(node).toHaveAccessibleName(/crashed/);
  await page.keyboard.press('Control+s');
  await expect(page.getByRole('region', { name: 'Messages' })).toContainText(/Saved in part.*open Raft alone/);
  expect(existsSync(join(folder, 'one.yaml'))).toBe(true);
  for (const [answer, left] of [
    ['Cancel', 1],
    ['Close without saving', 0],
  ] as const) {
    await comparison.getByRole('button', { name: 'Close', exact: true }).click();
    await page.getByRole('dialog', { name: 'Close the comparison?' }).getByRole('button', { name: answer }).click();
    await expect(page.locator('main.compare')).toHaveCount(left);
  }
  await synod.request('compare:story', { name: 'blocked' });
  await expect(comparison.getByText('Act on all')).toHaveAttribute('data-state', 'on');
});

test('a scenario that cannot be saved keeps its text, and the error leaves with the run', async ({
  person,
  synod,
  folder,
}) => {
  const { page } = synod;
  await synod.chooseFile(join(folder, 'nowhere', 'lesson.yaml'));
  await person.menu('save-scenario');
  const title = page.getByRole('dialog').getByLabel('Title');
  await title.fill('My lesson');
  await title.press('Enter');
  const error = page.getByText('Save as a scenario failed');
  await expect(error).toBeVisible();
  await expect(title).toHaveValue('My lesson');
  await synod.chooseFile(join(folder, 'lesson.yaml'));
  await title.press('Enter');
  await expect(title).toHaveCount(0);
  await synod.request('session:new', { nodes: 3, seed: 1, paused: true });
  await expect(error).toHaveCount(0);
});
