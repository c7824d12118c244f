import { transports, type Transport } from '#engine/cluster/deployment.ts';
import {
  extraFaults,
  programFaults,
  usualFaults,
  type ProgramFault,
  type ProgramTarget,
} from '#explore/fuzz/program/target.ts';
import { goLabOf } from '#protocols/program/go-lab/command.ts';
import { choice, list, UsageError } from './values.ts';
import { option } from './declare.ts';

export const faultOptions = {
  without: option(list(choice(usualFaults)), 'faults that a program is spared'),
  with: option(list(choice(extraFaults)), 'further faults for a program'),
  transport: option(choice(transports), 'tcp keeps each link of a program in order, and resends lost packets'),
};

/** @throws UsageError if the program or its faults do not go with the transport */
export function overTransport(target: ProgramTarget, transport: Transport | null): ProgramTarget {
  if (transport !== 'tcp') return target;
  if (goLabOf(target.command))
    throw new UsageError('--transport tcp does not go with a Go lab: the course’s network loses and reorders calls');
  if (target.faults.includes('duplication'))
    throw new UsageError('--with duplication has no effect over TCP, which discards duplicates');
  return { ...target, transport };
}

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
