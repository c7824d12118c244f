/** `npm run dev` in a copy of the checkout, whose files the test edits. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium } from '@playwright/test';
import { TEST_MS } from '../support/timeouts.ts';
import { expect, needsPosix, test } from './fixtures.ts';

const root = join(import.meta.dirname, '..', '..');
const SOURCE = ['build', 'docs', 'electron', 'renderer', 'src', 'package.json', 'package-lock.json', 'tsconfig.json'];
/** Each start builds the bundles, and Vite compiles the page on demand. */
const BUILDING = { timeout: TEST_MS };

test('npm run dev updates a component in place, and restarts for the engine and the main process @slow', async ({
  folder,
}) => {
  needsPosix();
  test.slow();
  execFileSync('cp', ['-R', ...SOURCE, folder], { cwd: root });
  execFileSync('ln', ['-s', join(root, 'node_modules'), folder]);
  const edit = (file: string, from: string | RegExp, to: string): void =>
    writeFileSync(join(folder, file), readFileSync(join(folder, file), 'utf8').replace(from, to));
  const dev = spawn(process.execPath, ['build/dev.mjs', '--remote-debugging-port=0', 'trace-duel'], { cwd: folder });
  const ended = once(dev, 'exit');
  let output = '';
  for (const stream of [dev.stdout, dev.stderr]) stream.on('data', (text) => (output += text));
  const starts = () => output.match(/(?<=DevTools listening on )\S+/g) ?? [];
  async function windowOfStart(count: number) {
    await expect.poll(starts, BUILDING).toHaveLength(count);
    const address = starts().at(-1)!;
    // Playwright waits for ever for a page that navigates while it attaches (see hold.cjs). A title comes after that.
    const targets = async () => (await fetch(`http://${new URL(address).host}/json/list`)).json();
    await expect
      .poll(targets, BUILDING)
      .toContainEqual(expect.objectContaining({ type: 'page', title: expect.stringContaining('Synod') }));
    const [context] = (await chromium.connectOverCDP(address, BUILDING)).contexts();
    return context!.pages()[0]!;
  }
  try {
    const page = await windowOfStart(1);
    await expect(page.getByRole('timer')).toHaveText(/^step [1-9]/, BUILDING);
    await page.getByRole('button', { name: 'crashes', exact: true }).click(BUILDING);
    const last = page.getByRole('list', { name: 'Steps' }).locator('.text').last();
    await expect(last).toContainText('crashes');
    const loadedAt = await page.evaluate(() => performance.timeOrigin);
    edit('renderer/panels/steps/StepsPanel.vue', '<NextStep', '<p>A new label</p><NextStep');
    await expect(page.getByText('A new label')).toBeVisible();
    await expect(last).toContainText('crashes');
    expect(await page.evaluate(() => performance.timeOrigin)).toBe(loadedAt);

    edit('electron/main/window.ts', /$/, 'console.log("main was changed"');
    await expect.poll(() => output, BUILDING).toContain('The app restarts once this builds');
    expect(page.isClosed()).toBe(false);
    edit('electron/main/window.ts', /$/, ');');
    await windowOfStart(2);
    await expect.poll(() => [page.isClosed(), /^main was changed/m.test(output)]).toEqual([true, true]);

    edit('src/cluster/state/transport.ts', /$/, 'console.log("engine was changed");');
    await windowOfStart(3);
    await expect.poll(() => output, BUILDING).toMatch(/^engine was changed/m);
  } finally {
    dev.kill('SIGINT');
    await ended;
    await test.info().attach('output', { body: output, contentType: 'text/plain' });
  }
  expect(dev.exitCode).toBe(0);
  const knowsServer = (file: string) => readFileSync(join(folder, 'out', file), 'utf8').includes('SYNOD_DEV_SERVER');
  expect(['dev/main.cjs', 'main/main.cjs'].map(knowsServer)).toEqual([true, false]);
});
