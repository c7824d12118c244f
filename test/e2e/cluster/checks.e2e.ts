import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { expectAccessible } from '../accessible.ts';
import { expect, test } from '../fixtures.ts';
import type { Person } from '../person.ts';

const alert = (page: Page): Locator => page.getByRole('alert', { name: 'A rule is broken' });
const moment = async (page: Page): Promise<number> =>
  Number(await page.getByRole('slider', { name: 'Moment of the run' }).getAttribute('aria-valuenow'));
const agreement = (page: Page): Locator => page.locator('[data-check="Agreement"]');

/** Plays a story with disjoint quorums until it pauses on two chosen values. */
async function disagreement(person: Person): Promise<void> {
  const { app, page } = person;
  await app.openStory('quorums-that-miss');
  await app.showEvents();
  // Plays in real time instead of calling `advance`, to test the automatic pause.
  await app.request('playback:set', { playing: true, speed: 16 });
  await expect(alert(page)).toBeVisible();
}

test('a violation pauses the run; its card covers no node, and leads to the events behind it @slow', async ({
  person,
}) => {
  const { app, page } = person;
  await disagreement(person);
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect(alert(page)).toContainText('That breaks the rule that a chosen value never changes.');
  await expect(alert(page)).toContainText(/"left", accepted by n1, n2, and .*"right", accepted by n3, n4/);

  await person.waitForStillStage();
  const card = (await alert(page).boundingBox())!;
  for (const { x, y } of (await app.positions()).values()) {
    expect(x > card.x && x < card.x + card.width && y > card.y && y < card.y + card.height).toBe(false);
  }

  await expect(person.panel('checks')).toHaveCount(0);
  await expectAccessible(person, 'a violation');
  await alert(page).getByRole('button', { name: 'Close' }).click();
  await expect(alert(page)).toHaveCount(0);
  await person.show('Checks');
  await expect(agreement(page)).toContainText('violated');
  await agreement(page).getByRole('button', { expanded: false }).click();
  const behind = agreement(page).getByRole('list', { name: 'Events that led to it' }).getByRole('button');
  await expect(behind).toHaveCount(4);
  const told = await behind.nth(2).locator('.sentence').textContent();
  await behind.nth(2).click();
  await expect(page.getByRole('button', { name: 'Go live' })).toBeVisible();
  await expect(page.locator('.row.moment .sentence')).toHaveText(told!);
  await expect(agreement(page)).toContainText('holds here');
  await expect(behind.nth(2)).toHaveAttribute('aria-current', 'true');

  // The last listed event is part of the step that caused the violation, so the next timeline mark is the violation.
  await behind.last().click();
  await expect(behind.last()).toHaveAttribute('aria-current', 'true');
  await expect(page.locator('.row.moment .sentence')).toHaveText(
    (await behind.last().locator('.sentence').textContent())!,
  );
  const last = await moment(page);
  // Marks come from the replayer thread, which can lag behind the stage.
  await expect(page.getByRole('button', { name: 'Next mark' })).toBeEnabled();
  await page.keyboard.press('>');
  await expect.poll(() => moment(page)).toBeGreaterThan(last);
  await expect(page.locator('.row.moment')).toContainText('a rule is broken');
  await agreement(page).getByRole('button', { name: 'Show the moment' }).click();
  await expect(page.locator('.row.moment')).toContainText('a rule is broken');
  await expect(agreement(page)).toContainText('since');

  await page.keyboard.press('End');
  await person.play();
  const before = await person.clock();
  await expect.poll(() => person.clock()).toBeGreaterThan(before + 1000);
  await expect(alert(page)).toHaveCount(0);
});

test('a mutant is labelled as broken on purpose, and its violation pauses the run @long', async ({
  launch,
  folder,
}) => {
  const file = join(folder, 'broken.yaml');
  writeFileSync(
    file,
    'synod: 1\ntitle: What nobody wanted\nprotocol: paxos\nmutant: value-nobody-wanted\nnodes: 3\nseed: 5\n' +
      'commands:\n  - { at: 500 ms, type: propose, node: n1, value: red, slot: 1 }\nuntil: 10 s\n',
  );
  const { page } = await launch({ args: [file] });
  await expect(page.getByText(/^Broken on purpose/)).toBeVisible();
  await page.getByText(/^Broken on purpose/).hover();
  await expect(page.getByRole('tooltip')).toContainText('proposes a value that no client asked for');
  await expect(page.getByRole('alert', { name: 'A rule is broken' })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
});

test('a violation is described in a narrow window and in a presentation @long', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 1, client: {} });
  await app.resize(1024, 600);
  await expect(page.getByRole('complementary', { name: 'Cluster state' })).toBeHidden();
  await app.request('library:open', { name: 'broken-memory' });
  await app.advance(30);
  await expect(page.getByRole('alert')).toContainText('n1 announced its vote');
  await page.getByRole('button', { name: /^Present/ }).click();
  await expect(page.getByRole('banner')).toBeHidden();
  await expect(page.getByRole('alert')).toContainText('n1 announced its vote');
});
