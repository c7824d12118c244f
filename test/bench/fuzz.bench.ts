/** Measures fuzz runs per second on one core, with and without the live checks. */
import { executing } from '#features/fuzz/execute.ts';
import { sampleFuzzRun } from '#features/fuzz/fuzz-run.ts';
import { finish } from '#cluster/inline/replay.ts';
import { protocols } from '#protocols/kits.ts';
import { median, type BenchRow } from './row.ts';

const RUNS = 100;
const ROUNDS = 3;

const bench = 'fuzz';

/** Returns runs per CPU second, which excludes other load on the machine. */
function rateOf(protocol: string, checks: boolean): number {
  const begin = process.cpuUsage();
  for (let seed = 1; seed <= RUNS; seed++)
    finish(executing(sampleFuzzRun({ protocol, mutant: null, plan: 'deep' }, seed), { checks }));
  const { user, system } = process.cpuUsage(begin);
  return (RUNS * 1_000_000) / (user + system);
}

function measure({ name, title }): BenchRow {
  // JIT warm-up.
  rateOf(name, true);
  const rounds = Array.from({ length: ROUNDS }, () => ({ checked: rateOf(name, true), bare: rateOf(name, false) }));
  return {
    bench,
    metric: title,
    value: median(rounds.map(({ checked }) => checked)),
    unit: 'runs/s',
    reference: median(rounds.map(({ bare }) => bare)),
    referenceName: 'Synod without live checks',
    isBaseline: true,
    ratio: median(rounds.map(({ checked, bare }) => checked / bare)),
  };
}

export default { name: bench, run: async () => protocols.map(measure) };
