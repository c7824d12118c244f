import type { Run } from '#cluster/setup/run.ts';
import type { ReportPart } from '../options/shared.ts';

/** Without `--only`, a person at a terminal gets the story of a timed run. Pipes, JSON and traces get every event. */
export function printedParts(
  { only, json }: { readonly only: readonly ReportPart[] | null; readonly json: boolean },
  { header, journal }: Run,
  { isTTY }: { readonly isTTY?: boolean } = process.stdout,
): readonly ReportPart[] {
  const isTrace = [...(header.script ?? []), ...journal].some(
    (one) => one.command.type === 'by-hand' && 'at' in one && one.at === 0,
  );
  return only ?? [isTTY && !json && !isTrace ? 'story' : 'all'];
}
