/**
 * Measures late frames and drag latency with nine nodes at 16×. An empty page is the reference, because software
 * rendering drops frames even there.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { BARE, Electron, SYNOD } from './electron.ts';
import { watchFrames, type FrameTimeStats } from './frame-lengths.ts';
import { median, type BenchRow } from './row.ts';

const ROUNDS = 3;
const MOVE_MS = 8;
const MOVES = 150;

interface DragMeasurement {
  /** Frame times of the first five seconds, while the window is still being built. */
  readonly frames: FrameTimeStats;
  readonly later: FrameTimeStats;
  readonly delays: number[];
}

/** Returns the ms from each pointer move to the frame in which the element moved. */
async function drag(electron: Electron, selector: string): Promise<number[]> {
  const from = await electron.evaluate((what) => {
    const box = document.querySelector(what)!.getBoundingClientRect();
    const state = { delays: [] as number[], since: null as number | null, at: box.x + box.y };
    Object.assign(window, { dragged: state });
    window.addEventListener('pointermove', (event) => (state.since ??= event.timeStamp), true);
    const look = (): void => {
      // Runs after the page's own frame callbacks, which were requested earlier.
      requestAnimationFrame(look);
      const now = document.querySelector(what)!.getBoundingClientRect();
      const moved = now.x + now.y !== state.at;
      state.at = now.x + now.y;
      if (!moved || state.since === null) return;
      state.delays.push(performance.now() - state.since);
      state.since = null;
    };
    requestAnimationFrame(look);
    return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  }, selector);
  const mouse = (type: string, x: number, y: number): Promise<unknown> =>
    electron.ask('Input.dispatchMouseEvent', { type, x, y, button: 'left', buttons: 1, clickCount: 1 });
  await mouse('mousePressed', from.x, from.y);
  for (let i = 1; i <= MOVES; i++) {
    const turn = (i / MOVES) * 4 * Math.PI;
    await mouse('mouseMoved', from.x + 80 * Math.sin(turn), from.y + 60 * (1 - Math.cos(turn)));
    await new Promise((resume) => setTimeout(resume, MOVE_MS));
  }
  const delays = await electron.evaluate(
    () => (window as unknown as { dragged: { delays: number[] } }).dragged.delays,
    null,
  );
  await mouse('mouseReleased', from.x, from.y);
  return delays;
}

async function synod(userData: string): Promise<DragMeasurement> {
  const electron = await Electron.launch(SYNOD, userData, ['--nodes', '9', '--seed', '1']);
  try {
    await electron.evaluate(async () => {
      const bridge = (window as unknown as { synod: { request(channel: string, argument: unknown): Promise<unknown> } })
        .synod;
      await bridge.request('playback:set', { playing: true, speed: 16 });
      while (document.querySelectorAll('[data-node]').length < 9)
        await new Promise((done) => requestAnimationFrame(done));
    }, null);
    const frames = await watchFrames(electron);
    return { frames, later: await watchFrames(electron), delays: await drag(electron, '[data-node="5"] .disc') };
  } finally {
    await electron.close();
  }
}

async function bare(userData: string): Promise<DragMeasurement> {
  const electron = await Electron.launch(BARE, userData);
  try {
    await electron.evaluate(async () => {
      while (document.querySelector('.content') === null) await new Promise((done) => requestAnimationFrame(done));
      const content = document.querySelector<HTMLElement>('.content')!;
      window.addEventListener('pointermove', (event) => {
        requestAnimationFrame(() => (content.style.transform = `translate(${event.clientX}px, ${event.clientY}px)`));
      });
    }, null);
    const frames = await watchFrames(electron);
    return { frames, later: await watchFrames(electron), delays: await drag(electron, '.content') };
  } finally {
    await electron.close();
  }
}

async function run(): Promise<BenchRow[]> {
  const userData = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  const bareData = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  const ours: DragMeasurement[] = [];
  const theirs: DragMeasurement[] = [];
  try {
    for (let round = 0; round < ROUNDS; round++) {
      theirs.push(await bare(bareData));
      ours.push(await synod(userData));
    }
  } finally {
    rmSync(userData, { recursive: true, force: true });
    rmSync(bareData, { recursive: true, force: true });
  }
  const load = `(load ${loadavg()[0]!.toFixed(1)})`;
  const row = (metric: string, value: number, reference: number, unit: string, aim?: string): BenchRow => ({
    bench: 'frames',
    metric,
    value,
    unit,
    reference,
    ...(aim !== undefined && { aim }),
  });
  return [
    row(
      `9 nodes at 16×: frames over 16.7 ms ${load}`,
      100 * median(ours.map((o) => o.frames.late)),
      100 * median(theirs.map((t) => t.frames.late)),
      '%',
    ),
    row(
      '95 % of frames take at most, from the start on',
      median(ours.map((o) => o.frames.p95)),
      median(theirs.map((t) => t.frames.p95)),
      'ms',
      '<= 20',
    ),
    row(
      'the same, in the next five seconds',
      median(ours.map((o) => o.later.p95)),
      median(theirs.map((t) => t.later.p95)),
      'ms',
      '<= 20',
    ),
    row(
      'drag: pointer to moved node, median',
      median(ours.flatMap((o) => o.delays)),
      median(theirs.flatMap((t) => t.delays)),
      'ms',
      '<= 16',
    ),
  ];
}

export default { name: 'frames', run };
