import type { Gap } from '#scenario/judge/verdict.ts';
import { unrunCommands } from '#scenario/waiting.ts';
import { clockText } from '#util/format.ts';
import type { RunEnding, RunReport } from './report.ts';
import type { DriveResult } from '../drive/drive.ts';
import type { ParsedRunOptions } from './definition.ts';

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
