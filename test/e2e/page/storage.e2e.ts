/** What a live page gets back after its browser is killed, and from a page of an earlier version. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { expect, test as base } from '../fixtures.ts';
import { exportPage, LivePage, readBackup } from './live-page.ts';

const RELEASED = 'test/released/engine-9';
const RELEASE_10 = 'test/released/engine-10/release';

/** `site` is an address that serves the pages in `folder`. */
const test = base.extend<{ site: string }>({
  site: async ({ folder }, use) => {
    const server = createServer(({ url }, response) => {
      const name = /\w+\.html/.exec(url!)?.[0];
      response.setHeader('content-type', 'text/html').end(name && readFileSync(join(folder, name)));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    await use(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    server.close().closeAllConnections();
  },
});

test('a page keeps every move when its browser is killed @page', async ({ folder, launchOptions }) => {
  const address = exportPage(folder, 'flaw.html', 'find-the-flaw');
  for (const [round, keys] of ['1c', '2c', ''].entries()) {
    const context = await chromium.launchPersistentContext(join(folder, 'profile'), launchOptions);
    try {
      const { page, unexpectedErrors } = await LivePage.open(context.pages()[0]!, address);
      const card = page.getByRole('region', { name: 'Challenge' });
      await expect(card).toContainText(`Moves ${round}`);
      expect(unexpectedErrors).toEqual([]);
      if (keys === '') break;
      await page.keyboard.type(keys);
      await expect(card).toContainText(`Moves ${round + 1}`);
      await page.waitForFunction(
        (text) => Object.values(localStorage).join().includes(text),
        `"commands":${round + 1}`,
      );
      await page.evaluate(readBackup);
      const session = await context.browser()!.newBrowserCDPSession();
      const { processInfo } = await session.send('SystemInfo.getProcessInfo');
      const closed = context.waitForEvent('close');
      // The whole group, or the storage process would still write what it holds.
      process.kill(-processInfo.find(({ type }) => type === 'browser')!.id, 'SIGKILL');
      await closed;
    } finally {
      await context.close();
    }
  }
});

test('a page warns while its backup does not answer @page @long', async ({ visit, folder }) => {
  const { page } = await visit(exportPage(folder, 'flaw.html', 'find-the-flaw'));
  const lock = await page.evaluateHandle(async () => {
    const request = indexedDB.open((await indexedDB.databases())[0]!.name!);
    await new Promise((resolve) => request.addEventListener('success', resolve));
    const table = request.result.transaction('changes', 'readwrite').objectStore('changes');
    const state = { isHeld: true };
    const hold = () => state.isHeld && table.count().addEventListener('success', hold);
    hold();
    return state;
  });
  const warning = page.getByText('A crash of this browser can lose your last moves');
  await page.keyboard.type('1c');
  await expect(warning).toBeVisible();
  await lock.evaluate((state) => void (state.isHeld = false));
  await page.keyboard.type('2c');
  await expect(warning).toBeHidden();
});

test.describe('at the address of a page of 1.2.0', () => {
  test('a run and a lesson continue, whatever the query @page @long', async ({ page, visit, folder, site }) => {
    exportPage(folder, 'edit.html', `${RELEASED}/page/edit.yaml`);
    exportPage(folder, 'lesson.html', 'lesson-1');
    await page.goto(site);
    const items = readFileSync(`${RELEASED}/page/local-storage.json`, 'utf8');
    await page.evaluate((json) => void Object.assign(localStorage, JSON.parse(json)), items);

    const { app } = await visit(`${site}/edit.html?token=1`);
    await app.download(join(folder, 'run.synod'));
    const digestOf = (path: string) => JSON.parse(readFileSync(path, 'utf8')).digest;
    expect(digestOf(join(folder, 'run.synod'))).toBe(digestOf(`${RELEASED}/live-page.json`));
    const lesson = await visit(`${site}/lesson.html`);
    await expect(lesson.page.getByRole('region', { name: 'Lesson', exact: true })).toContainText('Step 3 of');
  });

  test('a score gets its solution back from Recent runs @page @long', async ({ visit, folder, site }) => {
    exportPage(folder, 'homework.html', `${RELEASED}/challenge.yaml`);
    const { app, page } = await visit(`${site}/homework.html`);
    await app.openFile(`${RELEASED}/solution.synod`);
    await expect(page.getByText('Your best 4')).toBeVisible();
    await page.getByRole('button', { name: 'Start again' }).click();
    await expect(page.getByText('The best branch is graded')).toBeVisible();
    await app.pick(app.runMenu, 'Reopen the original');
    await expect(page.getByRole('button', { name: 'Save best…' })).toBeVisible();
    await page.goto(site);
    await page.evaluate(() => {
      const key = Object.keys(localStorage).find((one) => one.endsWith('.progress'))!;
      const progress = JSON.parse(localStorage[key]);
      delete progress.entries[0].solution;
      localStorage[key] = JSON.stringify(progress);
    });
    const again = await visit(`${site}/homework.html`);
    await expect(again.page.getByRole('region', { name: 'Challenge' })).toContainText(/Your best 4.*Save solution/);
  });
});

test.describe('at the address of a page of 1.3.0', () => {
  const RESTORE = {
    'local-storage': (json: string) => void Object.assign(localStorage, JSON.parse(json)),
    'indexed-db': async (json: string) => {
      const [name, { version, changes }] = Object.entries<{ version: number; changes: object[] }>(JSON.parse(json))[0]!;
      const request = indexedDB.open(name, version);
      request.addEventListener('upgradeneeded', () => {
        const table = request.result.createObjectStore('changes', { keyPath: 'key' });
        for (const change of changes) table.put(change);
      });
      await new Promise((resolve) => request.addEventListener('success', resolve));
      request.result.close();
    },
  };

  for (const [store, restore] of Object.entries(RESTORE))
    test(`the run and the best solution return from ${store} alone @page @long`, async ({
      page,
      visit,
      folder,
      site,
    }) => {
      exportPage(folder, 'challenge.html', `${RELEASE_10}/challenge.yaml`);
      await page.goto(site);
      await page.evaluate(restore, readFileSync(`${RELEASE_10}/page/${store}.json`, 'utf8'));

      const { app } = await visit(`${site}/challenge.html`);
      const card = app.page.getByRole('region', { name: 'Challenge' });
      await expect(card).toContainText(/Moves 4.*Your best 4/);
      await card.getByRole('button', { name: 'Start again' }).click();
      await app.pick(app.runMenu, 'Reopen the original');
      await app.download(join(folder, 'best.synod'), card.getByRole('button', { name: 'Save best…' }));
      const stored = JSON.parse(readFileSync(`${RELEASE_10}/page/local-storage.json`, 'utf8'));
      const [{ solution }] = JSON.parse(stored['synod.page.08daad84.progress']).entries;
      expect(readFileSync(join(folder, 'best.synod'), 'utf8')).toBe(solution.text);
    });
});
