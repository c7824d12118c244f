/** The live page in three JavaScript engines. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test as base } from '../fixtures.ts';
import { browsers, type Tab } from './browsers.ts';
import { expectSolvedAndExact, exportPage, readBackup } from './live-page.ts';

const shows = (tab: Tab, text: string) =>
  expect
    .poll(() => tab.evaluate(() => document.querySelector('#app:has(.stage.ready)')?.textContent ?? ''))
    .toContain(text);

/** Saves, and returns the text of the download in place of starting it. */
const saved = (tab: Tab) =>
  tab.evaluate(async () => {
    let file: Blob | undefined;
    URL.createObjectURL = (blob) => String((file = blob as Blob));
    HTMLAnchorElement.prototype.click = () => {};
    const answer = await window.synod.request('run:save', { as: false });
    if (!answer.ok) throw new Error(answer.error);
    return file!.text();
  });

for (const [browser, launch] of Object.entries(browsers)) {
  const test = base.extend<{ tab: Tab }>({
    tab: async ({}, use, info) => {
      const tab = await launch();
      await use(tab);
      writeFileSync(info.outputPath('window.png'), await tab.screenshot().finally(tab.close));
    },
  });

  test(`in ${browser}, a challenge is solved by drag and keys, across a reload @page @long`, async ({
    tab,
    folder,
  }) => {
    const address = exportPage(folder, 'flaw.html', 'find-the-flaw');
    const advance = () => tab.evaluate(() => window.synod.request('playback:advance', { by: 20e6 }));
    const boxOf = (selector: string): Promise<DOMRect> =>
      tab.evaluate((given) => document.querySelector(given)!.getBoundingClientRect().toJSON(), selector);
    await tab.goto(address);
    await shows(tab, 'Moves 0');
    let disc = await boxOf('[data-node="3"] .disc');
    await expect.poll(async () => disc.x === (disc = await boxOf('[data-node="3"] .disc')).x).toBe(true);
    const stage = await boxOf('#stage');
    const from = { x: disc.x + disc.width / 2, y: disc.y + disc.height / 2 };
    await tab.drag(from, { ...from, x: from.x - 30 }, { ...from, x: stage.x + 70 });
    await shows(tab, 'Moves 1');
    await advance();
    await tab.type('1c');
    await shows(tab, 'Moves 2');
    await tab.goto(address);
    await shows(tab, 'Moves 2');
    await tab.type('1j');
    await shows(tab, 'Moves 3');
    await tab.type('1r');
    await shows(tab, 'Moves 4');
    // Each of the flaw's violations stops an advance.
    for (let stop = 0; stop < 5; stop++) await advance();
    await shows(tab, 'Solved, at par');
    const solution = join(folder, 'mine.synod');
    writeFileSync(solution, await saved(tab));
    expectSolvedAndExact(solution);
  });

  test(`in ${browser}, a page that was left does not lock the backup of its next visit @page @long`, async ({
    tab,
    folder,
  }) => {
    const address = exportPage(folder, 'flaw.html', 'find-the-flaw');
    const elsewhere = join(folder, 'elsewhere.html');
    writeFileSync(elsewhere, '<p>Another page</p>');
    for (const moves of [1, 2]) {
      await tab.goto(address);
      await shows(tab, `Moves ${moves - 1}`);
      await tab.type(`${moves}c`);
      await expect.poll(() => tab.evaluate(readBackup)).toContain(`"commands":${moves}`);
      await tab.goto(pathToFileURL(elsewhere).href);
    }
  });

  test(`in ${browser}, the page’s replayer gives every released run its digest @page @long`, async ({
    tab,
    folder,
  }) => {
    const args = ['--import', './test/support/native/register.mjs', 'test/e2e/page/released-runs.ts'];
    const released = JSON.parse(execFileSync(process.execPath, args, { encoding: 'utf8', maxBuffer: Infinity }));
    expect(released.length).toBeGreaterThan(60);
    await tab.goto(exportPage(folder, 'paused.html', 'trace-duel'));
    await tab.evaluate(() => {
      const script = new Blob([document.querySelector('#host')!.textContent], { type: 'text/javascript' });
      const replayer = new Worker(URL.createObjectURL(script));
      replayer.postMessage({ role: 'replayer' });
      Object.assign(window, { replayer });
    });
    for (const { name, digest, request } of released) {
      const replayed = await tab.evaluate((json: string) => {
        const replayer: Worker = Reflect.get(window, 'replayer');
        replayer.postMessage({ type: 'request', id: 1, request: JSON.parse(json) });
        return new Promise((resolve) => {
          replayer.onmessage = ({ data }) => (data.value || data.error) && resolve(data.error ?? data.value.digest);
        });
      }, request);
      expect.soft(replayed, name).toBe(digest);
    }
  });
}
