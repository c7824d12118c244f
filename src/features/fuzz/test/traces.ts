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
  cut: 'cut',
  'drop-all': 'loss',
  duplicate: 'duplication',
};

/** The traces in which an acceptor restarts. */
const SURVIVALS = ['promise-not-saved', 'vote-not-saved'];

type Variation = (step: TraceStep, servers: number) => TraceStep[];

const asWritten: Variation = (step) => [step];

/** A proposer with a larger quorum, or one that does not count itself, needs more promises than a majority gives it. */
const askingAll: Variation = (step, servers) => {
  if (step.type !== 'prepare' || 2 * step.to.length <= servers) return [step];
  return [{ ...step, to: [...new Set([...step.to, ...Array.from({ length: servers }, (_, i) => i + 1)])] }];
};

/** What must survive a restart must survive a timer too. Most acceptors have none, so this need not play to its end. */
const timingOut: Variation = (step) => {
  if (step.type === 'restart') return [];
  return step.type === 'crash' ? step.nodes.map((node) => ({ type: 'timeout', node })) : [step];
};

/** Returns null if the options of the test rule the trace out, or the program cannot be asked for its values. */
function runOf(name: string, { program, nodes, mode }: TestRequest, variations: readonly Variation[]): FuzzRun | null {
  const { command, instances, firstName, faults, transport } = program;
  const read = parseScenario(mistakeTraces[name]!, name, command, transport && { transport });
  const steps = variations.reduce((all, vary) => all.flatMap((step) => vary(step, read.nodes)), read.trace!.steps);
  const needed = steps.map(({ type }) => FAULT_OF[type] ?? 'latency');
  if (instances === 0 || needed.some((fault) => !faults.includes(fault)) || (nodes ?? read.nodes) !== read.nodes)
    return null;
  const scenario = { ...read, trace: { ...read.trace!, steps }, config: { ...read.config, firstName } };
  const { header } = scenarioRun(scenario, 1, { command, mode, instances: instances! });
  return { header, until: 1, liveness: null, trace: { name } };
}

export function* tracesRound(
  fuzzer: ProgramFuzzer,
  clock: TestClock,
  { request, deadline }: TestRound,
): Generator<JobUpdate, RoundResult> {
  function* playing(name: string, ...variations: Variation[]): Generator<JobUpdate, TraceReport['state'] | 'late'> {
    const fuzzed = runOf(name, request, variations);
    if (fuzzed === null) return 'skipped';
    const executed = yield* until(fuzzer.executing(fuzzed, 'reused', false), () => clock.now() >= deadline);
    if (executed === null) return 'late';
    const { violation, isPlayed, checked } = executed;
    if (violation === null) return isPlayed && checked!.length > 0 ? 'passed' : 'not played';
    yield* fuzzer.reporting({ fuzzed, executed, violation }, { shrink: false }, request.seed, () => ALIVE);
    return 'failed';
  }

  const traces: TraceReport[] = [];
  for (const name of Object.keys(mistakeTraces)) {
    let state = yield* playing(name);
    const fit = state === 'not played' ? askingAll : asWritten;
    if (state === 'not played') state = yield* playing(name, fit);
    if (state !== 'failed' && state !== 'late' && SURVIVALS.includes(name)) {
      const timed = yield* playing(name, fit, timingOut);
      if (timed === 'failed' || timed === 'late') state = timed;
    }
    if (state === 'late') return { state };
    traces.push({ name, state });
    if (state === 'failed') return { state, traces };
  }
  return { state: 'passed', traces };
}
