import { sample } from '#test/support/breadth.ts';
import { expect, test } from '../fixtures.ts';
import type { Person } from '../person.ts';

function smallerThan({ page }: Person, pixels: number): Promise<string[]> {
  return page.evaluate((least) => {
    const walker = document.createTreeWalker(document.querySelector('#stage')!, NodeFilter.SHOW_TEXT);
    const found: string[] = [];
    for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
      const parent = node.parentElement!;
      if (node.textContent!.trim() === '' || !parent.checkVisibility() || parent.closest('.sr-only') !== null) continue;
      if (Number.parseFloat(getComputedStyle(parent).fontSize) * window.devicePixelRatio < least)
        found.push(node.textContent!);
    }
    return found;
  }, pixels);
}

test('in a presentation on 1920 × 1080, no word on the stage is smaller than 22 px @long', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 1, client: {} });
  expect(await smallerThan(person, 22)).not.toEqual([]);
  await page.keyboard.press('F5');
  await expect(page.getByRole('heading', { name: 'Presentation' })).toBeAttached();
  await app.inMain(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.setContentSize(1920, 1080));
  await expect.poll(() => page.evaluate(() => window.devicePixelRatio)).toBeCloseTo(1.7, 1);
  for (const [protocol, nodes] of sample(
    [
      ['paxos', 15],
      ['raft', 9],
      ['multipaxos', 5],
    ] as const,
    0,
    1,
  )) {
    await app.request('session:new', { protocol, nodes, seed: 1, paused: true });
    await expect(page.locator('.stage.ready [data-node]').nth(nodes - 1)).toBeVisible();
    await person.app.advance(8);
    await person.waitForStillStage();
    expect(await smallerThan(person, 22), protocol).toEqual([]);
  }
});

test('the log scrolls with new lines, unless the user has scrolled back @long', async ({ person }) => {
  const { app } = person;
  await person.begin({ seed: 41 });
  const parts = person.log.locator('.summary');
  for (let slot = 1; slot <= 12; slot++) {
    await app.request('session:command', { type: 'propose', node: 1, value: `value ${slot}`, slot });
    await app.advance(4);
  }
  await expect(parts.last()).toContainText(/value 12/i);
  await expect(parts.last()).toBeInViewport({ ratio: 0.9 });
  await expect(parts.first()).not.toBeInViewport();
  await expect(person.story.getByRole('heading')).toBeInViewport();
  const earlier = parts.filter({ hasText: 'value 8 is chosen' });
  await earlier.scrollIntoViewIfNeeded();
  await app.request('session:command', { type: 'propose', node: 1, value: 'value 13', slot: 13 });
  await app.advance(1);
  await expect(person.page.getByRole('button', { name: /^Latest.*\d+ new/ })).toBeVisible();
  await expect(parts.last()).not.toBeInViewport();
  await expect(earlier).toBeInViewport();
});

/** Returns the centres of the visible packets in px, and how many are animated. */
function packetsOn({ page }: Person): Promise<{ gliding: number; places: number[][] }> {
  return page.evaluate(() => {
    const seen = [...document.querySelectorAll('.air .packets canvas')].filter((packet) =>
      packet.checkVisibility({ visibilityProperty: true }),
    );
    const places = seen
      .map((packet) => packet.getBoundingClientRect())
      .map(({ x, y, width, height }) => [x + width / 2, y + height / 2]);
    return { gliding: seen.filter((packet) => packet.getAnimations().length > 0).length, places };
  });
}

test('packets move during playback, and stop when it is paused @slow', async ({ person }) => {
  const { app } = person;
  await person.begin({ seed: 41, client: { enabled: true } });
  await person.app.withMotion();
  await app.advanceUntil(async () => (await packetsOn(person)).places.length >= 4, 0.1);
  await person.waitForStillStage();
  const before = await packetsOn(person);
  expect(before.gliding).toBe(0);
  await app.request('playback:set', { playing: true, speed: 1 / 16 });
  await expect.poll(async () => (await packetsOn(person)).gliding).toBeGreaterThan(0);
  await expect.poll(async () => (await packetsOn(person)).places).not.toEqual(before.places);
  await person.pause();
  await expect.poll(async () => (await packetsOn(person)).gliding).toBe(0);
});

test('panels, dialogs and proofs are loaded on demand @long', async ({ launch }) => {
  // Not at the top: Playwright would compile every protocol just to list the tests.
  const { checksOf } = await import('#protocols/proofs.ts');
  const { page } = await launch();
  await expect(page.getByRole('heading', { name: 'Story' })).toBeAttached();
  const loaded: string[] = [];
  const debug = await page.context().newCDPSession(page);
  const sources: Promise<{ scriptSource: string }>[] = [];
  debug.on('Debugger.scriptParsed', ({ url, scriptId }) => {
    if (!url.startsWith('app://')) return;
    loaded.push(url);
    sources.push(debug.send('Debugger.getScriptSource', { scriptId }));
  });
  await debug.send('Debugger.enable');
  const hasProofs = async (): Promise<boolean> =>
    (await Promise.all(sources)).some(({ scriptSource }) => scriptSource.includes(checksOf('raft')[0]!.meaning));
  expect(loaded.filter((url) => /\/stage-/.test(url))).toHaveLength(1);
  expect(loaded.filter((url) => /(Panel|Column|View|(?<!Ui)Dialog)-/.test(url))).toEqual([]);
  expect(await hasProofs()).toBe(false);
  await page.keyboard.press('ControlOrMeta+Shift+E');
  await expect(page.getByRole('dialog')).toBeVisible();
  expect(loaded.filter((url) => url.includes('/LabDialog-'))).toHaveLength(1);
  expect(await hasProofs()).toBe(true);
});

test('a crash animates the loss of memory, and keeps the vote on disk @long', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ nodes: 5, seed: 41 });
  await app.request('session:command', { type: 'propose', node: 1, value: 'red', slot: 1 });
  await person.app.advance(5);
  await expect(page.locator('.headline')).toContainText('Everybody knows it');
  await person.app.withMotion();
  await app
    .node(2)
    .evaluate((node) =>
      node.addEventListener('animationend', ({ target }) =>
        node.setAttribute('data-fell', (target as Element).className),
      ),
    );
  await app.request('session:command', { type: 'crash', node: 2 });
  await expect(app.node(2)).toHaveAttribute('data-fell', 'memory');
  await expect(app.node(2).locator('.memory')).toHaveCount(0);
  await expect(person.rows.locator('[data-attempt-cell="1:1.1:2:2"]')).toContainText('red');
});
