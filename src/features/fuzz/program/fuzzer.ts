/** Fuzzes a lock-step program on one thread. It keeps its processes from one piece of the job to the next. */
import { programExactness, type ProgramDifference } from '#cluster/setup/program.ts';
import type { JobPrograms } from '#protocols/kit/programs.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { programOf } from '#protocols/program/config.ts';
import { goLabOf } from '#protocols/program/go-lab/command.ts';
import { messagesToSynod } from '#protocols/program/journal.ts';
import { Refusal } from '#util/refusal.ts';
import type { Finding, Job, JobUpdate, RunSize } from '#features/search/job.ts';
import type { FuzzRequest } from '../job.ts';
import { shrinkingProgram } from '../shrink/program.ts';
import type { ExecutedRun } from '../execute.ts';
import { findingOf, sizeOf, type FailingRun } from '../finding.ts';
import { withProgressUpdates } from '../fuzz-job.ts';
import type { FuzzRun } from '../run.ts';
import { FuzzTally } from '../tally.ts';
import { compactionTrial, SNAPSHOT_TURNS } from './aimed/focused.ts';
import { sampleProgramRun, PROGRAM_NODES_DEFAULT, timingOf, trialRun } from './sample.ts';
import { executingProgram } from './execute.ts';
import { explained } from './explain.ts';
import { overtakingLines } from './overtaking.ts';
import type { MeasuredTiming } from './timing.ts';

/** Every tenth run with faults is also checked for determinism, to cover code that a fault-free run never reaches. */
const TWICE_EVERY = 10;
const NOT_REPEATED =
  'the program did not repeat a run. If it answers init with "reset": true, a later init must clear all of its state, global variables included. Time and randomness must come from Synod’s messages.';
const NOTHING_SAVED =
  'The program sent no save, so a restart loses its memory. If that is intended, leave out crashes (--without crash).';
const NO_VOTE_SAVED =
  'The program sent no save, so a restart loses its promises and votes. Save them before you reply.';
const NO_STORE =
  'The program commits a value without any client. If it proposes by itself and is no key-value store, add --clients 0.';

export class NotDeterministic extends Refusal {}

export class ProgramFuzzer {
  private readonly programs: JobPrograms;
  private timing: MeasuredTiming | null = null;

  constructor(programs: JobPrograms) {
    this.programs = programs;
  }

  /** Ends at the first finding. @throws Refusal if the program is not deterministic, or floods a healthy network. */
  *job(request: FuzzRequest): Job {
    const { runs, seed: first } = request;
    const tally = new FuzzTally(request);
    const progress = (): JobUpdate => ({ type: 'progress', progress: tally.progress(runs) });
    for (let seed = first; seed < first + runs; seed++) {
      const { fuzzed, executed } = yield* withProgressUpdates(this.playing(request, seed), progress);
      const { violation } = executed;
      tally.add(executed);
      if ((request.plan ?? 'basic') !== 'basic' && this.timing?.traffic.isOpaque) tally.noteOpaqueTraffic();
      if (violation === null) continue;
      yield progress();
      const found = { fuzzed, executed, violation };
      // The fault-free trial run has nothing to shrink, and already ran on new processes.
      if (this.timing === null) yield* this.concluding(found, seed, progress);
      else yield* this.reporting(found, request, seed, progress);
      break;
    }
    return tally.result(runs);
  }

  /** Executes a seed's run. Returns the fault-free trial run instead if that already fails. */
  private *playing(request: FuzzRequest, seed: number): Generator<void, Omit<FailingRun, 'violation'>> {
    if (this.timing === null) {
      const fuzzed = trialRun(request);
      const executed = yield* this.executingTrial(fuzzed);
      if (executed.violation !== null) return { fuzzed, executed };
      if (executed.flood) throw new Refusal(`even a run without faults reached no verdict. ${executed.flood}`);
      this.timing = timingOf(executed);
    }
    // This takes as long as several runs, so it waits for the first seed that needs it.
    if (seed % SNAPSHOT_TURNS === 0 && this.timing.snapshotEvery === undefined)
      this.timing = yield* this.measuring(request, this.timing);
    const fuzzed = sampleProgramRun(request, this.timing, seed);
    return { fuzzed, executed: yield* this.executingSeed(fuzzed, seed) };
  }

