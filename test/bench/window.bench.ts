/**
 * Measures CPU use, frame rate and memory growth of a five-node window at 1×, playing and paused, against an empty
 * page.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { protocols } from '#protocols/kits.ts';
import { BARE, BARE_NAME, Electron, SYNOD } from './electron.ts';
import { frameRate } from './frame-rate.ts';
import { memoryOf, processorTimeOf } from './processes.ts';
import { median, type BenchRow } from './row.ts';

/** Warm-up, long enough for deferred startup work. */
const WARM_UP_MS = 10_000;
const WATCH_MS = 8000;
const LONG_PAUSE_MS = 40_000;
const LATER_MS = 60_000;
/** Several samples, because garbage collection makes one unreliable. */
const MEMORY_SAMPLES = 5;
const SAMPLE_INTERVAL_MS = 1000;
const SPEED_PAIRS = 5;
const NODE = 'button[data-node="2"]';

interface WindowLoad {
  /** CPU cores used. */
  readonly playing: number;
  /** Soon after the pause, when V8 collects the garbage of the run, and later. */
  readonly paused: readonly [number, number];
  readonly frames: number;
  /** MB, after 20 seconds and a minute later. */
  readonly memory: readonly [number, number];
}

const wait = (ms: number): Promise<void> => new Promise((resume) => setTimeout(resume, ms));

async function coresOf(electron: Electron): Promise<number> {
  const [before, begun] = [processorTimeOf(electron.pid), performance.now()];
  await wait(WATCH_MS);
  return (processorTimeOf(electron.pid) - before) / ((performance.now() - begun) / 1000);
}

/** Returns the app's memory use, in MB. */
async function memoryNow(electron: Electron): Promise<number> {
  const looks: number[] = [];
  while (looks.length < MEMORY_SAMPLES) {
    await wait(SAMPLE_INTERVAL_MS);
    looks.push(memoryOf(electron.pid));
  }
  return median(looks);
}

async function watch(program: string, args: readonly string[]): Promise<WindowLoad> {
  const userData = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  const electron = await Electron.launch(program, userData, args);
  const play = (playing: boolean): Promise<unknown> =>
    electron.evaluate(async (on) => {
      const { synod } = window as unknown as {
        synod?: { request(channel: string, argument: unknown): Promise<unknown> };
      };
      await synod?.request('playback:set', { playing: on });
    }, playing);
  try {
    await wait(WARM_UP_MS);
    const playing = await coresOf(electron);
    const begun = performance.now();
    const first = await memoryNow(electron);
    const frames = await frameRate(electron);
    await wait(LATER_MS - (performance.now() - begun));
    const last = await memoryNow(electron);
    await play(false);
    await wait(WARM_UP_MS);
    const justPaused = await coresOf(electron);
    await wait(LONG_PAUSE_MS - WARM_UP_MS - WATCH_MS);
    return { playing, frames, memory: [first, last], paused: [justPaused, await coresOf(electron)] };
  } finally {
    await electron.close();
    rmSync(userData, { recursive: true, force: true });
  }
}

async function withSynod<T>(protocol: string, nodes: number, use: (electron: Electron) => Promise<T>): Promise<T> {
  const userData = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  const electron = await Electron.launch(SYNOD, userData, [
    '--protocol',
    protocol,
    '--nodes',
    `${nodes}`,
    '--seed',
    '1',
  ]);
  try {
    await wait(WARM_UP_MS);
    return await use(electron);
  } finally {
    await electron.close();
    rmSync(userData, { recursive: true, force: true });
  }
}

async function click(electron: Electron, selector: string): Promise<void> {
  await electron.evaluate((wanted) => document.querySelector<HTMLElement>(wanted)!.click(), selector);
  await wait(SAMPLE_INTERVAL_MS);
}

