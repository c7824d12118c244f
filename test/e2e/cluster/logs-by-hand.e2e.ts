import { FIGURE_8_PARTS } from '#test/support/protocols/figure-8-clicks.ts';
import { expectAccessible } from '../accessible.ts';
import { expect, test } from '../fixtures.ts';
import { clickLogs, openFigure8Start } from '../logs-by-hand.ts';
import { expectReadable } from '../readable/index.ts';

test('figure 8 is clicked out in the logs of a small window @slow', async ({ person, folder }) => {
  const { app, page, rows } = person;
  await openFigure8Start(person, folder);
  await app.resize(1024, 600);
  await page.getByRole('button', { name: /^(Story|Steps)$/ }).click();
  for (const { clicks } of FIGURE_8_PARTS) await clickLogs(person, clicks);
  const steps = page.getByRole('list', { name: 'Steps' }).locator('.outcome');
  await expect(steps).toHaveCount(12);
  await expect(steps.last()).toContainText('S2 and S3 replace entry 2 of term 2 with that of term 3');
  await expect(steps.last()).toBeInViewport({ ratio: 0.95 });
  await expectReadable(person, 'figure 8');
  await expectAccessible(person, 'the logs By hand');
  await person.presenting(async () => {
    await expect(rows.locator('[data-log-control="2:stand"] [data-control]')).toHaveCSS('opacity', '0');
    await page.keyboard.press('ArrowLeft');
    await expect(rows.locator('[data-log-cell="2:2"]')).toHaveAttribute('data-rank', '2');
  });
});
