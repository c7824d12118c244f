/** The screen stays readable where it is most crowded: with cards, panels, many islands, and at 200 %. */
import { expectAccessible } from '../accessible.ts';
import { expectReadable, expectReadableAtAnySize, FRAME, SIZES } from '../readable/index.ts';
import { overlapping } from '../readable/overlapping.ts';
import { expect, test } from '../fixtures.ts';
import type { Person } from '../person.ts';
import { sample } from '#test/support/breadth.ts';

function covered({ page }: Person, card: string): Promise<string[]> {
  return page.evaluate((selector) => {
    const a = document.querySelector(selector)!.getBoundingClientRect();
    return [...document.querySelectorAll('[data-node] .disc')].flatMap((disc) => {
      const b = disc.getBoundingClientRect();
      return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
        ? [disc.textContent!.trim()]
        : [];
    });
  }, card);
}

test('the nodes make room for a note @long', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ protocol: 'zab', seed: 41 });
  const at = 1000 * (await person.clock()) + 500_000;
  const { run } = await app.request('session:attach', undefined);
  await app.request('notes:set', {
    run,
    notes: [
      {
        at,
        seq: 0,
        text: 'The leader sends each transaction to all, and commits it when a quorum has it on disk. Who has it now?',
      },
    ],
  });
  await app.reload();
  await app.advance(1);
  await expect(page.getByRole('status', { name: 'Note' })).toBeVisible();
  for (const [width, height] of SIZES) {
    await app.resize(width, height);
    await person.waitForStillStage();
    expect([await covered(person, 'section.note'), await overlapping(person)], `${width} × ${height}`).toEqual([
      [],
      [],
    ]);
  }
});

test('the tools of a narrow stage stay in sight beside held packets, a cut and two islands @long', async ({
  person,
}) => {
  const { app, page } = person;
  await person.begin({ seed: 41 });
  await person.openPanels();
  await app.request('session:command', {
    type: 'partition',
    groups: [
      [1, 2, 3],
      [4, 5],
    ],
  });
  await app.request('session:command', { type: 'cut', links: [{ from: 1, to: 2 }] });
  await app.request('session:command', { type: 'hold', on: true });
  await expect(page.getByRole('group', { name: 'Held packets' })).toBeVisible();
  for (const [width, height] of SIZES) {
    await app.resize(width, height);
    await person.waitForStillStage();
    for (const button of await page.locator('.stage .footer > :not(.legend)').getByRole('button').all())
      await expect(button, `${width} × ${height}`).toBeInViewport({ ratio: 1 });
  }
});

for (const [protocol, nodes] of sample(
  [
    ['raft', 5],
    ['paxos', 15],
  ] as const,
  0,
)) {
  test(`a small screen at 200 % has room for ${nodes} nodes of ${protocol} @long`, async ({ person }) => {
    const { app, page } = person;
    await person.begin({ protocol, nodes, seed: 7, client: {} });
    await expect(app.node(nodes)).toBeVisible();
    await expect(
      page.getByRole('button', {
        name: new RegExp(`^${protocol === 'raft' ? 'Raft' : 'Single-decree Paxos'}, ${nodes} nodes`),
      }),
    ).toBeVisible();
    await person.app.advance(7);
    await app.resize(1024, 600);
    await app.inMain(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.webContents.setZoomFactor(2));
    await expect.poll(() => page.evaluate(() => window.innerWidth)).toBe(512);
    await app.waitForPaint();
    for (const part of [
      page.getByRole('tab', { name: 'Story' }),
      page.getByRole('button', { name: 'Views' }),
      page.getByRole('button', { name: 'Play', exact: true }),
      ...(await person.discs.locator('.disc').all()),
    ]) {
      await page.mouse.move(0, 0);
      await person.waitForStillStage();
      await expect(part).toBeInViewport({ ratio: 0.99 });
      expect(await overlapping(person)).toEqual([]);
    }
    const from = await app.centre(2);
    const to = { x: from.x - 30, y: from.y + 20 };
    await app.drag(2, to, () =>
      expect.poll(() => app.centre(2).then(({ x, y }) => Math.hypot(x - to.x, y - to.y))).toBeLessThan(8),
    );
    await page.keyboard.press('s');
    await expect(person.slider('Loss')).toBeInViewport();
    expect([await covered(person, 'aside[aria-label="Settings"]'), await overlapping(person)]).toEqual([[], []]);
  });
}

test("the run's name is not squeezed out by the chips beside it in the bar @long", async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 1, client: {} });
  await app.resize(1024, 600);
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Find or do' }).fill('reported votes are ignored');
  await page.getByRole('option', { name: /^Broken: reported votes/ }).click();
  // Opening a story shows its text even though the panels were closed.
  await expect(page.getByRole('heading', { name: 'Expected' })).toBeVisible();
  const name = page.getByRole('banner').getByRole('button', { name: /^Broken: reported votes/ });
  for (const width of [1024, 1200, 1400, 1600, 1800]) {
    await app.resize(width, 900);
    await expect.poll(() => name.evaluate((button) => button.clientWidth), String(width)).toBeGreaterThan(180);
  }
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox', { name: 'Find or do' }).fill('zoom in');
  await page.getByRole('option', { name: /^Zoom in/ }).click();
  await expect.poll(() => page.evaluate(() => window.innerWidth)).toBeLessThan(1700);
});

