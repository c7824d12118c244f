/**
 * Measures *Back* in a lesson, from click to paint. The reference is *Return to lesson*, which loads the same step
 * without spare threads.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Electron, SYNOD } from './electron.ts';
import { median, type BenchRow } from './row.ts';

/** The lesson steps to go back from. Each follows a step that lets time pass, so going back replaces the run. */
const STEPS = [9, 8, 6, 5, 4];
/** A pause on each step, as a learner would take to read it. */
const READING_MS = 3000;

/** In the page: presses a button, and returns the ms until a new run has been painted with the step. */
async function timeOf({ button, step }: { button: string; step: number }): Promise<number> {
  const frame = () => new Promise(requestAnimationFrame);
  const find = () => [...document.querySelectorAll('button')].find((one) => one.textContent.trim() === button);
  const shows = () =>
    document.querySelector('.lesson-panel[aria-busy="false"]')?.textContent.includes(`Step ${step} of`);
  while (find() === undefined) await frame();
  const { run: before } = (await window.synod.request('session:info', undefined)).value;
  let isLoaded = false;
  const stop = window.synod.on('frame', ({ run: number }) => (isLoaded ||= number !== before));
  const isReady = () => isLoaded && shows();
  const begin = performance.now();
  find().click();
  do await frame();
  while (!isReady());
  await new Promise((painted) => setTimeout(painted));
  stop();
  return performance.now() - begin;
}

async function run(): Promise<BenchRow[]> {
  const userData = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  const electron = await Electron.launch(SYNOD, userData, ['lesson-1']);
  const [back, cold]: number[][] = [[], []];
  try {
    while (!(await electron.evaluate(() => document.querySelector('.lesson-panel') !== null, null))) await sleep(200);
    for (const step of STEPS) {
      // Requests count steps from 0, so this opens the step after `step`.
      await electron.evaluate((index) => window.synod.request('lesson:act', { type: 'go', step: index }), step);
      await sleep(READING_MS);
      back.push(await electron.evaluate(timeOf, { button: 'Back', step }));
      await electron.evaluate(() => document.querySelector<HTMLElement>('.lesson-panel .leave').click(), null);
      await sleep(READING_MS / 3);
      await electron.evaluate(() => window.synod.request('playback:set', { playing: false }), null);
      cold.push(await electron.evaluate(timeOf, { button: 'Return to lesson', step }));
    }
  } finally {
    await electron.close();
    rmSync(userData, { recursive: true, force: true });
  }
  const metric = `a step back, median of ${STEPS.length} (load ${loadavg()[0]!.toFixed(1)})`;
  return [{ bench: 'lesson', metric, value: median(back), unit: 'ms', reference: median(cold), aim: '<= 100' }];
}

export default { name: 'lesson', run };
