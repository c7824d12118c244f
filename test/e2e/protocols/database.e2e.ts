import type { Locator } from '@playwright/test';
import { expectAccessible } from '../accessible.ts';
import { expect, test } from '../fixtures.ts';
import type { Person } from '../person.ts';

const SERVERS = [1, 2, 3, 4, 5] as const;
const [C1, C2] = [16, 17] as const;
/** Virtual seconds within which a quorum replies, including one retry. */
const REPLY_SECONDS = 20;

const panel = ({ page }: Person): Locator => page.getByRole('region', { name: 'Database', exact: true });
const latest = (person: Person): Locator => panel(person).locator('.latest');
const button = (person: Person, name: string): Locator => panel(person).getByRole('button', { name, exact: true });

async function begin(person: Person): Promise<void> {
  await person.begin({ seed: 7, protocol: 'multipaxos', clients: 2, config: { load: { sessions: 0 } } });
  await person.show('Database');
  await person.app.advance(8);
  await expect(panel(person).getByText('leads', { exact: true })).toBeVisible();
}

async function leader(person: Person): Promise<number> {
  await person.page.getByText('Servers’ copies').click();
  const rows = await panel(person).locator('tbody tr').allInnerTexts();
  return rows.findIndex((text) => text.includes('leads')) + 1;
}

async function put(person: Person, key: string, value: string): Promise<void> {
  await openForm(person, /^Put/);
  await panel(person).getByRole('textbox', { name: 'Key' }).fill(key);
  await panel(person).getByRole('textbox', { name: 'Value', exact: true }).fill(value);
  await person.page.keyboard.press('Enter');
  await expect(latest(person)).toContainText(`put ${key} = ${value}`);
  await person.app.advance(REPLY_SECONDS);
}

async function openForm(person: Person, kind: RegExp): Promise<void> {
  await person.page.locator('#lower').getByText('Send a request', { exact: true }).click();
  await pick(person, 'Kind of request', kind);
}

async function pick(person: Person, list: string, choice: RegExp): Promise<void> {
  await person.page.getByRole('combobox', { name: list }).click();
  await person.page.getByRole('option', { name: choice }).click();
}

test('a database run can be started from "Find or do" and used from the keyboard @slow', async ({ person }) => {
  await person.begin({ seed: 7 });
  const { page } = person;
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('dialog').getByRole('combobox').fill('new run with a database');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog', { name: 'New run' })).toContainText('Servers keep the same database');
  await page.getByRole('switch', { name: 'Clients send requests' }).click();
  await page.getByRole('switch', { name: 'Start paused' }).click();
  await page.getByRole('textbox', { name: 'Seed' }).fill('7');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await person.app.advance(8);
  await expect(panel(person).getByText('leads', { exact: true })).toBeVisible();
  await page.keyboard.press('Shift+T');
  await person.app.advance(REPLY_SECONDS);
  await expect(panel(person).getByText('#1: 0 writes')).toBeVisible();
  await page.keyboard.press('t');
  await expect(button(person, 'Begin')).toBeFocused();
  await page.keyboard.press('Enter');
  await person.app.advance(REPLY_SECONDS);
  await expect(panel(person).getByText('#2: 0 writes')).toBeVisible();
});

for (const [theme, size] of [
  ['Dark', { width: 1024, height: 700 }],
  ['Light', { width: 1364, height: 743 }],
] as const) {
  test(`the Database panel is accessible in the ${theme.toLowerCase()} theme at ${size.width}×${size.height} @long`, async ({
    person,
  }) => {
    const { app, page } = person;
    await app.resize(size.width, size.height);
    await begin(person);
    await app.pick('Window and help', `${theme} theme`);
    await put(person, 'x', '1');
    await expect(latest(person)).toContainText('done');
    const led = await leader(person);
    const [far = 0, down = 0, ...near] = SERVERS.filter((server) => server !== led);
    await app.request('session:command', {
      type: 'partition',
      groups: [
        [led, down, ...near, C1],
        [far, C2],
      ],
    });
    await put(person, 'x', '2');
    await expect(latest(person)).toContainText('done');
    await app.request('session:command', { type: 'crash', node: down });
    await pick(person, 'Client', /^c2/);
    await openForm(person, /^Transaction/);
    await button(person, 'Begin').click();
    await person.app.advance(REPLY_SECONDS);
    await expect(latest(person)).toContainText('reaches 1 of 5 members, and needs 3');
    await page.getByText('Servers’ copies').click();
    await expect(panel(person).getByText('1 entry behind')).toBeVisible();
    await expectPanelsAccessible(person, 'tables: behind, down, waiting');
    for (const view of ['Send a request', 'All requests']) {
      await page.getByText(view, { exact: true }).last().click();
      await expectPanelsAccessible(person, `operations: ${view}`);
    }
    await openForm(person, /^Swap/);
    await expectPanelsAccessible(person, 'the form of a swap');
    await openForm(person, /^Get/);
    await pick(person, 'Read mode', /^by its own table/);
    await expectPanelsAccessible(person, 'the form of a read, with its warning');
    await person.openSettings();
    await person.settings.getByRole('switch', { name: 'Clients send requests' }).first().click();
    for (const group of ['Reads', 'Leader', 'Requests', 'Snapshots'])
      await page
        .getByRole('button', { name: new RegExp(`^${group}`) })
        .first()
        .click();
    await expectPanelsAccessible(person, 'the load and the settings of the protocol');
  });
}

/** Checks only the database and the settings; accessibility.e2e.ts covers the rest of the page. */
async function expectPanelsAccessible({ page }: Person, what: string): Promise<void> {
  await page.mouse.move(0, 0);
  await expectAccessible({ page }, what, '.lower, .left');
}
