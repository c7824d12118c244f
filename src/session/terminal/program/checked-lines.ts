/** The lines of a summary that say which checks a program's reports and labels allowed. */
import type { World } from '#cluster/world/world.ts';
import { whyUnchecked } from '#protocols/program/availability.ts';
import { uncheckedReports, type ProgramSort } from '#protocols/program/checks/unchecked.ts';
import { DECIDING_PROGRAM } from '#protocols/program/config.ts';
import { labelChecks } from '#protocols/program/labels/unchecked.ts';

const indented = (text: string): string => `           ${text}`;

export function checkedLines(world: World, checked: readonly string[], sort: ProgramSort): string[] {
  const names = checked.join(', ');
  if (world.protocol === DECIDING_PROGRAM)
    return [`  checked  ${names || 'nothing'}`, ...uncheckedReports(checked, 'decides').map(indented)];
  const why = whyUnchecked(world);
  const log =
    why === null
      ? `${world.chosenCount} committed, checked for ${names || 'Agreement'}`
      : `Agreement was not checked: ${why}${names && `. Checked: ${names}`}`;
  const ofLabels = uncheckedReports(checked, sort).filter((text) =>
    labelChecks.some(({ name }) => text.startsWith(name)),
  );
  return [`  log      ${log}`, ...ofLabels.map(indented)];
}
