import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '../../fixtures.ts';
import { copyRaft, startProgram } from '../../programs.ts';

// Starting another run stops the processes before their folder is removed.
test.afterEach(({ person }) => person.app.request('session:new', { nodes: 1, seed: 1, paused: true }));

test('F6 plays the steps by hand on the edited program, and says which one is no longer possible @slow', async ({
  person,
  folder,
}) => {
  const { app, page } = person;
  copyRaft(folder);
  const file = join(folder, 'decree.mjs');
  const source = readFileSync(file, 'utf8');
  writeFileSync(file, source.replace('!BUG', 'false'));
  await app.begin({ nodes: 3, seed: 1 });
  await startProgram(app, file);
  await expect(page.getByRole('heading', { level: 1 })).toContainText('decree.mjs');
  await app.advance(1);
  await page.getByRole('button', { name: 'By hand', exact: true }).click();
  const startOver = page.getByRole('button', { name: 'Start over by hand' });
  await startOver.click();
  await expect(startOver).toBeHidden();
  await expect(page.getByRole('form', { name: 'Next step' })).toBeVisible();
  await page.getByRole('button', { name: 'Edit as text' }).click();
  const lines = [
    'n1 proposes red',
    'n1, n2 talk',
    'drop all',
    'n3 prepares 2 for blue with n2, n3',
    'n3 sends accept to n2',
  ];
  await page.getByLabel('Steps, one per line').fill(lines.join('\n'));
  await page.keyboard.press('Control+Enter');
  const outcomes = page.getByRole('list', { name: 'Steps' }).locator('.outcome');
  await expect(outcomes.nth(3)).toContainText('That breaks the rule');
  await expect(outcomes).toHaveCount(5);

  writeFileSync(file, source.replaceAll('this.majority', '3'));
  await app.keepToasts();
  await page.keyboard.press('F6');
  await expect(page.getByText('Step 5 is no longer possible').first()).toBeVisible();
  await expect(outcomes.nth(4)).toContainText('has sent no accept');

  writeFileSync(file, source);
  await page.keyboard.press('F6');
  await expect(outcomes.nth(4)).toHaveText('n2 accepts red in 2.3.');
});
