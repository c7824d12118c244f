import { FINDING_TITLE } from '#contract/lab.ts';
import { isHostWritten } from '#engine/cluster/commands/commands.ts';
import type { Run, RunHeader } from '#engine/cluster/run.ts';
import { journalWithLeaderPlaceholders } from '#engine/cluster/script/leader-faults.ts';
import { programOf, type ProgramMode } from '#protocols/program/config.ts';

export function rerunHeader(run: Run, mode: ProgramMode): RunHeader {
  const { header } = run;
  const script = [...(header.script ?? [])];
  let steppedAt = -1;
  for (const { at, command, scripted } of journalWithLeaderPlaceholders(run)) {
    if (command.type === 'output') steppedAt = at;
    if (scripted !== undefined || isHostWritten(command)) continue;
    // Packet numbers differ between wall-clock runs.
    if (command.type === 'packet' && mode === 'wall-clock') continue;
    // Within one microsecond, scripted commands run before node steps. So a command that originally followed a step is
    // scheduled 1 µs later.
    script.push({ at: at === steppedAt ? at + 1 : at, command });
  }
  return { ...header, config: { ...programOf(header), mode }, ...(script.length > 0 && { script }) };
}

/** A finding's title names its violation, which the edited program may no longer have. */
export function rerunTitle(title: string): string {
  return title.replace(FINDING_TITLE, 'Retry of the $1 finding');
}
