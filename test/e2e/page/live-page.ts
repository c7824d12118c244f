/** Drives an exported page in Chromium with the methods that drive the desktop app. */
import { execFileSync, spawnSync } from 'node:child_process';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from '@playwright/test';
import type { WindowArgument } from '#entry/window/contract.ts';
import { LAPTOP, SynodApp, watchErrors } from '../app.ts';
import { expect } from '../expect.ts';

const CLI = 'out/cli/cli.cjs';

/** Checks a solution of `find-the-flaw`, whose violation gives the replay an exit code. */
export function expectSolvedAndExact(solution: string): void {
  const summaryOf = (...args: string[]) =>
    JSON.parse(
      String(spawnSync(process.execPath, [CLI, ...args, '--json']).stdout)
        .trim()
        .split('\n')
        .at(-1)!,
    );
  expect(summaryOf('grade', 'find-the-flaw', solution)).toMatchObject({ outcome: 'solved', moves: 4 });
  expect(summaryOf('replay', solution, '--host', 'threads')).toMatchObject({ exact: true });
}

/** Returns the page's address. */
export function exportPage(folder: string, name: string, ...file: string[]): string {
  execFileSync(process.execPath, [CLI, 'export', ...file, '--format', 'page', '--out', join(folder, name)]);
  return pathToFileURL(join(folder, name)).href;
}

/** Runs in the page, and returns all text in its backup. A read waits for the writes before it. */
export async function readBackup(): Promise<string> {
  const done = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)));
  const rows = [];
  for (const { name } of await indexedDB.databases()) {
    const database = await done(indexedDB.open(name!));
    rows.push(...(await done(database.transaction('changes').objectStore('changes').getAll())));
  }
  return rows.map(({ text }) => text).join();
}

export class LivePage extends SynodApp {
  /** Any request but that for the page itself counts as an error. */
  static async open(page: Page, address: string): Promise<LivePage> {
    const errors: string[] = [];
    watchErrors(page, errors);
    page.on('request', (request) => {
      if (!request.isNavigationRequest() && !/^(blob|data):/.test(request.url()))
        errors.push(`request: ${request.url()}`);
    });
    const app = new LivePage(null, page, '', false, errors);
    await page.emulateMedia({ colorScheme: 'light', reducedMotion: 'reduce' });
    await app.resize(...LAPTOP);
    await page.goto(address);
    await app.waitForPanels();
    return app;
  }

  protected override async waitForPanels(): Promise<void> {
    await super.waitForPanels();
    await this.page.locator('.stage.ready').waitFor();
  }

  protected override async showAnew<C extends 'session:new' | 'library:open'>(channel: C, argument: WindowArgument<C>) {
    await this.waitForNodes(await this.request(channel, argument));
    await expect(this.page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  }

  override async resize(width: number, height: number): Promise<void> {
    await this.page.setViewportSize({ width, height });
    // Resize observers run only with the next frame.
    await this.waitForPaint();
  }

  override async waitForZoom(isPresenting: boolean): Promise<void> {
    await expect(this.page.locator('#app')).toHaveCSS('transform', isPresenting ? /^matrix\(1\.\d/ : 'none');
  }

  override async wake(): Promise<string> {
    await this.page.bringToFront();
    return 'a tab';
  }

  /** Saves with the button, or else the keyboard, and puts the download at `path`. */
  async download(path: string, button?: Locator): Promise<void> {
    const [download] = await Promise.all([
      this.page.waitForEvent('download'),
      button?.click() ?? this.page.keyboard.press('ControlOrMeta+s'),
    ]);
    copyFileSync(await download.path(), path);
  }

  async openFile(path: string): Promise<void> {
    const [chooser] = await Promise.all([this.page.waitForEvent('filechooser'), this.pick(this.runMenu, 'Open…')]);
    await chooser.setFiles(path);
  }
}
