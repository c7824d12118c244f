/** Lists a run's settings by their visible labels, for the command palette. */
import type { World } from '#cluster/world/world.ts';
import type { FaultSettings, FaultField, LinkFault } from '#cluster/network/faults/fault.ts';
import { linkFaults } from '#cluster/network/faults/registry.ts';
import { everyFault } from '#cluster/network/settings.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import type { Setting } from '#protocols/kit/settings.ts';
import { hasQuorums } from '#protocols/kit/votes/quorum.ts';
import type { LoadConfig } from '#protocols/log-service/client/config.ts';
import {
  CLIENT_SWITCH,
  hotField,
  intervalField,
  keysField,
  LOAD_SWITCH,
  pauseField,
  sessionsField,
} from './client-fields.ts';
import { fieldApplies, shownFields } from './fault-fields.ts';
import type { ProtocolConfigValues } from './protocol-settings.ts';

/** Connection faults apply only to TCP, and to protocols with ordered channels. */
export function faultAppliesTo(
  { channels }: AnyProtocol,
  { transport }: Partial<Pick<World, 'transport'>>,
  { connections }: LinkFault,
): boolean {
  return connections !== true || channels === 'ordered' || transport === 'tcp';
}

interface SettingName {
  readonly name: string;
  /** The label of the fault that the field belongs to. */
  readonly within?: string;
  readonly about: string;
}

export function settingNames(protocol: AnyProtocol, world: World): SettingName[] {
  const config = world.config as ProtocolConfigValues;
  const load =
    (config.load as LoadConfig | undefined)?.sessions === 0 ? [] : [sessionsField, pauseField, keysField, hotField];
  const own = (protocol.settings ?? []).flatMap(({ fields }) =>
    Object.values(fields).filter((field) => fieldApplies(field, config)),
  );
  const plain = (name: string): SettingName => ({ name, about: '' });
  return [
    ...linkFaults
      .filter((fault) => faultAppliesTo(protocol, world, fault))
      .flatMap((fault) => namesOfFault(fault, everyFault(world.network)[fault.name]!)),
    ...(protocol.propose === null
      ? [LOAD_SWITCH, ...load.map(({ label }) => label)]
      : [CLIENT_SWITCH, intervalField.label]
    ).map(plain),
    ...own.map((field) => ({ name: field.label, about: choicesOf(field) })),
    ...(hasQuorums(config) ? [{ name: 'Quorums', about: 'majority counted grid weighted sets' }] : []),
  ];
}

function namesOfFault(fault: LinkFault, settings: FaultSettings): SettingName[] {
  const others = shownFields(fault, settings)
    .slice(1)
    .map(([, field]) => field);
  const about = Object.values(fault.fields)
    .filter((field) => !others.includes(field))
    .map((field) => `${field.label} ${choicesOf(field)}`)
    .join(' ');
  return [
    { name: fault.label, about },
    ...others.map((field) => ({ name: field.label, within: fault.label, about: choicesOf(field) })),
  ];
}

function choicesOf(field: FaultField | Setting): string {
  return field.type === 'choice' ? field.choices.map(({ label }) => label).join(' ') : '';
}
