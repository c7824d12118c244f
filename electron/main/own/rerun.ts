import { FINDING_TITLE } from '#contract/lab.ts';
import type { Written } from '#engine/cluster/run-file/written.ts';
import type { Run, RunHeader } from '#engine/cluster/run.ts';
import { programOf, type ProgramMode } from '#protocols/program/config.ts';
import { rerunScript } from '#scenario/rerun-script.ts';

export function rerunHeader(run: Run, mode: ProgramMode, written?: Written): RunHeader {
  const { header } = run;
  // Packet numbers differ between wall-clock runs.
  const script = rerunScript(run, written).filter(({ command }) => command.type !== 'packet' || mode === 'lock-step');
  return { ...header, config: { ...programOf(header), mode }, ...(script.length > 0 && { script }) };
}

/** A finding's title names its violation, which the edited program may no longer have. */
export function rerunTitle(title: string): string {
  return title.replace(FINDING_TITLE, 'Retry of the $1 finding');
}
