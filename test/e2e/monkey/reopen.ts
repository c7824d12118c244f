import { readFileSync } from 'node:fs';
import { expect } from '../expect.ts';
import type { Driver } from './driver.ts';
import { setSaving } from './tap.ts';

export async function saveAndReopen(driver: Driver): Promise<void> {
  const { app, page } = driver;
  const contents = () => page.evaluate(() => window.eyes.contents());
  await setSaving(app, 'works');
  // Advances the run so that the last commands take effect before the save.
  await driver.advance((now) => Math.ceil(now / 1e6 + 2) * 1e6);
  const { comparing } = driver.view;
  const saved = await save(driver);
  const before = await contents();
  const { requests } = await driver.step('open the saved file', () => driver.press('Mod+O'));
  expect(requests.map(({ channel }) => channel)).toContain('run:open');
  await expect.poll(contents, 'the reopened file shows what was saved').toEqual(before);
  expect(parseWithoutLayout(await save(driver)), 'saved again').toEqual(parseWithoutLayout(saved));
  driver.count(comparing ? 'comparison reopened' : 'run reopened');
}

async function save(driver: Driver): Promise<string> {
  const chord = 'Mod+Shift+S';
  const { paths } = await driver.step(`save: press ${chord}`, () => driver.press(chord));
  expect(paths, `${chord} saves a file`).toHaveLength(1);
  return readFileSync(paths[0]!, 'utf8');
}

/** Parses a file without the island positions, which depend on the stage's size. */
function parseWithoutLayout(text: string): unknown {
  return JSON.parse(text, (key, value: unknown) => (key === 'stage' ? undefined : value));
}
