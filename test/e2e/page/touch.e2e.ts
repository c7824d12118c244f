/** The live page on a phone. Chromium emulates the touch screen. */
import { expect, test } from '../fixtures.ts';
import { touch } from '../touch.ts';

test.use({ hasTouch: true, isMobile: true });

test('a finger drags, heals, crashes, restarts, opens a menu, undoes and steps @page @slow', async ({ person }) => {
  const { app, page } = person;
  const tap = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).tap();
  await person.begin({ seed: 1, client: {} });
  await app.resize(390, 664);
  await app.node(5).tap({ trial: true });

  await person.waitForStillStage();
  const from = await app.centre(5);
  await touch(page, [from, { x: 12, y: from.y }]);
  await app.expectIslands([[1, 2, 3, 4], [5]]);
  await tap('Heal');
  await app.expectIslands([[1, 2, 3, 4, 5]]);

  await app.node(2).tap();
  const actions = page.getByRole('group', { name: 'Actions of n2' });
  await expect(actions).toBeInViewport({ ratio: 1 });
  expect((await actions.boundingBox())!.height).toBeGreaterThanOrEqual(44);
  await tap('Crash');
  await expect(app.node(2)).toHaveAccessibleName(/crashed/);
  await app.node(2).tap();
  await tap('Restart');
  await expect(app.node(2)).not.toHaveAccessibleName(/crashed/);

  const menu = page.getByRole('menu');
  await person.waitForStillStage();
  await touch(page, [await app.centre(3)], () => expect(menu).toContainText(/^n3/));
  await menu.getByRole('menuitem', { name: 'Cut link to' }).tap();
  await expect(menu).toBeInViewport({ ratio: 1 });
  await menu.getByRole('menuitem', { name: 'n4', exact: true }).tap();
  const heal = page.getByRole('button', { name: 'Heal', exact: true });
  await expect(heal).toBeVisible();
  await tap(/^Undo/);
  await expect(heal).toBeHidden();

  const headline = page.locator('.headline');
  const before = (await headline.textContent())!;
  await page.locator('[data-action="step"]').tap();
  await expect(headline).not.toHaveText(before);
  await expect(page.getByRole('tooltip')).toHaveCount(0);
});

test('a slider takes a tap and a slide, and a swipe across it only scrolls @page @slow', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 1 });
  await app.resize(390, 664);
  await person.openSettings();
  const thumb = person.slider('Loss').first();
  const value = async () => Number(await thumb.getAttribute('aria-valuenow'));
  const level = async () => (await thumb.boundingBox())!.y + 12;
  await person.waitForStillStage();
  const y = await level();

  await touch(page, [{ x: 100, y }]);
  await expect.poll(value).toBeGreaterThan(0);
  await expect(page.getByRole('button', { name: /^Undo/ })).toBeEnabled();
  const tapped = await value();
  await touch(
    page,
    [200, 230, 260].map((x) => ({ x, y })),
  );
  await expect.poll(value).toBeGreaterThan(tapped);
  await app.waitForPaint();
  const slid = await value();
  const onThumb = (await thumb.boundingBox())!.x + 12;
  await touch(
    page,
    [0, 4, 30, 60].map((up) => ({ x: onThumb + up / 4, y: y - up })),
  );
  await expect.poll(level).toBeLessThan(y);
  expect(await value()).toBe(slid);
});
