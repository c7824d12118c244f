/** The first round for a program that decides values. The classic traces need no luck, and hardly any time. */
import { mistakeTraces } from '#features/programs/examples/traces.ts';
import type { JobUpdate } from '#features/search/job.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioRun } from '#scenario/start.ts';
import type { ProgramFuzzer } from '../program/fuzzer.ts';
import type { ProgramFault } from '../program/target.ts';
import type { FuzzRun } from '../run.ts';
import type { TraceReport } from './report.ts';
import { ALIVE, until } from './round.ts';
import type { RoundResult, TestClock, TestRequest, TestRound } from './test.ts';

/** Every trace also delays messages. */
const FAULT_OF: { readonly [type in TraceStep['type']]?: ProgramFault } = {
  crash: 'crash',
  'drop-all': 'loss',
  duplicate: 'duplication',
};

/** Returns null if the options of the test rule the trace out. */
function runOf(name: string, { program, nodes, mode }: TestRequest): FuzzRun | null {
  const { command, instances, firstName, faults, transport } = program;
  const read = parseScenario(mistakeTraces[name]!, name, command, transport && { transport });
  const needed = read.trace!.steps.map(({ type }) => FAULT_OF[type] ?? 'latency');
  if (needed.some((fault) => !faults.includes(fault)) || (nodes ?? read.nodes) !== read.nodes) return null;
  const { header } = scenarioRun({ ...read, config: { ...read.config, firstName } }, 1, {
    command,
    mode,
    instances: instances!,
  });
  return { header, until: 1, liveness: null, trace: { name } };
}

export function* tracesRound(
  fuzzer: ProgramFuzzer,
  clock: TestClock,
  { request, deadline }: TestRound,
): Generator<JobUpdate, RoundResult> {
  const traces: TraceReport[] = [];
  for (const name of Object.keys(mistakeTraces)) {
    const fuzzed = runOf(name, request);
    if (fuzzed === null) {
      traces.push({ name, state: 'skipped' });
      continue;
    }
    const executed = yield* until(fuzzer.executing(fuzzed, 'reused', false), () => clock.now() >= deadline);
    if (executed === null) return { state: 'late' };
    const { violation, isPlayed, checked } = executed;
    if (violation !== null) {
      yield* fuzzer.reporting({ fuzzed, executed, violation }, { shrink: false }, request.seed, () => ALIVE);
      return { state: 'failed', traces: [...traces, { name, state: 'failed' }] };
    }
    traces.push({ name, state: isPlayed && checked!.length > 0 ? 'passed' : 'not played' });
  }
  return { state: 'passed', traces };
}
