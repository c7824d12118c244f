/** The layout, from a phone to a large screen and in a frame. Chromium emulates the touch screen. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { sample } from '../../support/breadth.ts';
import { expectAccessible, smallTargets } from '../accessible.ts';
import { expect, test } from '../fixtures.ts';
import { waitForLazyParts } from '../loaded.ts';
import type { Person } from '../person.ts';
import { clipped } from '../readable/clipped.ts';
import { misplaced } from '../readable/index.ts';
import { unusable } from '../readable/unusable.ts';
import { exportPage } from './live-page.ts';

const SCREENS = [
  ['a small phone', 360, 640, true],
  ['a laptop at 200 %', 683, 325, false],
  ['a tablet', 1024, 768, true],
  ['a laptop', 1366, 650, false],
  ['a phone', 390, 664, true],
  ['a frame', 720, 640, false],
  ['an upright tablet', 820, 1180, true],
  ['a large screen at 200 %', 960, 540, false],
  ['a large screen', 1920, 1080, false],
] as const;
const VIEWS = ['Logs', 'Results', 'Diagram', 'Events', 'Database', 'History', 'Checks', 'Branches', 'Settings'];
const DIALOGS = ['New run…', 'Learn…', 'Export…', 'Manual'];
const STAGE = ['#stage', ':is(.headline .now, .lesson-bar h1)'];
const GOALS = ['[aria-label="Goals"]', '.task-buttons'];

/** @param parts selectors of what must be wholly in sight, besides the nodes and the headline */
async function expectLaidOut(
  person: Person,
  what: string,
  parts: readonly string[] = [],
  within = 'body',
  pinned = STAGE,
) {
  await person.page.mouse.move(0, 0);
  // The views are opened by clicks, after which the window would lay itself out for a mouse.
  await person.page.evaluate(
    () => navigator.maxTouchPoints > 0 && dispatchEvent(new PointerEvent('pointerdown', { pointerType: 'touch' })),
  );
  // A part that comes late moves the others.
  for (const part of parts) await person.page.locator(part).waitFor();
  await person.waitForStillStage();
  for (const part of parts) await expect.soft(person.page.locator(part), what).toBeInViewport({ ratio: 0.98 });
  const faults = [
    ...(await misplaced(person, pinned)),
    ...(await clipped(person, within)),
    ...(await unusable(person, within)),
    ...(await smallTargets(person.page, within)),
  ];
  expect.soft(faults, what).toEqual([]);
}

/** Taps each node, whose actions must leave the headline and the stage's buttons free. */
async function expectActionsClear({ page }: Person, alsoFree: string): Promise<void> {
  for (const disc of await page.locator('[data-node] .disc').all()) {
    await disc.tap();
    const covered = await page.locator('.node-actions').evaluate((actions, parts) => {
      const own = actions.getBoundingClientRect();
      return [...document.querySelectorAll(parts)].flatMap((part) => {
        const { left, right, top, bottom } = part.getBoundingClientRect();
        return left < own.right && own.left < right && top < own.bottom && own.top < bottom ? part.textContent : [];
      });
    }, `#stage :is(.headline p, .questions, .footer button, ${alsoFree})`);
    expect.soft(covered, `the actions of ${await disc.textContent()}`).toEqual([]);
    await page.locator('.node-actions').dispatchEvent('click');
  }
}

async function openExercise({ app, page }: Person, name: string): Promise<void> {
  await app.waitForRun((await app.request('learn:open', { name })).run);
  await page.locator('.stage.ready').waitFor();
  await page.locator('.task-buttons').waitFor();
}

