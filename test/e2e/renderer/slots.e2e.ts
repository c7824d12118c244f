import { expectAccessible } from '../accessible.ts';
import { expect, test } from '../fixtures.ts';
import type { Person } from '../person.ts';
import { sample } from '#test/support/breadth.ts';

/** Eight concurrent sessions with 100 ms of think time. */
const BUSY = { load: { sessions: 4, pause: 100_000 } };

const SLOTS = 2000;

test(`the rows follow ${SLOTS} slots, and the keyboard reaches old ones @long`, async ({ person }) => {
  const { page } = person;
  await person.begin({ protocol: 'multipaxos', seed: 3, config: BUSY });
  await person.show('Slot');
  await person.app.advanceUntil(async () => (await applied(person, 1)) > SLOTS, 60);
  await expect.poll(() => applied(person, 1)).toBeGreaterThan(SLOTS);
  await expect(page.getByText(/leads in ballot \d+\.\d · phase 1 once, for [\d,]+ slots/)).toBeVisible();

  const grid = page.getByRole('grid');
  const spoken = page.locator('#slot-in-focus');
  await grid.focus();
  const latest = Number(/^Slot (\d+)/.exec(await spoken.innerText())![1]);
  await page.keyboard.press('Home');
  await expect(spoken).toHaveText(/^Slot 1, n\d: in the snapshot only/);
  await expect(page.getByRole('button', { name: 'Back to latest' })).toBeVisible();
  await page.keyboard.press('End');
  for (let i = 0; i < 15; i++) await page.keyboard.press('ArrowLeft');
  await expect(spoken).toHaveText(
    new RegExp(`^Slot ${latest - 15}, n\\d: applied\\. c\\d.*chosen in ballot.*accepted by n.*applied by n`),
  );
  await page.keyboard.press('Enter');
  await expect(page.getByRole('table', { name: `Ballots of slot ${latest - 15}` })).toBeVisible();
});

for (const theme of sample(['Light', 'Dark'], 0)) {
  test(`the slots and messages are accessible in the ${theme.toLowerCase()} theme @long`, async ({ person }) => {
    const { app, page } = person;
    await person.begin({ protocol: 'multipaxos', seed: 3, config: BUSY });
    await app.pick('Window and help', `${theme} theme`);
    await expect(page.getByRole('button', { name: 'Window and help' })).toBeFocused();
    await person.show('Legend');
    await person.app.advance(150);
    await expect.poll(() => applied(person, 1)).toBeGreaterThan(250);
    await app.request('session:command', { type: 'crash', node: 2 });
    await page.getByRole('grid').focus();
    await expectAccessible(person, 'slots and messages', '[data-logs], .legend, .side, .strip');
  });
}

/** Reads the labels of all server rows atomically, since a re-render can replace the rows. */
function labels({ page }: Person): Promise<string[]> {
  return page
    .getByRole('list', { name: 'Servers' })
    .getByRole('listitem')
    .evaluateAll((rows) => rows.map((row) => row.getAttribute('aria-label')!));
}

async function label(person: Person, node: number): Promise<string> {
  return (await labels(person)).find((text) => new RegExp(`^n${node}\\b`).test(text)) ?? '';
}

/** Returns the last slot that a server has applied, or 0 if it has no row. */
async function applied(person: Person, node: number): Promise<number> {
  return Number(/applied up to slot (\d+)/.exec(await label(person, node))?.[1] ?? 0);
}
