import { executing, type ExecutedRun } from '#features/fuzz/execute.ts';
import type { FailingRun } from '#features/fuzz/finding.ts';
import { sampleFuzzRun, type FuzzRun } from '#features/fuzz/fuzz-run.ts';
import { FUZZ_PLAN_DEFAULT, type FuzzPlanName } from '#features/fuzz/job.ts';
import type { Mutant } from '#protocols/kit/mutants/mutant.ts';

/** Each mutant is fuzzed from this many start seeds, spaced so that no two hunts share a run. */
export const HUNTS = 20;
const SEEDS_APART = 100_000;

/** The mutants that only the default fuzz plan catches. Most others use the quicker basic plan. */
export const NEED_DEFAULT_PLAN: readonly string[] = ['lease-kept-after-transfer', 'old-pong-confirms-read'];

/** The mutants that need slow disks, which the basic plan rarely draws. */
const NEED_SLOW_DISKS = ['group-acknowledged-before-sync', 'leader-counts-itself-in-mid-sync'];

export interface Hunt {
  /** The number of runs, including the failing one. */
  readonly runs: number;
  readonly seed: number;
  readonly found: FailingRun | null;
}

/**
 * Fuzzes consecutive seeds until a check fails or run number `most` is reached.
 * @param from the number of the first run to try
 */
export function hunt(
  { protocol, name }: Pick<Mutant, 'protocol' | 'name'>,
  number: number,
  most: number,
  from = 1,
  plan: FuzzPlanName = [...NEED_DEFAULT_PLAN, ...NEED_SLOW_DISKS].includes(name) ? FUZZ_PLAN_DEFAULT : 'basic',
): Hunt {
  const first = number * SEEDS_APART;
  for (let runs = from; runs <= most; runs++) {
    const seed = first + runs - 1;
    const fuzzed = sampleFuzzRun({ protocol, mutant: name, plan }, seed);
    const executed = execute(fuzzed);
    const { violation } = executed;
    if (violation !== null) return { runs, seed, found: { fuzzed, executed, violation } };
  }
  return { runs: most, seed: first + most - 1, found: null };
}

function execute(fuzzed: FuzzRun): ExecutedRun {
  const steps = executing(fuzzed);
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
  }
}
