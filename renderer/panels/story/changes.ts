/** Works out what a settings or partition event changed, since the event holds only the complete new state. */
import type { RunEvent } from '#engine/cluster/events/events.ts';
import type { RunHeader } from '#engine/cluster/run.ts';
import type { FaultField } from '#engine/network/faults/fault.ts';
import { linkFaults } from '#engine/network/faults/registry.ts';
import type { NetworkSettings } from '#engine/network/settings.ts';
import { directionKey, type Groups } from '#engine/network/topology.ts';
import type { AnyProtocol, NodeId } from '#kit/protocol.ts';
import type { Setting } from '#kit/settings.ts';
import { describeQuorums, quorumsIn } from '#kit/votes/quorum.ts';
import { listText, withUnit } from '../settings/fault-fields.ts';
import { partitionTitle } from './partitions.ts';

type SettingValues = { readonly [field: string]: unknown };

export class ChangeDescriber {
  private readonly protocol: Pick<AnyProtocol, 'settings'>;
  /** The previous values; `null` if unknown. */
  private config: SettingValues | null;
  private network: NetworkSettings | null;
  private groups: Groups | null = null;
  /** Whether no event was missed, so that a link absent from `links` has the network's settings. */
  private hasAllEvents = true;
  private readonly links = new Map<number, NetworkSettings | null>();

  constructor(protocol: Pick<AnyProtocol, 'settings'>, { config, network }: Pick<RunHeader, 'config' | 'network'>) {
    this.protocol = protocol;
    this.config = config as SettingValues;
    this.network = network;
  }

  forget(): void {
    this.config = this.network = this.groups = null;
    this.links.clear();
    this.hasAllEvents = false;
  }

  partition(groups: Groups, isUsers = false): string {
    const title = partitionTitle(this.groups, groups, isUsers);
    this.groups = groups;
    return title;
  }

  describeSettings(
    event: Extract<RunEvent, { type: 'configure' | 'network' | 'link' }>,
    voters: readonly NodeId[],
  ): string[] {
    if (event.type === 'configure') {
      const before = this.config;
      const after = (this.config = event.config as SettingValues);
      if (before === null) return [];
      const [old, now] = [before, after].map((config) => describeQuorums(quorumsIn(config), voters));
      return [
        ...(old === now ? [] : [`Quorums: ${now}`]),
        ...(this.protocol.settings ?? []).flatMap(({ fields }) => differences(fields, before, after)),
      ];
    }
    const own = event.type === 'link' ? this.links.get(directionKey(event.from, event.to)) : null;
    const before = own === undefined && !this.hasAllEvents ? null : (own ?? this.network);
    if (event.type === 'link') this.links.set(directionKey(event.from, event.to), event.settings);
    else this.network = event.settings;
    const now = event.settings;
    return now === null || before === null
      ? []
      : linkFaults.flatMap(({ name, fields }) => differences(fields, before[name] ?? {}, now[name] ?? {}));
  }
}

function differences(
  fields: { readonly [name: string]: Setting | FaultField },
  before: SettingValues,
  now: SettingValues,
): string[] {
  const changed = Object.entries(fields).filter(([name]) => name in now && String(before[name]) !== String(now[name]));
  return changed.map(([name, field]) => `${field.label}: ${valueText(field, now[name])}`);
}

function valueText(field: Setting | FaultField, value: unknown): string {
  switch (field.type) {
    case 'flag':
      return value === true ? 'on' : 'off';
    case 'choice':
      return field.choices.find((choice) => choice.value === value)?.label ?? String(value);
    case 'number':
      return withUnit(field, Number(value));
    case 'numbers':
      return listText(field, value as readonly number[]);
  }
}
