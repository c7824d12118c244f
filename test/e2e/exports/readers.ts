import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { _electron, type Page } from '@playwright/test';
import { SaxesParser } from 'saxes';
import { programArguments } from '../app.ts';
import { expect, test as base } from '../fixtures.ts';
import { removeData } from '../../support/disks/live-folders.ts';

const root = resolve(import.meta.dirname, '../../..');

export const stories = new Map(
  readdirSync(join(root, 'src/protocols'), { recursive: true, encoding: 'utf8' })
    .filter((path) => /stories.[\w-]+\.yaml$/.test(path))
    .map((path) => [basename(path, '.yaml'), join(root, 'src/protocols', path)]),
);

export function synod(...args: string[]) {
  const command = [join(root, 'out/cli/cli.cjs'), ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, {
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  return { status, stdout, stderr };
}

/** The output of a command that must succeed without a warning. Beside CSV, its verdict goes to standard error. */
export function printed(...args: string[]): string {
  const { status, stdout, stderr } = synod(...args);
  expect({ status, stderr: stderr.replace(/^Passed: .*\n$/, '') }, args.join(' ')).toEqual({ status: 0, stderr: '' });
  return stdout;
}

/** The text nodes of an XML document. Throws if it is not well-formed. */
export function xmlTexts(xml: string): string[] {
  const texts: string[] = [];
  const parser = new SaxesParser({ xmlns: true });
  parser.on('text', (text) => texts.push(text));
  parser.write(xml).close();
  expect(/NaN|undefined|Infinity|="--|\ufffd/.exec(xml)?.[0]).toBeUndefined();
  return texts;
}

class Browser {
  readonly errors: string[] = [];
  private opened = 0;

  constructor(
    readonly page: Page,
    readonly mermaid: Page,
    private readonly folder: string,
  ) {
    page.on('pageerror', (error) => this.errors.push(error.message));
    page.on('console', (message) => message.type() === 'error' && this.errors.push(message.text()));
  }

  async open(text: string): Promise<void> {
    const file = join(this.folder, `${this.opened++}.${text.startsWith('<svg') ? 'svg' : 'html'}`);
    writeFileSync(file, text);
    await this.page.goto(pathToFileURL(file).href);
  }

  /** Seeks a handout or animation to each fraction of its length, and returns the content visible at the last one. */
  async seek(...shares: number[]) {
    const seen = await this.page.evaluate(async (stops) => {
      // The picture of a broken run stands within another, which has its label. It has a clock of its own.
      const svg = document.querySelector('svg svg[role]') ?? document.querySelector('svg')!;
      const range = document.querySelector('input');
      for (const share of stops) {
        if (range === null) {
          svg.pauseAnimations();
          svg.setCurrentTime(share * (svg.querySelector('animate')!.getSimpleDuration() - 1) + 1e-4);
          await new Promise(requestAnimationFrame);
        } else {
          range.value = String(share * Number(range.max));
          range.dispatchEvent(new Event('input'));
        }
      }
      const visible = (selector: string) =>
        [...svg.querySelectorAll(selector)].filter(
          (one) => getComputedStyle(one.closest('svg > *')!).display !== 'none',
        );
      const values = (selector: string, name: string) =>
        visible(selector)
          .map((one) => one.getAttribute(name)!)
          .sort();
      return {
        nodes: values('[data-node]', 'data-node'),
        down: values('.down', 'data-node'),
        islands: values('[data-island]', 'data-island'),
        leaders: visible('.leader, .deposed').length,
        links: values('.links path', 'd')
          .map((path) => path.split('M').length)
          .sort(),
        packets: visible('.packet, use').length,
        headline: visible('.headline')
          .map((one) => one.textContent)
          .join(),
        texts: visible('text:not(defs *, .packet *)').map((one) => one.textContent),
      };
    }, shares);
    expect(this.errors.splice(0)).toEqual([]);
    return seen;
  }
}

export const test = base.extend<object, { reader: Browser }>({
  reader: [
    async ({}, use) => {
      const folder = mkdtempSync(join(tmpdir(), 'synod-e2e-'));
      const { ELECTRON_RUN_AS_NODE: _unwanted, ...env } = process.env;
      const [executablePath, ...own] = programArguments(folder);
      const args = own.map((argument) => (argument === root ? join(import.meta.dirname, 'browser.cjs') : argument));
      const electron = await _electron.launch({ executablePath, args, env });
      await expect.poll(() => electron.windows().length).toBe(2);
      const [page, mermaid] = electron.windows();
      await mermaid.addScriptTag({ path: join(root, 'node_modules/mermaid/dist/mermaid.min.js') });
      // Raises Mermaid's size limit, as the CLI's warning advises for long diagrams.
      await mermaid.evaluate(() => window.mermaid.initialize({ startOnLoad: false, maxTextSize: 10_000_000 }));
      await use(new Browser(page, mermaid, folder));
      await electron.close();
      await removeData(folder);
    },
    { scope: 'worker' },
  ],
});
