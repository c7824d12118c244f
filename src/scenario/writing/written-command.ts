/** Writes a command as a scenario has it: with the names of nodes, with units, and without defaults. */
import type { ClientSettings } from '#cluster/client/client-settings.ts';
import type { Command } from '#cluster/commands/commands.ts';
import { idOf, type NodeId } from '#protocols/kit/protocol.ts';
import { nodeFaultNamed } from '#cluster/network/faults/conditions.ts';
import { linkFaults } from '#cluster/network/faults/registry.ts';
import { isOneNode, type LinkEnd, type LinkEnds } from '#cluster/network/link-ends.ts';
import { isRole } from '#cluster/commands/leader.ts';
import { timeText } from '#util/format.ts';
import { inUnits } from '../units.ts';

export type ScenarioFields = { readonly [key: string]: unknown };

export function written(command: Command): ScenarioFields {
  switch (command.type) {
    case 'propose':
      return withoutUndefined({ ...command, node: named(command.node) });
    case 'crash':
      return withoutUndefined({ ...command, node: named(command.node), point: unless(command.point, 'now') });
    case 'died':
      return { type: 'crash', node: named(command.node) };
    case 'restart':
      return withoutUndefined({ ...command, node: named(command.node), disk: unless(command.disk, 'kept') });
    case 'partition':
      return { ...command, groups: command.groups.map((group) => group.map(named)) };
    case 'network':
      return { ...command, settings: networkInUnits(command.settings) };
    case 'link': {
      const settings = command.settings === null ? null : networkInUnits(command.settings);
      return { ...command, ...directionOf(command), settings };
    }
    case 'cut':
      return { ...command, links: command.links.map(directionOf) };
    case 'cut-pattern':
      return withoutUndefined({ ...command, nodes: command.nodes.length === 0 ? undefined : command.nodes.map(named) });
    case 'mend':
      return withoutUndefined({ ...command, links: command.links?.map(directionOf) });
    case 'fault': {
      const settings = inUnits(nodeFaultNamed(command.fault)?.fields ?? {}, command.settings);
      return withoutUndefined({ ...command, node: named(command.node), settings: orNothing(settings) });
    }
    case 'packet':
      return withoutUndefined({ ...command, by: command.by === 1_000_000 ? undefined : timeText(command.by) });
    case 'fire':
      return { ...command, node: named(command.node) };
    case 'client':
      return { ...command, settings: clientInUnits(command.settings) };
    case 'request':
    case 'remove':
      return { ...command, node: named(command.node) };
    case 'retire': {
      const [replace, cancel] = [unless(command.replace, false), unless(command.cancel, false)];
      return withoutUndefined({ ...command, node: named(command.node), replace, cancel });
    }
    case 'add': {
      const { node, beside } = command;
      const [number, host] = [node, beside].map((one) => (one === undefined ? undefined : named(one)));
      return withoutUndefined({ ...command, node: number, beside: host });
    }
    case 'fail-region':
    case 'cut-off-region':
    case 'restore-region':
    case 'output':
    case 'hold':
    case 'by-hand':
    case 'step':
    case 'configure':
      return { ...command };
  }
}

export function clientInUnits({ interval, proposers, ...settings }: Partial<ClientSettings>): ScenarioFields {
  return withoutUndefined({
    ...settings,
    interval: interval === undefined ? undefined : timeText(interval),
    proposers: proposers?.map(named),
  });
}

export function networkInUnits(settings: { readonly [fault: string]: ScenarioFields }): ScenarioFields {
  const changed = Object.entries(settings).map(([fault, fields]) => {
    return [fault, inUnits(linkFaults.find(({ name }) => name === fault)?.fields ?? {}, fields)];
  });
  return Object.fromEntries(changed);
}

function named(node: NodeId): string {
  return isRole(node) ? String(node) : idOf(node);
}

function directionOf({ from, to }: LinkEnds): ScenarioFields {
  const endOf = (end: LinkEnd) => (isOneNode(end) ? named(end) : end === 'all' ? end : end.map(named));
  return { from: endOf(from), to: endOf(to) };
}

export function unless<T>(value: T, usual: T): T | undefined {
  return value === usual ? undefined : value;
}

export function orNothing(fields: ScenarioFields): ScenarioFields | undefined {
  return Object.keys(fields).length === 0 ? undefined : fields;
}

export function withoutUndefined(fields: ScenarioFields): Record<string, unknown> {
  return Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));
}
