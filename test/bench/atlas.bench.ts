/**
 * Measures atlas runs per second on one core and the time for the whole poster on two. CPU time is more reliable on a
 * busy machine.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join } from 'node:path';
import { cellKeysOf, type AtlasParameters } from '#experiments/atlas/atlas.ts';
import { allGraphs } from '#experiments/atlas/graphs.ts';
import { atlasJob } from '#experiments/atlas/job.ts';
import { allRows } from '#experiments/atlas/rows.ts';
import { startInline } from '#experiments/atlas/inline-host.ts';
import { finish } from '#simulator/replay.ts';
import type { BenchRow } from './row.ts';
import { ENGINE_VERSION } from '#kit/engine.ts';

/** Sampling stride over the cells; it covers every row and every kind of graph. */
const CELL_STRIDE = 13;

function runsPerSecond(): number {
  const question: AtlasParameters = {
    rows: allRows.map(({ name }) => name),
    graphs: allGraphs.map(({ name }) => name),
    seed: 1,
    seeds: 3,
    engine: ENGINE_VERSION,
  };
  const places = cellKeysOf(question, { index: 1, of: CELL_STRIDE });
  const begin = process.cpuUsage();
  for (const place of places)
    finish(
      atlasJob(
        { type: 'atlas', ...place, seed: question.seed, seeds: question.seeds, engine: question.engine },
        startInline,
      ),
    );
  const { user, system } = process.cpuUsage(begin);
  return (places.length * question.seeds * 1_000_000) / (user + system);
}

function poster(): { readonly seconds: number; readonly processor: number; readonly runs: number } {
  const out = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  try {
    const begin = performance.now();
    const command = `TIMEFORMAT='%U %S'; time "$0" out/cli/cli.cjs atlas --threads 2 --out "$1"`;
    const { status, stderr } = spawnSync('bash', ['-c', command, process.execPath, out], { encoding: 'utf8' });
    if (status !== 0) throw new Error(`synod atlas ended with code ${status}: ${stderr}`);
    const [user, system] = stderr.trim().split('\n').at(-1)!.split(' ').map(Number) as [number, number];
    return {
      seconds: (performance.now() - begin) / 1000,
      processor: user + system,
      runs: readdirSync(join(out, 'runs')).length,
    };
  } finally {
    rmSync(out, { recursive: true, force: true });
  }
}

async function run(): Promise<BenchRow[]> {
  const rate = runsPerSecond();
  const { seconds, processor, runs } = poster();
  const load = `(load ${loadavg()[0]!.toFixed(1)})`;
  return [
    { bench: 'atlas', metric: 'runs on one core', value: rate, unit: 'runs/s' },
    {
      bench: 'atlas',
      metric: `the whole poster on 2 cores, with ${runs} runs to open ${load}`,
      value: seconds,
      unit: 's',
      aim: '<= 300',
    },
    { bench: 'atlas', metric: 'its processor time', value: processor, unit: 's' },
  ];
}

export default { name: 'atlas', run };
