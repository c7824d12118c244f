/** Finds the commands that name no fault and change nothing: empty settings, and the end of a partition that never began. */
import type { Command } from '#cluster/commands/commands.ts';
import { isRole } from '#cluster/commands/leader.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import type { TraceStep } from '#protocols/kit/trace.ts';
import { nodesOf, type Scenario } from '../schema.ts';
import { isPlain } from '../units.ts';

export type Path = readonly PropertyKey[];

export interface IdleFault {
  readonly path: Path;
  readonly message: string;
  /** The finding is void if something outside the scenario, such as an option, turns on one of these faults. */
  readonly unlessOn: readonly string[];
  /** Set if it is an error, not a warning: the index of the command, and the fields of a link fault that are idle. */
  readonly refused?: { readonly index: number; readonly fault?: string; readonly fields?: readonly string[] };
}

export interface PlacedCommand {
  readonly command: Command;
  readonly path: Path;
  /** Its place among the commands of its cluster. */
  readonly index: number;
  /** When it runs, µs; absent if a condition decides that. */
  readonly at?: number;
  /** It is the field `network`, where `loss: 0` describes the network and is not meant to end anything. */
  readonly isSetUp?: boolean;
}

/** Stands for partitions and cut links among the names of faults. */
export const CUT = 'cut';

export function mayPrecede(a: PlacedCommand, b: PlacedCommand): boolean {
  if (a.at === undefined || b.at === undefined) return a.at !== b.at || a.index < b.index;
  return a.at < b.at || (a.at === b.at && a.index < b.index);
}

export function emptyCommands(commands: readonly PlacedCommand[]): IdleFault[] {
  return commands.flatMap(({ command, path, index, isSetUp }) => {
    const advice = isSetUp ? null : adviceIfEmpty(command);
    if (advice === null) return [];
    const field = command.type === 'configure' ? 'config' : 'settings';
    const message = `is empty, so it changes nothing. ${advice}`;
    return { path: [...path, field], message, unlessOn: [], refused: { index } };
  });
}

const isEmpty = (value: unknown): boolean => isPlain(value) && Object.values(value).every(isEmpty);

function adviceIfEmpty(command: Command): string | null {
  switch (command.type) {
    case 'configure':
      return isEmpty(command.config) ? 'Name a setting of the protocol, or remove the command' : null;
    case 'client':
      return isEmpty(command.settings) ? 'To start the automatic client, write "settings: { enabled: true }"' : null;
    case 'network':
    case 'link': {
      if (command.settings === null || Object.keys(command.settings).length > 0) return null;
      const reset =
        command.type === 'link' ? `. To give these links the network's settings, write "settings: null"` : '';
      return `To cause a fault, write for example "settings: { loss: 10 % }"${reset}`;
    }
    default:
      return null;
  }
}

export function idleHeals({ nodes, trace }: Scenario, commands: readonly PlacedCommand[]): IdleFault[] {
  const servers = nodesOf(nodes);
  const heals = commands.filter(({ command, path }) => {
    // In a lesson, the learner may have split the network at any time.
    if (command.type !== 'partition' || splits(command) || path.includes('steps')) return false;
    return servers.every((server) => command.groups.flat().includes(server));
  });
  const inTrace = (trace?.steps ?? []).map((step): PlacedCommand => {
    return { command: { type: 'step', step }, path: [], index: -1, at: 0 };
  });
  const causes = [...inTrace, ...commands].filter(({ command }) => mayCut(command));
  // A heal is refused if a role has no server, or if the servers are not those that it lists.
  const hasOtherServers = commands.some(({ command }) => ['add', 'remove', 'retire'].includes(command.type));
  const isSure = ({ command, at }: PlacedCommand): boolean =>
    at !== undefined &&
    command.type === 'partition' &&
    command.groups.flat().length === servers.length &&
    !command.groups.flat().some(isRole);
  const sure = hasOtherServers ? [] : heals.filter(isSure).sort((a, b) => a.at! - b.at!);
  const example = `groups: [[${nameOf(1)}], [${servers.slice(1).map(nameOf).join(', ')}]]`;
  const advice = servers.length > 1 ? `. To split the network, write two groups, such as "${example}"` : '';
  const message = `has only one group, which ends a partition. There is no partition then, so it does nothing${advice}`;
  return heals
    .filter((heal) => {
      const last = heal.at === undefined ? undefined : sure.findLast((one) => mayPrecede(one, heal));
      const isOver = (cause: PlacedCommand) => last !== undefined && splits(cause.command) && !mayPrecede(last, cause);
      return !causes.some((cause) => mayPrecede(cause, heal) && !isOver(cause));
    })
    .map(({ path }) => ({ path: [...path, 'groups'], message, unlessOn: [CUT] }));
}

export function mayCut(command: Command): boolean {
  const { type } = actionOf(command);
  return splits(command) || type === 'cut' || type === 'cut-pattern';
}

function splits(command: Command): boolean {
  if (command.type === 'partition') return command.groups.filter((group) => group.length > 0).length > 1;
  return ['partition', 'cut-off', 'cut-off-region'].includes(actionOf(command).type);
}

const actionOf = (command: Command): Command | TraceStep => (command.type === 'step' ? command.step : command);
