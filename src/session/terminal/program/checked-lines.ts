/** The lines of a summary that say which checks a program's reports and labels allowed. */
import type { World } from '#cluster/world/world.ts';
import { whyUnchecked } from '#protocols/program/availability.ts';
import { reportChecks, uncheckedReports, type ProgramSort } from '#protocols/program/checks/unchecked.ts';

const indented = (text: string): string => `           ${text}`;

export function checkedLines(world: World, checked: readonly string[], sort: ProgramSort): string[] {
  const names = checked.join(', ');
  if (sort === 'decides')
    return [`  checked  ${names || 'nothing'}`, ...uncheckedReports(checked, 'decides').map(indented)];
  const why = whyUnchecked(world);
  const log =
    why === null
      ? `${world.chosenCount} committed, checked for ${names || 'Agreement'}`
      : `Agreement was not checked: ${why}${names && `. Checked: ${names}`}`;
  // The line above speaks for the checks of reports.
  const ofLabels = uncheckedReports([...checked, ...reportChecks.map(({ name }) => name)], sort);
  return [`  log      ${log}`, ...ofLabels.map(indented)];
}