for (const [screen, width, height, hasTouch] of sample(SCREENS, 0, 1, 2, 3)) {
  test.describe(`on ${screen}`, () => {
    test.use({ hasTouch, isMobile: hasTouch });

    test('the nodes and the task are in sight, and every view is readable and usable @page', async ({ person }) => {
      const { app, page } = person;
      await person.begin({ seed: 7, client: {} });
      await app.resize(width, height);
      await app.advance(12);
      await expectLaidOut(person, 'the first screen');
      await expectAccessible(person, 'the first screen');
      if (hasTouch) await expectActionsClear(person, '.disc');
      const legend = page.getByRole('button', { name: 'Legend' });
      await legend.click();
      await expectLaidOut(person, 'Legend', ['.legend-card']);
      await legend.click();
      await expect(page.locator('.legend-card')).toHaveCount(0);
      await app.show('Ballots');
      await expectLaidOut(person, 'Ballots');
      await page.keyboard.press('y');
      await expectLaidOut(person, 'Why?', ['[data-back]']);
      await page.locator('[data-action="show-rules"]').click();
      await page.locator('[data-rule="keep-promise"] .head').click();
      await page.getByRole('button', { name: 'The code' }).click();
      await page.locator('.rule code').first().waitFor();
      await expectLaidOut(person, 'Rules', ['[data-back]']);
      await expectAccessible(person, 'Rules');
      await page.getByRole('button', { name: 'Show what goes wrong' }).click();
      await page.getByRole('button', { name: 'Next', exact: true }).click();
      await expectLaidOut(person, 'the story of a rule', ['.mutant', '[aria-label="Story of the rule"] .primary']);
      await expectAccessible(person, 'the story of a rule');

      await person.begin({ protocol: 'raft', seed: 7 });
      await app.advance(10);
      await page.keyboard.type('5i');
      await expect(person.island(5)).toBeVisible();
      await app.advance(10);
      await expectLaidOut(person, 'the log of a node that is cut off', ['[data-back]', '.heal button']);
      if (hasTouch) await expectActionsClear(person, '.heal button');
      for (const view of VIEWS) {
        await app.show(view);
        await expectLaidOut(person, view);
      }
      await app.find('Repeat');
      await page.getByRole('img', { name: /^Chart of/ }).waitFor();
      await page.getByRole('textbox', { name: 'Seeds' }).fill('4');
      await page.keyboard.press('Enter');
      await page.getByText('4 runs. No check failed.').waitFor();
      await expectLaidOut(person, 'Repeat', ['[aria-label="Close the repeat"]'], 'body', []);
      await expectAccessible(person, 'Repeat');
      await page.getByRole('button', { name: 'Close the repeat' }).click();
      await person.blur();
      await page.keyboard.press(',');
      await expectLaidOut(person, 'the past', ['[data-action="go-live"]']);
      for (const dialog of DIALOGS) {
        await app.find(dialog);
        await expectLaidOut(person, dialog, ['.dialog'], '.dialog');
        await page.locator('.dialog > .close').click();
      }

      await page.keyboard.type('4c');
      await expect(page.locator('[data-action="go-live"]')).toHaveCount(0);
      await app.advance(10);
      await app.show('Results');
      await expectLaidOut(person, 'the results of a second branch');
      await page.getByRole('button', { name: /^Compare/ }).click();
      await page.getByText('Ends at').first().waitFor();
      await expectLaidOut(person, 'Compare branches', ['.dialog'], '.dialog');
      await page.locator('.dialog > .close').click();

      for (const name of ['lesson-0', 'lesson-1']) {
        await openExercise(person, name);
        await expectLaidOut(person, name, ['.lesson-bar', '.say', '.task-buttons']);
      }
      await openExercise(person, 'lesson-2');
      await expectLaidOut(person, 'a lesson', ['.say', '.task-buttons']);
      await openExercise(person, 'overwrite-by-hand');
      await expectLaidOut(person, 'a challenge by hand', GOALS);
      await app.showStory();
      await expectLaidOut(person, 'its steps');
      if (hasTouch) {
        await page.keyboard.press('F5');
        await expectLaidOut(person, 'presented by hand');
        await expect(page.locator('[aria-label="Lecture"] .controls')).toHaveCSS('opacity', '1');
        await page.getByRole('button', { name: 'Exit' }).tap();
      }
      await openExercise(person, 'find-the-flaw');
      // The notice of the new branch must have gone, or it would be kept too.
      await expect(page.locator('.toast')).toHaveCount(0);
      await app.keepToasts();
      await page.keyboard.press('c');
      await expectLaidOut(person, 'a challenge with a notice', [...GOALS, '.toast']);
    });
  });
}

test('a step’s long sentence is whole below the headline @page', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ protocol: 'raft', seed: 7 });
  await app.advance(9);
  await app.resize(704, 900);
  await page.locator('[data-action="step"]').click();
  const line = page.locator('.headline .why');
  await expect(line).toHaveText(/^n\d got .{90,}\.$/);
  expect(await line.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0);
  await expectLaidOut(person, 'a long sentence');
});

test('the check of the layout finds small text, a covered button and nested scrolling @page', async ({ page }) => {
  await page.setContent(`<i style="font-size: 11px">fine</i><button>Save</button>
    <b style="position: fixed; inset: 0 0 auto; height: 40px"></b>
    <main style="height: 50px; overflow: auto"><p style="height: 90px; overflow: auto">${'line<br>'.repeat(20)}</p></main>`);
  expect(await unusable({ page } as Person)).toEqual([
    'small: i has 11.0 px',
    'covered: “Save” by b',
    'nested: p scrolls in main',
  ]);
});

for (const name of ['lesson-1', 'overwrite-by-hand']) {
  test(`${name} in a frame shows its nodes and task, and neither scrolls nor takes the focus @page`, async ({
    page,
    folder,
  }) => {
    exportPage(folder, 'task.html', name);
    const course =
      '<input autofocus><p style="height: 1200px"></p><iframe src="task.html" width="720" height="640"></iframe>';
    // A frame can scroll only a page of its own origin.
    await page.route('**/*', (route) => {
      const body = route.request().url().endsWith('task.html') ? readFileSync(join(folder, 'task.html')) : course;
      return route.fulfill({ contentType: 'text/html', body });
    });
    await page.goto('http://localhost/');
    const frame = page.frames()[1]!;
    await frame.locator('.stage.ready').waitFor();
    await frame.locator('.task-buttons').waitFor();
    await waitForLazyParts(frame);
    expect(await page.evaluate(() => [scrollY, document.activeElement!.localName])).toEqual([0, 'input']);

    await page.locator('iframe').scrollIntoViewIfNeeded();
    for (const part of await frame.locator('.disc, .say, [aria-label="Goals"], .task-buttons').all())
      await expect(part).toBeInViewport({ ratio: 0.98 });
  });
}

test.describe('with a finger', () => {
  test.use({ hasTouch: true });

  test('a tap on a mark of Repeat’s chart opens its run, and one beside it does not @page', async ({ person }) => {
    const { app, page } = person;
    const view = page.getByRole('region', { name: 'Repeat', exact: true });
    await person.begin({ seed: 7, client: {} });
    await app.advance(10);
    await app.find('Repeat');
    await view.getByRole('textbox', { name: 'Seeds' }).fill('4');
    await page.keyboard.press('Enter');
    await view.getByText('4 runs. No check failed.').waitFor();
    const chart = view.getByRole('img', { name: /^Chart of/ });
    await chart.tap({ position: { x: 2, y: 2 } });
    await expect(view).toBeVisible();
    await chart.locator('path[transform^="matrix("]').last().tap({ force: true });
    await expect(page.getByRole('button', { name: 'Back to the repeat' })).toBeVisible();
  });
});
