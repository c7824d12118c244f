import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { FIGURE_8_START } from '../support/protocols/figure-8-clicks.ts';
import { expect } from './fixtures.ts';
import type { Person } from './person.ts';

export async function openFigure8Start(person: Person, folder: string): Promise<void> {
  const { app } = person;
  const file = join(folder, 'start.yaml');
  writeFileSync(file, JSON.stringify({ synod: 1, title: 'Figure 8', seed: 1, ...FIGURE_8_START, trace: [] }));
  await app.begin({ seed: 1 });
  await app.chooseFile(file);
  await person.menu('open');
  await expect(person.rows.locator('[data-log-control="1:stand"]')).toBeVisible();
}

/** Clicks controls of the logs, such as `1:stand 2:vote 2:1`. Each must change the rows. */
export async function clickLogs(person: Person, clicks: string): Promise<void> {
  const { rows } = person;
  const drawn = () => rows.locator('.cells').innerHTML();
  // A forced click does not wait for the layout.
  await person.waitForStillStage();
  for (const place of clicks.split(' ')) {
    const before = await drawn();
    await person.takeStep(() => rows.locator(`[data-log-control="${place}"]`).click({ force: true }));
    await expect.poll(async () => (await drawn()) !== before, { message: `the click on ${place}` }).toBe(true);
  }
}
