/** Finds the settings that have no effect without another setting, which nothing in the scenario gives. */
import type { Command } from '#cluster/commands/commands.ts';
import type { FaultSettings, LinkFault } from '#cluster/network/faults/fault.ts';
import { linkFaults } from '#cluster/network/faults/registry.ts';
import type { NetworkSettings } from '#cluster/network/settings.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { timeText } from '#util/format.ts';
import type { Scenario } from '../schema.ts';
import type { IdleFault, PlacedCommand } from './idle-commands.ts';

/** Stand for the automatic client and for connections among the names of faults. */
export const [CLIENT, CONNECTIONS] = ['client', 'connections'];

export type SetUp = Pick<Scenario, 'protocol' | 'transport' | 'network' | 'client'>;

export function hasConnections({ protocol, transport }: Pick<SetUp, 'protocol' | 'transport'>): boolean {
  return transport === 'tcp' || protocolNamed(protocol).channels === 'ordered';
}

const choiceName = (fault: string, field: string, value: unknown): string => `${fault}.${field}=${String(value)}`;

/** Returns the choices that a command makes, such as `latency.distribution=trace`, and whether it starts the client. */
export function choicesOf(command: Command): string[] {
  if (command.type === 'client') return command.settings.enabled === true ? [CLIENT] : [];
  return Object.entries(linkSettingsOf(command)).flatMap(([fault, settings]) =>
    Object.entries(settings).flatMap(([field, value]) =>
      typeof value === 'string' ? choiceName(fault, field, value) : [],
    ),
  );
}

/** Returns the choices of which a field needs one; none if it always applies. */
export function choicesFor({ name, fields }: LinkFault, field: string): string[] {
  const { when } = fields[field]!;
  return when?.is.map((value) => choiceName(name, when.field, value)) ?? [];
}

function linkSettingsOf(command: Command): NetworkSettings {
  return ((command.type === 'network' || command.type === 'link' ? command.settings : null) ?? {}) as NetworkSettings;
}

export function idleFields(start: SetUp, commands: readonly PlacedCommand[]): IdleFault[] {
  const all = [{ type: 'network', settings: start.network } as const, ...commands.map(({ command }) => command)];
  const chosen = new Set([...all.flatMap(choicesOf), ...(start.client.enabled ? [CLIENT] : [])]);
  return [
    ...commands.flatMap((placed) => idleClient(placed, chosen)),
    ...linkFaults.flatMap((fault) => {
      const { range } = fault;
      const lows = all.map((command) => range && linkSettingsOf(command)[fault.name]?.[range.low]);
      const lowest = Math.min(...lows.filter((low) => typeof low === 'number'));
      return commands.flatMap(({ command, path, index, isSetUp }) => {
        const settings = linkSettingsOf(command)[fault.name];
        if (settings === undefined) return [];
        const found = [
          ...(hasConnections(start) ? [] : withoutConnections(fault, settings)),
          // Like a preset, a complete list of settings describes the fault for every choice.
          ...(Object.keys(fault.fields).every((field) => field in settings)
            ? []
            : [...withoutChoice(fault, settings, chosen), ...belowRange(fault, settings, lowest)]),
        ];
        return found.map(({ field, ...rest }) => ({
          ...rest,
          path: [...path, ...(isSetUp ? [] : ['settings']), fault.name, field],
          refused: { index, fault: fault.name, fields: [field] },
        }));
      });
    }),
  ];
}

type IdleField = Pick<IdleFault, 'message' | 'unlessOn'> & { readonly field: string };

function withoutConnections(fault: LinkFault, settings: FaultSettings): IdleField[] {
  if (fault.connections !== true || !fault.active(settings)) return [];
  const message = 'does nothing, because these servers have no connections. Add "transport: tcp", or remove it';
  return Object.keys(settings).map((field) => ({ field, message, unlessOn: [CONNECTIONS] }));
}

function withoutChoice(fault: LinkFault, settings: FaultSettings, chosen: ReadonlySet<string>): IdleField[] {
  return Object.keys(settings).flatMap((field) => {
    const [{ when }, needed] = [fault.fields[field]!, choicesFor(fault, field)];
    if (when === undefined || needed.some((choice) => chosen.has(choice))) return [];
    const message = `does nothing without "${when.field}: ${when.is[0]}". Write that beside it, or remove it`;
    return { field, message, unlessOn: needed };
  });
}

/** @param lowest the least lower bound that the scenario gives anywhere, µs */
function belowRange({ name, range }: LinkFault, settings: FaultSettings, lowest: number): IdleField[] {
  if (range === undefined) return [];
  const low = Number(settings[range.low] ?? lowest);
  if (!(Number(settings[range.high]) < low)) return [];
  const message = `does nothing, because it is below the ${range.low} of ${timeText(low)}. Write a lower "${range.low}" beside it`;
  return [{ field: range.high, message, unlessOn: range.low in settings ? [] : [name] }];
}

function idleClient({ command, path, index }: PlacedCommand, chosen: ReadonlySet<string>): IdleFault[] {
  if (command.type !== 'client' || chosen.has(CLIENT)) return [];
  if (command.settings.enabled !== undefined || Object.keys(command.settings).length === 0) return [];
  const message = 'do nothing, because the automatic client is off. To start it, add "enabled: true"';
  return [{ path: [...path, 'settings'], message, unlessOn: [CLIENT], refused: { index } }];
}
