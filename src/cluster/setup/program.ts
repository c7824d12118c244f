import { CLIENTS_MAX, type NodeId } from '#protocols/kit/protocol.ts';
import { completeNetwork, type NetworkSettings } from '../network/settings.ts';
import { programOf, type ProgramConfig } from '#protocols/program/config.ts';
import { isObject, parsed } from '#protocols/program/json-text.ts';
import { program } from '#protocols/program/machine.ts';
import type { Command } from '../commands/commands.ts';
import { createHeader, type Run, type RunHeader } from './run.ts';
import { decidingProgram } from '#protocols/program/labels/machine.ts';

/**
 * The default network for programs. Their timeouts assume real networks, so at the usual 500 ms latency many would
 * never elect a leader.
 */
export const programNetwork: NetworkSettings = completeNetwork({
  latency: { distribution: 'uniform', min: 1000, max: 5000 },
});

export function programClients(nodes: number): number {
  return Math.min(nodes, CLIENTS_MAX);
}

type ProgramHeaderOptions = Parameters<typeof createHeader>[1] &
  Pick<ProgramConfig, 'command' | 'mode' | 'instances'> &
  Partial<Pick<ProgramConfig, 'firstName'>>;

/** Creates a header with defaults that suit programs. @throws ProtocolError naming the field that is wrong */
export function programHeader({ command, mode, firstName, instances, ...choices }: ProgramHeaderOptions): RunHeader {
  if (instances !== undefined)
    return createHeader(decidingProgram, {
      ...choices,
      clients: 0,
      network: choices.network ?? programNetwork,
      ...(instances === 0 && { client: { enabled: false } }),
      config: { command, mode, firstName, instances },
    });
  return createHeader(program, {
    ...choices,
    clients: choices.clients ?? programClients(choices.nodes),
    network: choices.network ?? programNetwork,
    config: { ...(choices.config as object | undefined), command, mode, ...(firstName !== undefined && { firstName }) },
  });
}

export interface ProgramDifference {
  readonly node: NodeId;
  /** The number of the input line since the process started; `init` is 1. */
  readonly line: number;
  readonly input: string;
  readonly first: string;
  readonly second: string;
}

export type ProgramExactness =
  | { readonly state: 'recorded' }
  | { readonly state: 'exact' }
  | ({ readonly state: 'differs' } & ProgramDifference);

export function differenceOf(command: Command): ProgramDifference | null {
  if (command.type !== 'output' || command.differs === undefined) return null;
  // Validate each field, because the text can come from a file.
  const found = parsed(command.differs);
  const { line, input, first, second } = isObject(found) ? found : ({} as Record<string, unknown>);
  const text = (value: unknown): string => (typeof value === 'string' ? value : '');
  const number = typeof line === 'number' ? line : 0;
  return { node: command.node, line: number, input: text(input), first: text(first), second: text(second) };
}

/** Returns whether a program's run is deterministic. A lock-step run must have been made with the `twice` option. */
export function programExactness({ header, journal }: Run): ProgramExactness {
  if (programOf(header)?.mode === 'wall-clock') return { state: 'recorded' };
  for (const { command } of journal) {
    const difference = differenceOf(command);
    if (difference !== null) return { state: 'differs', ...difference };
  }
  return { state: 'exact' };
}
