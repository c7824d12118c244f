/** What the rounds of lock-step and wall-clock programs share. */
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import type { ExecutedRun } from '../execute.ts';
import { findingOf } from '../finding.ts';
import { explained } from '../program/explain.ts';
import type { JobUpdate } from '#features/search/job.ts';
import { labWarningsIn, milestonesIn } from './go-lab-output.ts';
import type { RoundResult } from './test.ts';

/** A round only signals that it is running. The plan knows the progress. */
export const ALIVE: JobUpdate = { type: 'progress', progress: { done: null, counts: [] } };

export function factsOf({
  run,
  checked = [],
}: ExecutedRun): Pick<RoundResult, 'commands' | 'checked' | 'reached' | 'labWarnings'> {
  const commands = new Set(run.journal.flatMap(({ command, refused }) => (refused ? [] : command.type)));
  return { commands: [...commands], checked, reached: milestonesIn(run), labWarnings: labWarningsIn(run) };
}

/** Reports a finding that cannot be shrunk. */
export function findingAsIs(executed: ExecutedRun, violation: Violation, seed: number): JobUpdate {
  return { type: 'finding', finding: findingOf({ executed, violation: explained(violation, executed) }, seed, null) };
}

/** Signals life at each step. Returns null, and ends the steps, if the time runs out first. */
export function* until<T>(steps: Generator<void, T | null>, isLate: () => boolean): Generator<JobUpdate, T | null> {
  for (;;) {
    const step = isLate() ? steps.return(null) : steps.next();
    if (step.done) return step.value;
    yield ALIVE;
  }
}
