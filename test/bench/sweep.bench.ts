/** Measures a sweep of 10 values of a 10 s Raft run on two threads, with 100 and 1,000 seeds. */
import { resolve } from 'node:path';
import { runJob } from '#host/jobs/run-job.ts';
import { sweepIn } from '#experiments/sweep/read.ts';
import { runCount, sweepPlan, SweepResults } from '#experiments/sweep/results.ts';
import type { BenchRow } from './row.ts';

const SCENARIO = `synod: 1
title: Bench
protocol: raft
network: lan
config: { heartbeat: 100 ms, electionMin: 1 s, electionMax: 2 s, clientTimeout: 1 s, load: { pause: 500 ms } }
until: 10 s
sweep: { vary: { loss: [0 %, 1 %, 2 %, 3 %, 4 %, 5 %, 6 %, 7 %, 8 %, 9 %] } }
`;

async function measure(seeds: number) {
  const [begin, usage] = [performance.now(), process.cpuUsage()];
  const seconds = () => (performance.now() - begin) / 1000;
  const results = new SweepResults(sweepIn(SCENARIO, 'bench.yaml', { seeds }));
  let [first, peak] = [0, 0];
  await runJob(sweepPlan(results.sweep, { from: 0, to: runCount(results.sweep) }), {
    worker: resolve('out/main/job-worker.cjs'),
    threads: 2,
    onNews({ index, result }) {
      results.addMeasured(index, result.measured[0]!);
      first ||= seconds();
      // On Linux, `maxRSS` starts at the size of the parent process, which has just built the app.
      peak = Math.max(peak, process.memoryUsage.rss());
    },
  });
  const { user, system } = process.cpuUsage(usage);
  return { first, all: seconds(), processor: (user + system) / 1e6, memory: peak / 2 ** 20 };
}

async function run(): Promise<BenchRow[]> {
  const [{ first, all, processor, memory }, large] = [await measure(100), await measure(1000)];
  return [
    { metric: 'first point', value: first, unit: 's', aim: '<= 1' },
    { metric: '10 values by 100 seeds', value: all, unit: 's', aim: '<= 30' },
    { metric: 'its processor time', value: processor, unit: 's' },
    {
      metric: 'peak memory with 1,000 seeds, against 100',
      value: large.memory,
      unit: 'MB',
      reference: memory,
      ratio: large.memory / memory,
    },
  ].map((row) => ({ bench: 'sweep', ...row }));
}

export default { name: 'sweep', run };
