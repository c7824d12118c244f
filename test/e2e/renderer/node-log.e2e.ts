import { expect, test } from '../fixtures.ts';

test('a node’s log fills the column, follows the run, stays put when scrolled, and leads to the past @slow @page', async ({
  person,
}) => {
  const { app, page } = person;
  await person.begin({ seed: 7, client: { enabled: true } });
  await app.advance(120);
  await app.node(2).locator('.disc').click();
  const log = page.getByRole('group', { name: 'Log of n2' });
  const lines = log.locator('.summary');
  expect((await log.boundingBox())!.height).toBeGreaterThan(280);
  const last = await lines.last().innerText();
  await app.advance(10);
  await expect(lines.last()).not.toHaveText(last, { useInnerText: true });
  await expect(lines.last()).toBeInViewport();

  await log.hover();
  await expect(async () => {
    await page.mouse.wheel(0, -2000);
    await app.waitForPaint();
    await expect(lines.first()).toContainText('starts', { timeout: 500 });
    await expect(lines.first()).toBeInViewport({ timeout: 500 });
  }).toPass();
  await app.advance(10);
  await expect(page.getByRole('button', { name: /^Latest.*\d+ new/ })).toBeVisible();
  await expect(lines.first()).toBeInViewport();

  await lines.nth(1).click();
  await expect(log.locator('.edge .events')).toContainText('n2 saved');
  await expect(page.getByLabel('State of n2')).toContainText('knows of no decision');
  await expect(lines.nth(1)).toBeInViewport();
  await page.getByRole('button', { name: 'Go live' }).click();
  await expect(log.locator('.ahead')).toHaveCount(0);
  await expect(lines.last()).toBeInViewport();
});