  /** Executes the fault-free run, and checks that both a second process and a reset process repeat it. */
  *executingTrial(fuzzed: FuzzRun): Generator<void, ExecutedRun> {
    const executed = yield* this.executing(fuzzed, 'reused', true);
    const { violation } = executed;
    if (violation !== null) {
      const hint = (yield* this.proposesByItself(fuzzed, executed)) ? `\n${NO_STORE}` : '';
      return { ...executed, violation: { ...violation, text: violation.text + hint } };
    }
    if (executed.flood) return executed;
    const again = yield* this.executing(fuzzed, 'reused', false);
    if (answersIn(again) !== answersIn(executed)) throw new NotDeterministic(NOT_REPEATED);
    return executed;
  }

  /** Whether a program that has answered no client commits a value without any, and elects no leader. */
  private *proposesByItself(trial: FuzzRun, { answered, checked }: ExecutedRun): Generator<void, boolean> {
    const { header } = trial;
    if (header.clients === 0 || answered!.answered > 0 || this.programs.hasHung()) return false;
    if (checked!.includes('ElectionSafety') || goLabOf(programOf(header)!.command)) return false;
    const alone = yield* this.executing({ ...trial, header: { ...header, clients: 0 } }, 'reused', false);
    return alone.checked!.includes('Agreement') && !alone.checked!.includes('ElectionSafety');
  }

  /** Adds to the timing of a trial run when the program compacts its log. */
  *measuring(request: FuzzRequest, timing: MeasuredTiming): Generator<void, MeasuredTiming> {
    let snapshotEvery: number | null = null;
    const fuzzed = compactionTrial(request, timing, (writes) => (snapshotEvery = writes));
    if (fuzzed !== null) yield* this.executing(fuzzed, 'reused', false);
    return { ...timing, snapshotEvery };
  }

  executingSeed(fuzzed: FuzzRun, seed: number): Generator<void, ExecutedRun> {
    return this.executing(fuzzed, 'reused', seed % TWICE_EVERY === 0);
  }

  /**
   * Yields the finding as a draft, then each smaller version, and last the finding that new processes confirm.
   * @param isLate ends the shrinking
   */
  *reporting(
    found: FailingRun,
    { shrink, nodes }: Pick<FuzzRequest, 'shrink' | 'nodes'>,
    seed: number,
    progress: () => JobUpdate,
    isLate = () => false,
  ): Generator<JobUpdate, void> {
    const { check, text } = found.violation;
    const before = sizeOf(found.executed);
    let fewest = before.commands;
    const drafts: JobUpdate[] = [];
    // Waiting in vain is expensive, so candidates wait briefly, and only the result gets the whole time.
    const isBrief = found.executed.recovery === 'stuck';
    const executing = (run: FuzzRun) =>
      this.executing(isBrief ? { ...run, recovery: { ...run.recovery!, isBrief } } : run, 'reused', false);
    // Do not shrink after a hang or a runaway duel: each such run costs seconds.
    const mayShrink = (): boolean => shrink && !found.executed.isRunaway && !this.programs.hasHung() && !isLate();
    const shrinks = mayShrink();
    yield { type: 'draft', finding: explainedFinding(found, seed, null), isFinal: !shrinks };
    const how: Parameters<typeof shrinkingProgram>[1] = {
      *execute(fuzzed) {
        const executed = yield* executing(fuzzed);
        const { violation } = executed;
        if (violation?.check !== check || isBrief) return executed;
        const { commands } = sizeOf(executed);
        if (commands < fewest)
          drafts.push({ type: 'draft', finding: explainedFinding({ fuzzed, executed, violation }, seed, before) });
        fewest = Math.min(fewest, commands);
        return executed;
      },
      // Many programs are not written for one or two servers, and would fail there for other reasons.
      allows: ({ header }) => header.nodes.length >= (nodes ?? PROGRAM_NODES_DEFAULT) && mayShrink(),
    };
    const update = (): JobUpdate => drafts.shift() ?? progress();
    const smallest = shrinks ? yield* withProgressUpdates(shrinkingProgram(found, how), update) : found;
    const { fuzzed } = smallest;
    const confirming = (run: FuzzRun, twice = true) => withProgressUpdates(this.executing(run, 'fresh', twice), update);
    // Starting processes is most of the cost, so each server gets a twin process only to locate a differing answer.
    let executed = yield* confirming(fuzzed, isBrief);
    if (!isBrief && answersIn(executed) !== answersIn(smallest.executed)) executed = yield* confirming(fuzzed);
    if (isBrief && executed.violation?.check !== check) executed = yield* confirming(found.fuzzed);
    const { violation } = executed;
    if (violation?.check !== check)
      throw new NotDeterministic(
        `${NOT_REPEATED}\nNew processes did not confirm this in seed ${seed}: ${check}: ${text}`,
      );
    yield* this.concluding({ fuzzed, executed, violation }, seed, update, shrinks ? before : null, found.fuzzed);
  }

