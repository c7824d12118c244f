import { writeFileSync } from 'node:fs';
import { QUESTION, WITH_QUESTION } from '#test/support/protocols/dead-ballot.ts';
import { expect, test } from '../fixtures.ts';

test('a trace opens at its question, and an earlier step can still end otherwise @slow', async ({ launch }, info) => {
  const file = info.outputPath('question.yaml');
  writeFileSync(file, WITH_QUESTION);
  const { page } = await launch({ args: [file] });
  const steps = page.getByRole('list', { name: 'Steps' }).locator('.text');
  const question = page.getByText(QUESTION);
  await expect(page.getByRole('timer')).toHaveText('step 6');
  await expect(question).toBeVisible();
  await expect(steps).toHaveCount(6);

  await steps.nth(3).click();
  await expect(question).toBeHidden();
  await page.getByRole('button', { name: 'Why?' }).click();
  await page.getByRole('button', { name: 'Can it still change?' }).click();
  const why = page.getByRole('region', { name: 'Why' });
  await expect(why.getByRole('status')).toContainText(/^Yes/);
  await expect(why.locator('time').first()).toHaveText(/^step [1-4]$/);
});
