import { expect, test } from '../fixtures.ts';
import { turnWheel } from '../gestures.ts';
import type { Person } from '../person.ts';

test('pausing stops the clock and the packets, and each press of One step says something new @slow', async ({
  person,
}) => {
  const { page } = person;
  await person.begin({ seed: 31, client: { enabled: true } });
  await person.app.withMotion();
  await person.app.advanceToChosen(1);

  // The steps come first, because the moment of a pause depends on the machine.
  const said = page.locator('.headline .why');
  const start = await person.clock();
  let before = start;
  for (let presses = 0; presses < 10; presses++) {
    const shown = await said.innerText();
    await page.getByRole('button', { name: 'One step' }).click();
    await expect.poll(async () => ![shown, ''].includes(await said.innerText())).toBe(true);
    const now = await person.clock();
    expect(now).toBeGreaterThanOrEqual(before);
    before = now;
  }
  expect(before).toBeGreaterThan(start);

  await person.play();
  await person.pause();
  await expect.poll(() => packetsStayInPlace(person, 30), 'no packet moves').toBe(true);
  const paused = await person.clock();
  expect(await packetsStayInPlace(person, 30)).toBe(true);
  expect(await person.clock()).toBe(paused);
  await person.play();
  await expect.poll(() => person.clock()).toBeGreaterThan(paused + 1000);
});

test('the speed setting changes how fast virtual time passes, up to the maximum @long', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 33 });
  await person.play();
  const speedOf = async () => (await app.request('session:attach', undefined)).playback.speed;
  await app.pick(/^Speed/, 'Faster');
  await expect.poll(speedOf).toBe(2);
  for (let press = 0; press < 5; press++) await page.keyboard.press('[');
  await expect.poll(speedOf).toBe(1 / 16);
  // Lets the clock settle at the new speed.
  await progress(person);
  const slow = Math.min(await progress(person), await progress(person));
  await page.getByRole('button', { name: /^Speed/ }).click();
  await page.getByRole('menuitemradio', { name: '16×', exact: true }).click();
  await expect.poll(speedOf).toBe(16);
  // Nominally 256 times as fast. The margin and the polling allow for a busy machine.
  await expect.poll(() => progress(person)).toBeGreaterThan(64 * slow);
  for (let press = 0; press < 3; press++) await app.pick(/^Speed/, 'Faster');
  await expect.poll(speedOf).toBe('max');
  const before = await person.clock();
  await expect.poll(() => person.clock(), 'a minute goes by').toBeGreaterThan(before + 60_000);
});

test('every action on a node works from the keyboard @slow', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 36, client: { enabled: true } });
  const focused = () => page.evaluate(() => Number((document.activeElement as HTMLElement | null)?.dataset.node ?? 0));
  for (let press = 0; press < 60 && (await focused()) === 0; press++) await page.keyboard.press('Tab');
  expect(await focused()).toBe(1);
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowLeft', 'ArrowLeft'])
    if ((await focused()) !== 4) await page.keyboard.press(key);
  expect(await focused()).toBe(4);

  await page.keyboard.press('i');
  await app.expectIslands([[1, 2, 3, 5], [4]]);
  await page.keyboard.press('j');
  await app.expectIslands([[1, 2, 3, 4, 5]]);
  await page.keyboard.press('i');
  await app.expectIslands([[1, 2, 3, 5], [4]]);
  await page.keyboard.press('Shift+J');
  await app.expectIslands([[1, 2, 3, 4, 5]]);

  await chooseByKey(person, 'Crash');
  await person.expectUp(4, false);
  expect(await focused()).toBe(4);
  await chooseByKey(person, 'Restart');
  await person.expectUp(4, true);
  await page.keyboard.press('c');
  await person.expectUp(4, false);
  await page.keyboard.press('r');
  await person.expectUp(4, true);

  await page.keyboard.press('p');
  const dialog = page.getByRole('dialog', { name: 'Propose a value' });
  await expect(dialog.getByLabel('Value')).toBeFocused();
  await page.keyboard.type('typed');
  await page.keyboard.press('Enter');
  await expect(dialog).toHaveCount(0);
  await person.expectLogged(/asked n4: .*"typed"/);
});

test('the log follows new events, stops when scrolled up, and follows again on a click @long', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 39, client: { enabled: true } });
  await app.showEvents();
  await app.advance(10);
  const latest = page.getByRole('button', { name: /^Latest/ }).and(page.locator('.pill'));
  await expect.poll(() => person.logCount()).toBeGreaterThan(60);
  await expect(latest).toHaveCount(0);
  await page.getByRole('list', { name: 'Events', exact: true }).hover();
  await turnWheel(person, -400);
  await expect(latest).toBeVisible();
  await waitForScrollEnd(person);
  const held = await app.log();
  const count = await person.logCount();
  await person.app.advance(10);
  await expect.poll(() => person.logCount()).toBeGreaterThan(count + 60);
  expect(await app.log()).toEqual(held);
  await expect(latest).toContainText(/\d\+? new/);
  await latest.click();
  await expect(latest).toHaveCount(0);
  await expect.poll(() => app.log()).not.toEqual(held);
});

async function chooseByKey({ page }: Person, entry: string): Promise<void> {
  await page.keyboard.press('Shift+F10');
  const item = page.getByRole('menuitem', { name: new RegExp(`^${entry}( \\w)?$`) });
  await expect(item).toBeVisible();
  for (let press = 0; press < 20 && !(await item.evaluate((element) => element === document.activeElement)); press++) {
    await page.keyboard.press('ArrowDown');
  }
  await expect(item).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('menu')).toHaveCount(0);
}

async function waitForScrollEnd({ app, page }: Person): Promise<void> {
  await app.withFrameTimeout(
    page.getByRole('list', { name: 'Events', exact: true }).evaluate(async (list) => {
      for (let before = -1, still = 0; still < 10;) {
        await new Promise((done) => requestAnimationFrame(done));
        still = list.scrollTop === before ? still + 1 : 0;
        before = list.scrollTop;
      }
    }),
  );
}

/** Returns whether the packets stay in place for this many frames. */
function packetsStayInPlace({ app, page }: Person, frames: number): Promise<boolean> {
  return app.withFrameTimeout(
    page.evaluate(async (count) => {
      const places = (): string =>
        [...document.querySelectorAll('.air .packets canvas')]
          .map((packet) => getComputedStyle(packet).transform)
          .join();
      const before = places();
      for (let frame = 0; frame < count; frame++) await new Promise((done) => requestAnimationFrame(done));
      return places() === before;
    }, frames),
  );
}

/** Returns the virtual ms that pass in 60 frames. */
async function progress(person: Person): Promise<number> {
  const before = await person.clock();
  await person.app.withFrameTimeout(
    person.page.evaluate(async () => {
      for (let frame = 0; frame < 60; frame++) await new Promise((done) => requestAnimationFrame(done));
    }),
  );
  return (await person.clock()) - before;
}
