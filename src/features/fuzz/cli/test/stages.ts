import { PROGRAM_NODES_DEFAULT } from '#features/fuzz/program/sample.ts';
import { TestPlan } from '#features/fuzz/test/plan.ts';
import { wallClockFaults } from '#features/fuzz/test/stages.ts';
import { concludeTest, failedWith } from '#features/fuzz/test/conclusion.ts';
import type { TestReport, TestEnding } from '#features/fuzz/test/report.ts';
import type { TestRequest } from '#features/fuzz/test/test.ts';
import { realClock } from '#session/jobs/real-clock.ts';
import { StartFailure } from '#features/programs/processes/probe.ts';
import { EXIT_INTERRUPTED, exitCodeFor } from '#session/launch/exit-codes.ts';
import type { Requirement } from '#scenario/judge/verdict.ts';
import { PROGRAM, type ProgramMode } from '#protocols/program/config.ts';
import { Refusal } from '#util/refusal.ts';
import { runJob } from '#session/jobs/run-job.ts';
import { withTraits } from '../faults.ts';
import { UsageError } from '#session/terminal/options/values.ts';
import { FindingFiles, TEMPORARY, type SavedFinding, type FindingNotices } from '../finding-files.ts';
import { noticesInto, withProgram, type ProgramNotices } from '#features/programs/cli/launch.ts';
import type { ParsedTestOptions } from './definition.ts';
import { workerFile } from '#session/terminal/worker-file.ts';
import type { LabProgress } from '../../job.ts';

/** The report of a test that has ended, as `--json` has it. */
export type FinalReport = Omit<TestReport, keyof TestEnding> & Omit<TestEnding, 'findings'>;

export interface TestListener {
  begin?(mode: ProgramMode): void;
  progress?(progress: LabProgress): void;
  end(report: FinalReport, saved: SavedFinding | null, notes: readonly string[]): void;
  /** How the user switches a requirement off. */
  readonly spell: (requirement: Requirement) => string;
  readonly notices: ProgramNotices;
  /** Without these, a finding is saved only after shrinking. */
  readonly findingNotices?: FindingNotices;
}

/** Concludes the test. @returns the exit code */
type Ending = (report: Omit<TestReport, 'verdict' | 'text'>, saved: SavedFinding | null) => number;

/** @returns the exit code */
export async function runTest(
  options: ParsedTestOptions,
  cwd: string,
  listener: TestListener,
  signal: AbortSignal,
): Promise<number> {
  const { program, nodes, seed, seconds, runs } = options;
  const launch = { command: program.command, cwd };
  const files = new FindingFiles(options.out ?? TEMPORARY, cwd, listener.findingNotices);
  const cluster = { nodes: nodes ?? PROGRAM_NODES_DEFAULT, firstName: program.firstName, signal };
  const warned: string[] = [];
  const notices = noticesInto(warned, listener.notices);
  const end: Ending = ({ findings, ...report }, saved) => {
    const warnings = [...warned, ...(findings!.warnings ?? [])];
    const { verdict, text, conclusion } = concludeTest({ ...findings!, warnings }, options, listener.spell);
    listener.end({ ...report, verdict, text, conclusion }, saved, findings!.notes);
    return exitCodeFor(conclusion);
  };
  try {
    return await withProgram(
      launch,
      cluster,
      ({ traits, start }) => {
        const { mode } = traits;
        const target = withTraits(program, traits, options.without);
        const unfit = mode === 'wall-clock' && program.faults.find((fault) => !wallClockFaults.includes(fault));
        if (unfit)
          throw new UsageError(
            (flag) => `${flag('with')} ${unfit} needs a lock-step program; this one uses its own clock and files`,
          );
        listener.begin?.(mode);
        const request = {
          type: 'test',
          protocol: PROGRAM,
          mutant: null,
          program: target,
          mode,
          seed,
          seconds,
          launch: start,
        } as const;
        return runStages(
          { ...request, ...(runs !== null && { runs }), ...(nodes !== null && { nodes }) },
          options,
          files,
          listener,
          end,
          signal,
        );
      },
      notices,
    );
  } catch (error) {
    if (signal.aborted && error instanceof Refusal) return EXIT_INTERRUPTED;
    if (!(error instanceof StartFailure)) throw error;
    const findings = failedWith('program-failed', `the program did not start. ${error.brief}`);
    return end({ findings, stages: [], unchecked: [], warnings: [] }, null);
  }
}

async function runStages(
  request: TestRequest,
  options: ParsedTestOptions,
  files: FindingFiles,
  listener: TestListener,
  end: Ending,
  signal: AbortSignal,
): Promise<number> {
  const outcome = await runJob(new TestPlan(request, realClock.now), {
    worker: workerFile('job'),
    threads: options.threads,
    signal,

    onNews(news) {
      if (news.type === 'progress') listener.progress?.(news.progress);
      else if (news.type === 'draft' && listener.findingNotices) files.keepDraft(news);
      else files.latest = news.finding;
    },
  });
  const report = outcome.progress.test!;
  // A finding that new processes did not repeat shows only that the program is not deterministic.
  // If floods ended the test, a later round's finding would depend on the number of threads.
  const finding = report.verdict === 'not-deterministic' || report.verdict === 'incomplete' ? null : files.latest;
  const interrupted = signal.aborted && !outcome.complete;
  return end({ ...report, findings: { ...report.findings!, interrupted } }, finding && (await files.save(finding)));
}
