import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inApp } from './diagram-frames.ts';
import { BARE, SYNOD } from './electron.ts';
import { median, type BenchRow } from './row.ts';

const ROUNDS = 3;

/** Runs in the page. Returns the ms from clicking the question until the answer is painted. */
async function askWhy(): Promise<number> {
  const frame = () => new Promise(requestAnimationFrame);
  const question = () => document.querySelector<HTMLElement>('.questions button');
  while (document.querySelector('[data-chosen]') === null || question() === null) await frame();
  const begun = performance.now();
  question()!.click();
  while (document.querySelector('[aria-label="Why"] li') === null) await frame();
  await frame();
  return performance.now() - begun;
}

/** Runs in the page. Returns the ms from navigation until the page is loaded and painted. */
async function pageLoadTime(): Promise<number> {
  for (;;) {
    const [painted] = performance.getEntriesByName('first-contentful-paint');
    const [loaded] = performance.getEntriesByType('navigation');
    if (painted !== undefined && loaded !== undefined && loaded.duration > 0)
      return Math.max(painted.startTime, loaded.duration);
    await new Promise(requestAnimationFrame);
  }
}

async function timeOf(program: string, args: readonly string[], inPage: () => Promise<number>): Promise<number> {
  const times: number[] = [];
  while (times.length < ROUNDS)
    times.push(await inApp(program, (electron) => electron.evaluate(inPage, undefined), args));
  return median(times);
}

export async function measureWaits(handout: string): Promise<BenchRow[]> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  const file = join(folder, 'handout.html');
  try {
    writeFileSync(file, handout);
    return [
      {
        bench: 'diagram',
        metric: 'opening it',
        value: await timeOf(BARE, [file], pageLoadTime),
        unit: 'ms',
        reference: await timeOf(BARE, [], pageLoadTime),
      },
      {
        bench: 'diagram',
        metric: 'why, from the first click to the answer on the screen',
        value: await timeOf(SYNOD, ['--seed', '1'], askWhy),
        unit: 'ms',
      },
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
}
