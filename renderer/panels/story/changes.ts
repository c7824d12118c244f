/** Which settings a change was about: its event has all of them. */
import { describeQuorums, directionKey, linkFaults, quorumsIn, type AnyProtocol, type Field, type NetworkSettings, type NodeId, type RunEvent, type RunHeader, type Setting } from '../../../src/contract/index.ts';
import { listText, withUnit } from '../settings/fault-fields.ts';

type Values = { readonly [field: string]: unknown };

export class Changes {
  private readonly protocol: Pick<AnyProtocol, 'settings'>;
  private config: Values;
  private network: NetworkSettings;
  private readonly links = new Map<number, NetworkSettings | null>();

  constructor(protocol: Pick<AnyProtocol, 'settings'>, { config, network }: Pick<RunHeader, 'config' | 'network'>) {
    this.protocol = protocol;
    this.config = config as Values;
    this.network = network;
  }

  /** @returns what is different now, `Loss: 20 %` */
  take(event: Extract<RunEvent, { type: 'configure' | 'network' | 'link' }>, voters: readonly NodeId[]): string[] {
    if (event.type === 'configure') {
      const before = this.config;
      this.config = event.config as Values;
      const [old, now] = [before, this.config].map((config) => describeQuorums(quorumsIn(config), voters));
      return [...(old === now ? [] : [`Quorums: ${now}`]), ...(this.protocol.settings ?? []).flatMap(({ fields }) => differences(fields, before, this.config))];
    }
    const before = (event.type === 'link' ? this.links.get(directionKey(event.from, event.to)) : null) ?? this.network;
    if (event.type === 'link') this.links.set(directionKey(event.from, event.to), event.settings);
    else this.network = event.settings;
    const now = event.settings;
    return now === null ? [] : linkFaults.flatMap(({ name, fields }) => differences(fields, before[name] ?? {}, now[name] ?? {}));
  }
}

function differences(fields: { readonly [name: string]: Setting | Field }, before: Values, now: Values): string[] {
  const changed = Object.entries(fields).filter(([name]) => name in now && String(before[name]) !== String(now[name]));
  return changed.map(([name, field]) => `${field.label}: ${valueText(field, now[name])}`);
}

function valueText(field: Setting | Field, value: unknown): string {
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
