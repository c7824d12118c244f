import type { Job, JobUpdate } from '#features/search/job.ts';
import type { FuzzRequest } from './job.ts';
import { shrinking } from './shrink/shrink.ts';
import { executing } from './execute.ts';
import { findingOf, sizeOf } from './finding.ts';
import { sampleFuzzRun } from './fuzz-run.ts';
import { FuzzTally } from './tally.ts';

export const SEED_MAX = 0xffff_ffff;

/** Executes the runs in seed order. Yields the first finding of each check, and only counts the others. */
export function* fuzzJob(request: FuzzRequest): Job {
  const { runs, seed: first, shrink } = request;
  const seen = new Set<string>();
  const tally = new FuzzTally();
  const progress = (): JobUpdate => ({ type: 'progress', progress: tally.progress(runs) });
  for (let seed = first; seed < first + runs; seed++) {
    const sampled = sampleFuzzRun(request, seed);
    const fuzzed = { ...sampled, header: { ...sampled.header, engine: request.engine ?? sampled.header.engine } };
    const executed = yield* withProgressUpdates(executing(fuzzed), progress);
    const { violation } = executed;
    tally.add(executed);
    if (violation !== null && !seen.has(violation.check)) {
      seen.add(violation.check);
      const found = { fuzzed, executed, violation };
      const smallest = shrink ? yield* withProgressUpdates(shrinking(found), progress) : found;
      yield { type: 'finding', finding: findingOf(smallest, seed, shrink ? sizeOf(executed) : null) };
    }
    yield progress();
  }
  return tally.result(runs);
}

export function* withProgressUpdates<T>(steps: Generator<void, T>, news: () => JobUpdate): Generator<JobUpdate, T> {
  for (;;) {
    const { done, value } = steps.next();
    if (done === true) return value;
    yield news();
  }
}
