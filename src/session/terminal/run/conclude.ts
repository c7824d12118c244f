import { EXIT_OK, EXIT_UNKNOWN, EXIT_VIOLATION, EXIT_BROKEN } from '#session/launch/exit-codes.ts';
import type { Gap } from '#scenario/judge/verdict.ts';
import { unrunCommands } from '#scenario/waiting.ts';
import { clockText } from '#util/format.ts';
import type { RunEnding, RunReport } from './report.ts';
import type { DriveResult } from '../drive/drive.ts';
import type { ParsedRunOptions } from './definition.ts';

/** The exit code of a judged run, whatever its warnings. */
export function exitCodeOf(
  report: Record<'violated' | 'violationExpected' | 'broken' | 'unevaluated', boolean>,
): number {
  if (report.violated && !report.violationExpected) return EXIT_VIOLATION;
  return report.broken ? EXIT_BROKEN : EXIT_OK;
}

/** The exit code under `--strict`. A failure keeps its own code. */
export function strictExitCode(code: number, warnings: readonly string[]): number {
  return code === EXIT_OK && warnings.length > 0 ? EXIT_UNKNOWN : code;
}

export function endingOf(
  report: RunReport,
  driven: DriveResult,
  { requireRecovery }: Pick<ParsedRunOptions, 'requireRecovery'>,
): RunEnding {
  const { run, end, digest, endedEarly } = driven;
  const unrun = unrunCommands(run, driven.script, end.at);
  const judged = report.judgeProgram(run, driven.warnings, driven.checked, end.at);
  const program = judged && requireRecovery ? report.requiringRecovery(judged) : judged;
  const gaps: Gap[] = endedEarly
    ? [{ text: `the run ended at ${clockText(end.at)}, because ${endedEarly}`, requirement: 'requireComplete' }]
    : [];
  return { at: end.at, digest, unrun, program, findings: { gaps } };
}
