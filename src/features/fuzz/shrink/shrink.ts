/**
 * Shrinks a finding while the same check still fails within the original number of events. Commands are removed by
 * delta debugging (Zeller and Hildebrandt, *Simplifying and Isolating Failure-Inducing Input*, 2002); nodes, faults,
 * settings and times are simplified one at a time. The seed is kept, since the finding depends on it.
 */
import type { FailingRun } from '../finding.ts';
import { executing, type ExecutedRun } from '../execute.ts';
import type { FuzzRun } from '../fuzz-run.ts';
import { simplerClusters } from './clusters.ts';
import { cutShort, trimToViolation, removals } from './commands.ts';
import { simplerSettings } from './settings.ts';
import { simplerStarts } from './start.ts';
import { simplerTimes } from './times.ts';

const EXECUTIONS_MAX = 800;

/**
 * Yields simpler candidates, boldest first. Each `yield` receives the new finding if the candidate still fails, else
 * null.
 */
type Simplify = (found: FailingRun) => Generator<FuzzRun, void, FailingRun | null>;

const usualSteps: readonly Simplify[] = [
  removals,
  simplerStarts,
  simplerClusters,
  simplerSettings,
  removals,
  simplerTimes,
];

/** Yields regularly, so that the caller can handle messages or cancel. */
export function* shrinking(given: FailingRun): Generator<void, FailingRun> {
  const budget = { left: EXECUTIONS_MAX, events: given.executed.end.seq, execute: executing, allows: () => true };
  let scripted: FailingRun | null = null;
  for (const candidate of [trimToViolation(given), ...cutShort(given)])
    scripted ??= yield* attempt(candidate, given, budget);
  const found = scripted ?? given;
  // Do not simplify a finding that could not be reproduced as a plain script. The limits that the `Driver` checks hold
  // only for the original network and settings.
  return found.fuzzed.steering === undefined ? yield* simplifying(found, usualSteps, budget) : found;
}

export function* simplifying(
  given: FailingRun,
  steps: readonly Simplify[],
  budget: ShrinkBudget,
): Generator<void, FailingRun> {
  let found = given;
  for (let round = found, first = true; first || round !== found; first = false) {
    round = found;
    for (const step of steps) found = yield* runShrinkStep(step, found, budget);
    if (budget.left === 0) break;
  }
  return found;
}

/** The remaining executions, and the event limit of each. */
export interface ShrinkBudget {
  left: number;
  readonly events: number;
  execute(fuzzed: FuzzRun): Generator<void, ExecutedRun>;
  allows(fuzzed: FuzzRun): boolean;
}

function* runShrinkStep(step: Simplify, given: FailingRun, budget: ShrinkBudget): Generator<void, FailingRun> {
  const candidates = step(given);
  let found = given;
  let next = candidates.next();
  while (next.done !== true && budget.left > 0) {
    const better = yield* attempt(next.value, found, budget);
    found = better ?? found;
    next = candidates.next(better);
  }
  return found;
}

/** Executes a candidate. Returns null unless the same check fails within the event limit. */
function* attempt(
  fuzzed: FuzzRun,
  { violation }: FailingRun,
  budget: ShrinkBudget,
): Generator<void, FailingRun | null> {
  if (!budget.allows(fuzzed)) return null;
  budget.left--;
  const executed = yield* budget.execute(fuzzed);
  yield;
  const fails = executed.violation?.check === violation.check && executed.end.seq <= budget.events;
  return fails ? { fuzzed, executed, violation: executed.violation! } : null;
}