/** @param selector what to open first */
function loadWith(protocol: string, selector = '#view-rows'): Promise<{ cores: number; frames: number }> {
  return withSynod(protocol, 5, async (electron) => {
    await click(electron, selector);
    return { cores: await coresOf(electron), frames: await frameRate(electron) };
  });
}

/** Returns the speed of 15 nodes at full speed with a node's log open, as a share of that with Story. */
function speedWithLog(protocol: string): Promise<number> {
  return withSynod(protocol, 15, async (electron) => {
    const eventsNow = () =>
      electron.evaluate(() => Number(document.querySelector('.track[aria-valuemax]')!.ariaValueMax), null);
    const speedAfter = async (selector: string): Promise<number> => {
      await click(electron, selector);
      const before = await eventsNow();
      await wait(WATCH_MS / 2);
      return (await eventsNow()) - before;
    };
    await electron.evaluate(() => Reflect.get(window, 'synod').request('playback:set', { speed: 'max' }), null);
    await wait(WATCH_MS);
    const shares: number[] = [];
    while (shares.length < SPEED_PAIRS) shares.push((await speedAfter(NODE)) / (await speedAfter('[data-back]')));
    return median(shares);
  });
}

async function run(): Promise<BenchRow[]> {
  // Run one at a time: a covered window draws nothing, and shared memory would be split between the two.
  const bare = await watch(BARE, []);
  const ours = await watch(SYNOD, ['--nodes', '5', '--seed', '1']);
  const withResults = await loadWith('paxos', '#view-results');
  const withLog = await loadWith('paxos', NODE);
  // Replicated logs cost more: they have clients and more packets.
  const logs = new Map<string, number>();
  for (const { name, title } of protocols.filter(({ clients }) => clients > 0))
    logs.set(title, (await loadWith(name)).cores);
  const speeds = { Paxos: await speedWithLog('paxos'), Raft: await speedWithLog('raft') };
  const row = (metric: string, value: number, unit: string, reference: number, aim?: string): BenchRow => ({
    ...{ bench: 'window', metric, value, unit, reference, referenceName: BARE_NAME },
    ...(aim !== undefined && { aim }),
  });
  return [
    row('Paxos, 5 nodes at 1×: processor', ours.playing, 'cores', bare.playing, '<= 0.26'),
    row('Paxos, 5 nodes at 1×: frames', ours.frames, 'a second', bare.frames, '>= 59'),
    row('Paxos, with Results open: processor', withResults.cores, 'cores', bare.playing, '<= 0.26'),
    row('Paxos, with Results open: frames', withResults.frames, 'a second', bare.frames, '>= 59'),
    row('Paxos, with a node’s log open: processor', withLog.cores, 'cores', bare.playing, '<= 0.26'),
    row('Paxos, with a node’s log open: frames', withLog.frames, 'a second', bare.frames, '>= 59'),
    ...Object.entries(speeds).map(([title, value]) => ({
      bench: 'window',
      metric: `${title}, 15 nodes at full speed: with a node’s log open, against Story`,
      value,
      unit: '×',
      aim: '>= 0.9',
    })),
    row('Paxos, paused for 10 seconds: processor', ours.paused[0], 'cores', bare.paused[0], '<= 0.01'),
    row('Paxos, paused for 40 seconds: processor', ours.paused[1], 'cores', bare.paused[1], '<= 0.01'),
    ...[...logs].map(([title, cores]) =>
      row(`${title}, 5 nodes at 1×: processor`, cores, 'cores', bare.playing, '<= 0.3'),
    ),
    row('memory of all processes, after 20 seconds', ours.memory[0], 'MB', bare.memory[0]),
    row('memory of all processes, a minute later', ours.memory[1], 'MB', bare.memory[1]),
    {
      bench: 'window',
      metric: 'the same, as a share of what it was',
      value: ours.memory[1] / ours.memory[0],
      unit: '×',
      aim: '<= 1.05',
    },
  ];
}

export default { name: 'window', run };
