/** A round of a lock-step program's test is one run of the fuzzer's aimed plan. */
import { historyOf } from '#cluster/checks/linearizability/history.ts';
import type { ExecutedRun } from '../execute.ts';
import { sampleProgramRun, timingOf, trialRun } from '../program/sample.ts';
import { NotDeterministic, type ProgramFuzzer } from '../program/fuzzer.ts';
import type { FuzzRun } from '../run.ts';
import type { JobUpdate } from '#features/search/job.ts';
import { FUZZ_PLAN_DEFAULT, type FuzzRequest } from '../job.ts';
import { unservedKind } from '../judge/service.ts';
import { until, ALIVE, factsOf, findingAsIs } from './round.ts';
import { TRACES } from './stages.ts';
import { steadyContests } from './steady-contest.ts';
import { tracesRound } from './traces.ts';
import type { RoundResult, TestClock, TestRound } from './test.ts';

/** The fault-free run is repeated with these lengths (µs) until every kind of operation has succeeded. */
const LONGER_US = [5_000_000, 60_000_000];
/** A round in which a server seems stuck may exceed the test's time by this much. */
const OVERTIME_MS = 15_000;
const SHRINKING_MS = 15_000;

export function* lockStepRound(
  fuzzer: ProgramFuzzer,
  clock: TestClock,
  round: TestRound,
): Generator<JobUpdate, RoundResult> {
  const { seed, faults, timing, deadline } = round;
  const program = { ...round.request.program, faults };
  const request: FuzzRequest = {
    ...round.request,
    type: 'fuzz',
    plan: FUZZ_PLAN_DEFAULT,
    runs: 1,
    shrink: true,
    program,
  };
  try {
    if (round.stage === TRACES) return yield* tracesRound(fuzzer, clock, round);
    const fuzzed = timing === null ? trialRun(request) : sampleProgramRun(request, timing, seed, round.number);
    let overtime = 0;
    const recovery = { ...fuzzed.recovery!, onOverdue: () => void (overtime = OVERTIME_MS) };
    const steps =
      timing === null ? servingEveryKind(fuzzer, fuzzed) : fuzzer.executingSeed({ ...fuzzed, recovery }, seed);
    const executed = yield* until(steps, () => clock.now() >= deadline + overtime);
    if (executed === null) return { state: 'late', ...(overtime > 0 && { recovery: 'time' }) };
    const facts = {
      ...factsOf(executed),
      operations: executed.answered!,
      warnings: executed.warnings!,
      coverage: executed.coverage!,
      recovery: executed.recovery,
      sort: executed.sort!,
    };
    const { violation, flood } = executed;
    const steady =
      round.hasSteadyContests && violation === null
        ? yield* until(steadyContests(fuzzer, round.request), () => clock.now() >= deadline)
        : {};
    if (steady === null) return { state: 'late' };
    if (steady.warning) facts.warnings = [steady.warning, ...facts.warnings];
    const failing = violation === null ? steady.failing : { fuzzed, executed, violation };
    if (failing && timing !== null) {
      const end = Math.min(deadline, clock.now() + SHRINKING_MS);
      yield* fuzzer.reporting(
        failing,
        request,
        request.seed,
        () => ALIVE,
        () => clock.now() >= end,
      );
      return { state: 'failed', ...facts };
    }
    // A flood can keep a program from serving at all, but not from serving one kind of operation.
    const showsKinds = timing === null && (!flood || facts.operations.succeeded > 0);
    const failure = violation ?? (showsKinds ? unservedKind(historyOf(executed.events()).calls) : null);
    if (failure !== null) {
      if (violation === null) yield findingAsIs(executed, failure, request.seed);
      else yield* fuzzer.concluding({ fuzzed, executed, violation }, request.seed, () => ALIVE);
      return { state: 'failed', ...facts };
    }
    if (flood) return { state: 'undecided', flood, ...facts };
    const measured =
      timing ?? (yield* until(fuzzer.measuring(request, timingOf(executed)), () => clock.now() >= deadline));
    if (measured === null) return { state: 'late' };
    const isDecided = executed.live === true && executed.history !== 'unknown';
    const [rare] = timing === null ? executed.unserved! : [];
    const text = rare === undefined ? '' : `no ${rare} succeeded, but too few were tried to be sure`;
    return { state: isDecided ? 'passed' : 'undecided', text, timing: measured, ...facts };
  } catch (error) {
    if (error instanceof NotDeterministic) return { state: 'differs', text: error.message };
    throw error;
  }
}

function* servingEveryKind(fuzzer: ProgramFuzzer, trial: FuzzRun): Generator<void, ExecutedRun> {
  let executed = yield* fuzzer.executingTrial(trial);
  for (const length of LONGER_US) {
    if (executed.violation !== null || executed.flood || executed.unserved!.length === 0) break;
    executed = yield* fuzzer.executing({ ...trial, until: executed.firstSuccessAt! + length }, 'reused', false);
  }
  return executed;
}
