/**
 * Measures frame rate and memory of a four-cluster comparison. An empty page is the reference, because software
 * rendering drops frames even there.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { BARE, Electron, SYNOD } from './electron.ts';
import { watchFrames } from './frame-lengths.ts';
import { memoryOf } from './processes.ts';
import { median, type BenchRow } from './row.ts';

const ROUNDS = 3;
const SPEED = 4;
/** Warm-up, long enough to elect leaders and serve clients. */
const WARM_UP_MS = 4000;
const COMPARISON = `synod: 1
title: Four clusters
compare: [{ protocol: multipaxos }, { protocol: raft }, { protocol: zab }, { protocol: paxos }]
nodes: 5
clients: 2
seed: 1
`;

interface ComparisonLoad {
  readonly frames: number;
  /** Memory use, in MB. */
  readonly memory: number;
}

/** @param channel the IPC channel that starts playback; empty for the bare page */
async function watch(
  program: string,
  args: readonly string[],
  channel: string,
  nodes: number,
): Promise<ComparisonLoad> {
  const userData = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  const electron = await Electron.launch(program, userData, args);
  try {
    if (channel !== '') {
      await electron.evaluate(
        async ({ name, speed, count }) => {
          while (document.querySelectorAll('[data-node]').length < count)
            await new Promise((done) => requestAnimationFrame(done));
          await (
            window as unknown as { synod: { request(channel: string, argument: unknown): Promise<unknown> } }
          ).synod.request(name, { playing: true, speed });
        },
        { name: channel, speed: SPEED, count: nodes },
      );
    }
    await new Promise((resume) => setTimeout(resume, WARM_UP_MS));
    const { perSecond } = await watchFrames(electron);
    return { frames: perSecond, memory: memoryOf(electron.pid) };
  } finally {
    await electron.close();
    rmSync(userData, { recursive: true, force: true });
  }
}

async function run(): Promise<BenchRow[]> {
  const folder = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  const file = join(folder, 'four.yaml');
  writeFileSync(file, COMPARISON);
  const seen: { readonly [what in 'four' | 'one' | 'empty']: ComparisonLoad[] } = { four: [], one: [], empty: [] };
  try {
    for (let round = 0; round < ROUNDS; round++) {
      seen.empty.push(await watch(BARE, [], '', 0));
      seen.one.push(await watch(SYNOD, ['--nodes', '5', '--seed', '1'], 'playback:set', 5));
      seen.four.push(await watch(SYNOD, [file], 'compare:playback', 20));
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  const of = (what: keyof typeof seen, which: keyof ComparisonLoad): number =>
    median(seen[what].map((one) => one[which]));
  const load = `(load ${loadavg()[0]!.toFixed(1)})`;
  return [
    {
      bench: 'compare',
      metric: `four clusters of 5 at 4× ${load}`,
      value: of('four', 'frames'),
      unit: 'frames/s',
      reference: of('empty', 'frames'),
    },
    {
      bench: 'compare',
      metric: 'one cluster of 5 at 4×',
      value: of('one', 'frames'),
      unit: 'frames/s',
      reference: of('empty', 'frames'),
    },
    {
      bench: 'compare',
      metric: 'memory with four clusters',
      value: of('four', 'memory'),
      unit: 'MB',
      reference: of('one', 'memory'),
    },
    {
      bench: 'compare',
      metric: 'memory with one cluster',
      value: of('one', 'memory'),
      unit: 'MB',
      reference: of('empty', 'memory'),
    },
  ];
}

export default { name: 'compare', run };
