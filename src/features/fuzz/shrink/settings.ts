import { ProtocolError, type AnyProtocol } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { defaultsOf, type FaultSettings } from '#cluster/network/faults/fault.ts';
import { linkFaults } from '#cluster/network/faults/registry.ts';
import type { Command } from '#cluster/commands/commands.ts';
import { foundersOf } from '#cluster/setup/deployment.ts';
import { checkGiven } from '#cluster/setup/given.ts';
import type { ScriptedCommand } from '#cluster/script/scripted.ts';
import type { FailingRun } from '../finding.ts';
import type { FuzzRun } from '../fuzz-run.ts';
import { withScript } from './commands.ts';

const CONSTANTS_US = [100_000, 20_000];

export function* simplerSettings(given: FailingRun): Generator<FuzzRun, void, FailingRun | null> {
  let { fuzzed } = given;
  const take = function* (candidate: FuzzRun): Generator<FuzzRun, void, FailingRun | null> {
    fuzzed = (yield candidate)?.fuzzed ?? fuzzed;
  };
  for (const fault of linkFaults) {
    for (const settings of simplerFault(fault.name, fuzzed.header.network[fault.name]!)) {
      const before = fuzzed;
      yield* take({
        ...fuzzed,
        header: { ...fuzzed.header, network: { ...fuzzed.header.network, [fault.name]: settings } },
      });
      if (fuzzed !== before) break;
    }
  }
  const protocol = protocolNamed(fuzzed.header.protocol);
  for (const [field, value] of Object.entries(plainConfig(protocol, fuzzed))) {
    const simpler = withConfig(fuzzed, { [field]: value });
    if (simpler !== null) yield* take(simpler);
  }
  yield* simplerScript({ fuzzed });
}

export function* simplerScript({ fuzzed }: Pick<FailingRun, 'fuzzed'>): Generator<FuzzRun, void, FailingRun | null> {
  for (let i = 0; i < (fuzzed.header.script ?? []).length; i++) {
    for (const command of simplerCommands(fuzzed.header.script![i]!.command)) {
      const changed: ScriptedCommand = { ...fuzzed.header.script![i]!, command };
      const before = fuzzed;
      fuzzed = (yield withScript(fuzzed, fuzzed.header.script!.with(i, changed)))?.fuzzed ?? fuzzed;
      if (fuzzed !== before) break;
    }
  }
}

function simplerFault(name: string, settings: FaultSettings): FaultSettings[] {
  const usual = defaultsOf(linkFaults.find((fault) => fault.name === name)!);
  if (name !== 'latency') return same(settings, usual) ? [] : [usual];
  if (settings.distribution === 'constant' && CONSTANTS_US.includes(settings.min as number)) return [];
  return [
    ...CONSTANTS_US.map((min) => ({ ...usual, distribution: 'constant', min })),
    { ...usual, ...settings, distribution: 'constant' },
  ];
}

/** The default values of the fields that differ from their defaults. */
function plainConfig(protocol: AnyProtocol, { header }: FuzzRun): { readonly [field: string]: unknown } {
  const usual = protocol.config({}, foundersOf(header)) as { readonly [field: string]: unknown };
  const config = header.config as { readonly [field: string]: unknown };
  return Object.fromEntries(Object.entries(usual).filter(([field, value]) => !same(value, config[field])));
}

/** Applies a configuration change. Returns null if the protocol or the given state rejects it. */
export function withConfig(fuzzed: FuzzRun, change: object): FuzzRun | null {
  const { header } = fuzzed;
  try {
    const config: unknown = protocolNamed(header.protocol).config(
      { ...(header.config as object), ...change },
      foundersOf(header),
    );
    return { ...fuzzed, header: { ...header, config, ...checkGiven({ ...header, config }) } };
  } catch (error) {
    if (error instanceof ProtocolError) return null;
    throw error;
  }
}

function simplerCommands(command: Command): Command[] {
  switch (command.type) {
    case 'crash':
      if (command.power || command.orderly) return [{ type: 'crash', node: command.node, point: 'now' }];
      return command.point === 'now' ? [] : [{ ...command, point: 'now' }];
    case 'restart':
      return command.disk === 'kept' ? [] : [{ ...command, disk: 'kept' }];
    case 'link':
      return command.settings === null
        ? []
        : Object.keys(command.settings).map((name) => ({ ...command, settings: omit(command.settings!, name) }));
    case 'cut':
      return command.links.length === 1 ? [] : command.links.map((link) => ({ ...command, links: [link] }));
    default:
      return [];
  }
}

function omit<T>(fields: { readonly [name: string]: T }, name: string): Record<string, T> {
  return Object.fromEntries(Object.entries(fields).filter(([field]) => field !== name));
}

function same(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