function outOfReach({ page }: Person): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('button, input, textarea')].flatMap((control) => {
      if (!control.checkVisibility({ visibilityProperty: true }) || control.closest('.sr-only, .skip') !== null)
        return [];
      let { top, bottom } = control.getBoundingClientRect();
      for (let box = control.parentElement; box !== null; box = box.parentElement) {
        const [{ overflowY }, edges] = [getComputedStyle(box), box.getBoundingClientRect()];
        const middle = (top + bottom) / 2;
        if (overflowY === 'auto' || overflowY === 'scroll')
          ({ top, bottom } = { top: edges.bottom - 1, bottom: edges.bottom - 1 });
        else if (overflowY !== 'visible' && (middle < edges.top || middle > edges.bottom))
          return [control.ariaLabel ?? control.textContent];
      }
      return [];
    }),
  );
}

for (const [protocol, nodes] of [
  ['paxos', 15],
  ['multipaxos', 5],
] as const) {
  test(`${nodes} nodes of ${protocol} make room for the quorums @long`, async ({ person }) => {
    const { app, page } = person;
    await person.begin({ protocol, nodes, seed: 41 });
    await app.advance(7);
    await app.pick('Tools', 'Quorums');
    await expect(page.getByRole('region', { name: 'Quorums on the stage' })).toBeVisible();
    for (const [width, height] of SIZES) {
      await app.resize(width, height);
      await expectReadable(person, `${width} × ${height}`);
      expect(await covered(person, '.stage .card'), `${width} × ${height}`).toEqual([]);
    }
  });
}

test('three and five islands can be read beside the settings @long', async ({ person }) => {
  await person.begin({ protocol: 'raft', seed: 41 });
  await person.openSettings();
  await person.app.advance(13);
  for (const groups of [
    [[1, 2, 16, 17], [3, 4], [5]],
    [[1, 16, 17], [2], [3], [4], [5]],
  ]) {
    await person.app.request('session:command', { type: 'partition', groups });
    await person.app.expectIslands(groups);
    await expectReadableAtAnySize(person, `${groups.length} islands`);
  }
});

for (const nodes of [5, 15]) {
  test(`long values that all ${nodes} nodes propose can be read @long`, async ({ person }) => {
    const { app } = person;
    await person.begin({ nodes, seed: 41 });
    for (let node = 1; node <= nodes; node++)
      await app.request('session:command', {
        type: 'propose',
        node,
        value: `a rather long value of n${node}`,
        slot: 1,
      });
    await app.advance(2);
    await expectReadableAtAnySize(person, 'competing');
  });
}

const DIALOGS = ['ControlOrMeta+n', 'ControlOrMeta+l', 'ControlOrMeta+k', 'ControlOrMeta+e', '?'];

for (const story of ['broken-memory', 'joint-consensus']) {
  test(`every view and dialog of the story ${story} can be read and reached in a small window @long`, async ({
    person,
  }) => {
    const { app, page } = person;
    await app.openStory(story);
    await app.resize(1024, 600);
    await expectReadable(person, 'the description', [...FRAME, 'section.lesson h2']);
    await expectAccessible(person, 'the description');
    await app.advance(30);
    await page.keyboard.press('1');
    await person.inEveryView(async (name) => {
      await expectReadable(person, name);
      expect.soft(await outOfReach(person), name).toEqual([]);
    });
    for (const key of DIALOGS) {
      await page.keyboard.press(key);
      await expect(page.getByRole('dialog')).toBeVisible();
      expect.soft(await overlapping(person, '[role="dialog"]'), key).toEqual([]);
      await page.keyboard.press('Escape');
      await expect(page.getByRole('dialog')).toBeHidden();
    }
    for (const key of ['y', 'h', 's']) {
      await page.keyboard.press(key);
      await expectReadable(person, `after the key ${key}`);
    }
  });
}

test('twelve servers with faults can be read between panels at 200 %, and in a presentation @long', async ({
  person,
}) => {
  const { app, page } = person;
  await person.begin({ protocol: 'zab', nodes: 12, seed: 7, client: {} });
  await app.advanceUntil(page.locator('.headline .now', { hasText: 'leads epoch' }), 1);
  await expect(page.locator('.headline .now')).toContainText('leads epoch');
  for (const node of [1, 4, 7, 10])
    await app.request('session:command', { type: 'fault', node, fault: 'clock', settings: { rate: 0.5 } });
  await expect(page.locator('.node .fault')).toHaveCount(4);
  await person.presenting(() => expectReadable(person, 'presented'));
  await page.getByRole('tab', { name: 'Events', exact: true }).click();
  await app.resize(1920, 1080);
  await app.inMain(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.webContents.setZoomFactor(2));
  await expect.poll(() => page.evaluate(() => window.innerWidth)).toBe(960);
  await app.waitForPaint();
  await page.keyboard.press('b');
  await expect(page.getByRole('heading', { name: 'Branches', exact: true })).toBeVisible();
  await expectReadable(person, 'between panels');
  const sentence = (await page.locator('.headline .now').boundingBox())!;
  expect((await app.node(1).locator('.disc').boundingBox())!.y).toBeGreaterThan(sentence.y + sentence.height);

  // The panel is smaller than its stored height; resizing must start from the actual height.
  const [border, before] = [
    page.getByRole('separator', { name: 'Height of the lower panel' }),
    await page.locator('.centre > .lower').evaluate((panel) => panel.clientHeight),
  ];
  await border.press('ArrowDown');
  expect(Number(await border.getAttribute('aria-valuenow'))).toBeLessThanOrEqual(before + 1);
});
