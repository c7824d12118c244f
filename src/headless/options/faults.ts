import { extraFaults, programFaults, usualFaults, type ProgramFault } from '#explore/fuzz/program/target.ts';
import { choice, list, UsageError } from './values.ts';
import { option } from './declare.ts';

export const faultOptions = {
  without: option(list(choice(usualFaults)), 'faults that a program is spared'),
  with: option(list(choice(extraFaults)), 'further faults for a program'),
};

export function faultsOf(
  added: readonly ProgramFault[] | null,
  spared: readonly ProgramFault[] | null,
): ProgramFault[] {
  const wanted = [...usualFaults, ...(added ?? [])];
  const faults = programFaults.filter((fault) => wanted.includes(fault) && !spared?.includes(fault));
  if (faults.includes('lying-disk') && !faults.includes('crash'))
    throw new UsageError('--with lying-disk has no effect without crashes');
  return faults;
}
