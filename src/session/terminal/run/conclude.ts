import {
  EXIT_BROKEN,
  EXIT_DIVERGED,
  EXIT_OK,
  EXIT_PROGRAM,
  EXIT_UNKNOWN,
  EXIT_VIOLATION,
} from '#session/launch/exit-codes.ts';
import { unrunCommands } from '#scenario/waiting.ts';
import type { RunEnding, RunReport } from './report.ts';
import type { DriveResult } from '../drive/drive.ts';
import type { ParsedRunOptions } from './definition.ts';

/** Prints the summary, and returns the exit code. @param strict whether a warning fails the run */
export function conclude(report: RunReport, ending: RunEnding, strict = false): number {
  report.end(ending);
  const code = exitCodeOf(report, ending.program);
  return strict ? strictExitCode(code, report.warnings(ending)) : code;
}

/** The exit code of a judged run, whatever its warnings. */
export function exitCodeOf(
  report: Pick<RunReport, 'violated' | 'violationExpected' | 'broken' | 'unevaluated'>,
  program?: RunEnding['program'],
): number {
  const { verdict, failures = [], exactness } = program ?? {};
  if ((report.violated || verdict === 'violation') && !report.violationExpected) return EXIT_VIOLATION;
  if (failures.length > 0) return EXIT_PROGRAM;
  if (exactness?.state === 'differs') return EXIT_DIVERGED;
  if (report.broken) return EXIT_BROKEN;
  if (report.unevaluated || verdict === 'unanswered' || verdict === 'unknown') return EXIT_UNKNOWN;
  return EXIT_OK;
}

/** The exit code under `--strict`. A failure keeps its own code. */
export function strictExitCode(code: number, warnings: readonly string[]): number {
  return code === EXIT_OK && warnings.length > 0 ? EXIT_UNKNOWN : code;
}

export function endingOf(
  report: RunReport,
  driven: DriveResult,
  required: Partial<Pick<ParsedRunOptions, 'requireService' | 'requireRecovery'>>,
): RunEnding {
  const unrun = unrunCommands(driven.run, driven.script, driven.end.at);
  const judged = report.judgeProgram(driven.run, driven.warnings, driven.checked, driven.end.at);
  const served = judged && required.requireService ? report.requiringService(judged, driven.end.at) : judged;
  const program = served && required.requireRecovery ? report.requiringRecovery(served) : served;
  return { at: driven.end.at, digest: driven.digest, unrun, program };
}
