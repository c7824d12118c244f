/** Measures the waits in the window of one version of Synod. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Electron } from '../electron.ts';
import { paintedAfter, RUNNING } from '../painted.ts';
import { memoryOf, processorTimeOf } from '../processes.ts';

const ROUNDS = 5;
/** Where the timeline is clicked, as shares of its width. */
const JUMPS = [0.9, 0.97, 0.8];
/** The app is idle once it has used less than `IDLE_CPU_S` in `IDLE_MS`. Its searches begin 400 ms after a jump. */
const IDLE_MS = 800;
const IDLE_CPU_S = 0.04;
const IDLE_TRIES = 40;
const TRACK = '.track[aria-valuemax]';

async function withWindow<T>(folder: string, args: string[], use: (electron: Electron) => Promise<T>): Promise<T> {
  const userData = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  const electron = await Electron.launch(folder, userData, args);
  try {
    await paintedAfter(electron, RUNNING);
    return await use(electron);
  } finally {
    await electron.close();
    rmSync(userData, { recursive: true, force: true });
  }
}

/** Waits until the app is idle, and returns its CPU time by then, in seconds. */
async function idle(electron: Electron): Promise<number> {
  for (let tries = 0; tries < IDLE_TRIES; tries++) {
    const before = processorTimeOf(electron.pid);
    await new Promise((resume) => setTimeout(resume, IDLE_MS));
    if (processorTimeOf(electron.pid) - before < IDLE_CPU_S) return before;
  }
  throw new Error('the paused app does not become idle');
}

/** Sends requests as the page does, one after the other, and returns the ms until the last is answered. */
function timed(electron: Electron, ...requests: [channel: string, argument: unknown][]): Promise<number> {
  return electron.evaluate(async (list) => {
    const begun = performance.now();
    for (const [channel, argument] of list) {
      const answer = await Reflect.get(window, 'synod').request(channel, argument);
      if (!answer.ok) throw new Error(`${channel}: ${JSON.stringify(answer)}`);
    }
    return performance.now() - begun;
  }, requests);
}

export interface NewRuns {
  /** The ms until a new run has taken its first steps, by the number of nodes. */
  readonly waits: Record<number, number[]>;
  /** MB, after the new runs of the first size. */
  readonly memory: number;
}

export function newRuns(folder: string, sizes: readonly number[]): Promise<NewRuns> {
  return withWindow(folder, ['--seed', '1'], async (electron) => {
    await timed(electron, ['playback:set', { playing: false }]);
    const waits: Record<number, number[]> = {};
    let memory: number | undefined;
    for (const nodes of sizes) {
      waits[nodes] = [];
      for (let seed = 1; seed <= ROUNDS; seed++) {
        await idle(electron);
        const choices = { nodes, seed, paused: true };
        waits[nodes].push(await timed(electron, ['session:new', choices], ['playback:advance', { by: 1000 }]));
      }
      await idle(electron);
      memory ??= memoryOf(electron.pid);
    }
    return { waits, memory: memory! };
  });
}

export interface LongRun {
  /** The ms of CPU time from a click on the timeline until the app is idle. */
  readonly jumps: number[];
  /** The ms until *Can it still change?* is answered at the end of the run. */
  readonly questions: number[];
}

/** @param slot the last slot of the run in `file` */
export function longRun(folder: string, file: string, slot: number): Promise<LongRun> {
  return withWindow(folder, [file], async (electron) => {
    const questions: number[] = [];
    for (const earlier of [0, 1, 2]) {
      await idle(electron);
      questions.push(await timed(electron, ['future:ask', { place: null, slot: slot - earlier }]));
    }
    const jumps: number[] = [];
    for (const share of JUMPS) {
      const before = await idle(electron);
      await clickTimeline(electron, share);
      jumps.push(((await idle(electron)) - before) * 1000);
      const shown = await electron.evaluate((track) => {
        const { ariaValueNow, ariaValueMax } = document.querySelector(track)!;
        return Number(ariaValueNow) / Number(ariaValueMax);
      }, TRACK);
      if (Math.abs(shown - share) > 0.05) throw new Error(`a click at ${share} of the timeline went to ${shown}`);
    }
    return { jumps, questions };
  });
}

async function clickTimeline(electron: Electron, share: number): Promise<void> {
  const { left, top, width, height } = await electron.evaluate(
    (track) => document.querySelector(track)!.getBoundingClientRect().toJSON() as DOMRect,
    TRACK,
  );
  const point = { x: left + width * share, y: top + height / 2, button: 'left', clickCount: 1 };
  for (const type of ['mousePressed', 'mouseReleased'])
    await electron.ask('Input.dispatchMouseEvent', { type, ...point });
}
