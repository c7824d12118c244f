import { PROGRAM_NODES_DEFAULT } from '#features/fuzz/program/sample.ts';
import { TestPlan } from '#features/fuzz/test/plan.ts';
import { wallClockFaults } from '#features/fuzz/test/stages.ts';
import type { TestReport, TestVerdict } from '#features/fuzz/test/report.ts';
import type { TestRequest } from '#features/fuzz/test/test.ts';
import { realClock } from '#session/jobs/real-clock.ts';
import { StartFailure } from '#features/programs/processes/probe.ts';
import {
  EXIT_DIVERGED,
  EXIT_INTERRUPTED,
  EXIT_OK,
  EXIT_PROGRAM,
  EXIT_UNKNOWN,
  EXIT_VIOLATION,
} from '#session/launch/exit-codes.ts';
import { PROGRAM, type ProgramMode } from '#protocols/program/config.ts';
import { Refusal } from '#util/refusal.ts';
import { runJob } from '#session/jobs/run-job.ts';
import { withTraits } from '../faults.ts';
import { UsageError } from '#session/terminal/options/values.ts';
import { FindingFiles, TEMPORARY, type SavedFinding, type FindingNotices } from '../finding-files.ts';
import { noticesInto, withProgram, type ProgramNotices } from '#features/programs/cli/launch.ts';
import type { ParsedTestOptions } from './definition.ts';
import { strictExitCode } from '#session/terminal/run/conclude.ts';
import { workerFile } from '#session/terminal/worker-file.ts';
import type { LabProgress } from '../../job.ts';

const exitCodes: Record<TestVerdict, number> = {
  passed: EXIT_OK,
  violation: EXIT_VIOLATION,
  'no-service': EXIT_UNKNOWN,
  incomplete: EXIT_UNKNOWN,
  'program-failed': EXIT_PROGRAM,
  'not-deterministic': EXIT_DIVERGED,
};

export interface TestListener {
  begin?(mode: ProgramMode): void;
  progress?(progress: LabProgress): void;
  end(report: TestReport, saved: SavedFinding | null): void;
  readonly notices: ProgramNotices;
  /** Without these, a finding is saved only after shrinking. */
  readonly findingNotices?: FindingNotices;
}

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
  const end: TestListener['end'] = (report, saved) => {
    warned.push(...report.warnings);
    listener.end(report, saved);
  };
  try {
    const code = await withProgram(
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
    return options.strict ? strictExitCode(code, warned) : code;
  } catch (error) {
    if (signal.aborted && error instanceof Refusal) return EXIT_INTERRUPTED;
    if (!(error instanceof StartFailure)) throw error;
    const text = `Failed: the program did not start. ${error.brief}`;
    listener.end({ verdict: 'program-failed', text, stages: [], unchecked: [], warnings: [] }, null);
    return EXIT_PROGRAM;
  }
}

async function runStages(
  request: TestRequest,
  options: ParsedTestOptions,
  files: FindingFiles,
  listener: TestListener,
  end: TestListener['end'],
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
  // Only the window shows the words apart.
  const { words: _words, ...report } = outcome.progress.test!;
  // A finding that new processes did not repeat shows only that the program is not deterministic.
  // If floods ended the test, a later round's finding would depend on the number of threads.
  const finding = report.verdict === 'not-deterministic' || report.verdict === 'incomplete' ? null : files.latest;
  end(report, finding && (await files.save(finding)));
  return signal.aborted && !outcome.complete ? EXIT_INTERRUPTED : exitCodes[report.verdict!];
}
