import { sweepIn } from '#features/experiments/sweep/read.ts';
import { runCount, sweepPlan, SweepResults } from '#features/experiments/sweep/results.ts';
import { runInline } from './inline-jobs.ts';

/** Plays the sweep of a scenario in this thread. @param given as on the command line */
export async function swept(text: string, given: object = {}): Promise<SweepResults> {
  const results = new SweepResults(sweepIn(text, 'a.yaml', given));
  const plan = sweepPlan(results.sweep, { from: 0, to: runCount(results.sweep) });
  await runInline(
    plan,
    ({ index, result }) => results.addMeasured(index, result.measured[0]),
    new AbortController().signal,
  );
  return results;
}
