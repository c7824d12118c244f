/** Measures the live page in browsers that are already open. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { browsers, type Tab } from '../e2e/page/browsers.ts';
import { memoryOf } from './processes.ts';
import { median, type BenchRow } from './row.ts';

const PAGE = 'out/page/page.html';
const TIMED_PAGE = 'out/bench/page.html';
const ROUNDS = 5;

/** Runs in the page from its start, because a browser's driver answers only once the whole window is built. */
async function markNodesPainted(): Promise<void> {
  while (document.querySelector('[data-node]') === null) await new Promise(requestAnimationFrame);
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  performance.mark('nodes');
}

function writeTimedPage(): void {
  const script = `(${markNodesPainted})()`;
  const page = readFileSync(PAGE, 'utf8')
    .replace('script-src', `script-src 'sha256-${createHash('sha256').update(script).digest('base64')}'`)
    .replace('<body>', `<body><script>${script}</script>`);
  writeFileSync(TIMED_PAGE, page);
}

const framesPerSecond = (tab: Tab) =>
  tab.evaluate(async () => {
    let frames = 0;
    for (const end = performance.now() + 5000; performance.now() < end; frames++)
      await new Promise(requestAnimationFrame);
    return frames / 5;
  });

async function run(): Promise<BenchRow[]> {
  execFileSync(process.execPath, ['build/build.mjs', 'page']);
  // The script finds the checkout from its own place, so it must stay out of the bundle.
  await createRequire(import.meta.url)('#build/setup/browsers.mjs').ensureBrowsers(true);
  writeTimedPage();
  const rows: Omit<BenchRow, 'bench'>[] = [
    { metric: 'size', value: statSync(PAGE).size / 1e6, unit: 'MB', reference: 7, referenceName: 'Limit of an export' },
  ];
  for (const [name, launch] of Object.entries(browsers)) {
    const own = memoryOf(process.pid);
    const tab = await launch();
    try {
      const [idleFrames, idleMemory] = [await framesPerSecond(tab), memoryOf(process.pid) - own];
      const starts: number[] = [];
      for (let round = 0; round < ROUNDS; round++) {
        await tab.goto(pathToFileURL(TIMED_PAGE).href);
        starts.push(
          await tab.evaluate(async () => {
            while (performance.getEntriesByName('nodes').length === 0) await new Promise(requestAnimationFrame);
            // The next round starts a new run, as a first visit does.
            addEventListener('pagehide', () => sessionStorage.clear());
            return performance.getEntriesByName('nodes')[0]!.startTime;
          }),
        );
        if (round > 0) continue;
        await sleep(10_000);
        rows.push(
          {
            metric: `${name}: frames, 5 nodes at 1×`,
            value: await framesPerSecond(tab),
            unit: 'a second',
            reference: idleFrames,
            referenceName: 'Empty tab',
          },
          {
            metric: `${name}: memory of all processes`,
            value: memoryOf(process.pid) - own,
            unit: 'MB',
            reference: idleMemory,
            referenceName: 'Empty tab',
          },
        );
      }
      rows.push({
        metric: `${name}: opening until the nodes are in sight`,
        value: median(starts),
        unit: 'ms',
      });
    } finally {
      await tab.close();
    }
  }
  return rows.map((row) => ({ bench: 'page', ...row }));
}

export default { name: 'page', run };