  /** Yields the final finding, which says if it needs a message to overtake another. */
  *concluding(
    found: FailingRun,
    seed: number,
    progress: () => JobUpdate,
    before: RunSize | null = null,
    original = found.fuzzed,
  ): Generator<JobUpdate, void> {
    // A rerun that fails only withholds the remark, so a brief wait for recovery is enough.
    const execute = ({ recovery, ...run }: FuzzRun) =>
      this.executing({ ...run, ...(recovery && { recovery: { ...recovery, isBrief: true } }) }, 'reused', false);
    // A program that decides values must bear any order.
    const remarks =
      this.programs.hasHung() || found.fuzzed.header.clients === 0 || found.executed.isRunaway
        ? []
        : yield* withProgressUpdates(overtakingLines(found, execute, original), progress);
    yield { type: 'finding', finding: explainedFinding(found, seed, before, remarks) };
  }

  *executing(fuzzed: FuzzRun, processes: 'reused' | 'fresh', twice: boolean): Generator<void, ExecutedRun> {
    const executed = yield* executingProgram(fuzzed, { programs: this.programs[processes], twice });
    const exactness = programExactness(executed.run);
    if (exactness.state !== 'differs') return executed;
    throw new NotDeterministic(differenceText(exactness));
  }
}

export function differenceText({ node, line, input, first, second }: ProgramDifference): string {
  return [
    `the program is not deterministic, so it cannot be fuzzed. Two processes of ${nameOf(node)} differ at line ${line}:`,
    `  input:  ${input}`,
    `  first:  ${first}`,
    `  second: ${second}`,
    'With Synod’s helpers, use only self.random and self.now (JavaScript: this.random() and this.now), and sort a set before you loop over it.',
    'Without them, take time from "now" and randomness from the seed in init. Keep no state from an earlier init.',
  ].join('\n');
}

function explainedFinding(
  { fuzzed, executed, violation: found }: FailingRun,
  seed: number,
  before: RunSize | null,
  remarks: readonly string[] = [],
): Finding {
  const forgets =
    executed.run.journal.some(({ command, refused }) => command.type === 'restart' && !refused) &&
    ![...messagesToSynod(executed.run)].some(({ type }) => type === 'save');
  const unsaved = forgets ? [executed.sort === 'decides' ? NO_VOTE_SAVED : NOTHING_SAVED] : [];
  const violation = explained(found, executed, fuzzed.trace, [...unsaved, ...remarks]);
  return findingOf({ executed, violation }, seed, before);
}

function answersIn({ run }: ExecutedRun): string {
  return run.journal
    .flatMap(({ command }) => (command.type === 'output' ? (command.stdout?.slice(-1) ?? []) : []))
    .join();
}
