import { transports, type Transport } from '#cluster/setup/deployment.ts';
import {
  defaultFaults,
  extraFaults,
  programFaults,
  usualFaults,
  type ProgramFault,
  type ProgramTarget,
} from '../program/target.ts';
import { CLIENTS_MAX } from '#protocols/kit/protocol.ts';
import type { ProgramTraits } from '#protocols/program/config.ts';
import { goLabOf } from '#protocols/program/go-lab/command.ts';
import { choice, count, list, UsageError } from '#session/terminal/options/values.ts';
import { option } from '#session/terminal/options/declare.ts';

export const faultOptions = {
  clients: option(
    count(0, CLIENTS_MAX),
    '0 for a program that proposes by itself: committing a value then counts as serving',
  ),
  without: option(list(choice([...usualFaults, 'duplication'] as const)), 'faults that a program is spared'),
  with: option(list(choice(extraFaults)), 'further faults for a program'),
  transport: option(choice(transports), 'tcp keeps each link of a program in order, and resends lost packets'),
};

/** @throws UsageError if the program or its faults do not go with the transport */
export function overTransport(target: ProgramTarget, transport: Transport | null): ProgramTarget {
  if (transport !== 'tcp') return target;
  if (goLabOf(target.command))
    throw new UsageError(
      (flag) => `${flag('transport')} tcp does not go with a Go lab: the course’s network loses and reorders calls`,
    );
  if (target.faults.includes('duplication'))
    throw new UsageError((flag) => `${flag('with')} duplication has no effect over TCP, which discards duplicates`);
  return { ...target, transport };
}

/** @throws UsageError unless the option is absent or 0 */
export function clientsOption(command: string, clients: number | null): Pick<ProgramTarget, 'clients'> {
  if (clients === null) return {};
  if (clients !== 0)
    throw new UsageError(
      (flag) => `${flag('clients')} must be 0, not ${clients}. Leave it out to give each server of a store one client`,
    );
  if (goLabOf(command))
    throw new UsageError(
      (flag) => `${flag('clients')} 0 does not go with a Go lab, which commits only what it is sent`,
    );
  return { clients };
}

/** Adds what the program has said of itself. @throws UsageError if the options do not go with it */
export function withTraits(
  target: ProgramTarget,
  { mode, instances }: ProgramTraits,
  spared: readonly ProgramFault[] = [],
): ProgramTarget {
  if (target.clients === 0 && mode === 'wall-clock')
    throw new UsageError(
      (flag) => `${flag('clients')} 0 needs a lock-step program; this one uses its own clock and files`,
    );
  if (instances === undefined) return target;
  const deciding = { ...target, instances };
  return { ...deciding, faults: faultsOf([...target.faults, ...defaultFaults(deciding)], spared) };
}

export function faultsOf(
  added: readonly ProgramFault[] | null,
  spared: readonly ProgramFault[] | null,
): ProgramFault[] {
  const wanted = [...usualFaults, ...(added ?? [])];
  const faults = programFaults.filter((fault) => wanted.includes(fault) && !spared?.includes(fault));
  if (faults.includes('lying-disk') && !faults.includes('crash'))
    throw new UsageError((flag) => `${flag('with')} lying-disk has no effect without crashes`);
  return faults;
}
