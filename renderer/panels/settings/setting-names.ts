/** The settings that the column has for a run, by the names that they bear there. */
import { hasQuorums, linkFaults, type AnyProtocol, type Field, type LinkFault, type LoadConfig, type Setting } from '../../../src/contract/index.ts';
import { CLIENT_SWITCH, hotField, intervalField, keysField, LOAD_SWITCH, pauseField, sessionsField } from './client-fields.ts';
import { applies } from './fault-fields.ts';
import type { Config } from './protocol-settings.ts';

/** Only a protocol with connections has their faults. */
export function isFaultOf({ channels }: AnyProtocol, { connections }: LinkFault): boolean {
  return connections !== true || channels === 'ordered';
}

interface SettingName {
  readonly name: string;
  /** The fault of which it is a field. */
  readonly within?: string;
  /** The words that can be chosen for it. */
  readonly about: string;
}

export function settingNames(protocol: AnyProtocol, config: Config): SettingName[] {
  const load = (config.load as LoadConfig | undefined)?.sessions === 0 ? [] : [sessionsField, pauseField, keysField, hotField];
  const own = (protocol.settings ?? []).flatMap(({ fields }) => Object.values(fields).filter((field) => applies(field, config)));
  const plain = (name: string): SettingName => ({ name, about: '' });
  return [
    ...linkFaults.filter((fault) => isFaultOf(protocol, fault)).flatMap(namesOfFault),
    ...(protocol.propose === null ? [LOAD_SWITCH, ...load.map(({ label }) => label)] : [CLIENT_SWITCH, intervalField.label]).map(plain),
    ...own.map((field) => ({ name: field.label, about: choicesOf(field) })),
    ...(hasQuorums(config) ? [{ name: 'Quorums', about: 'majority counted grid weighted sets' }] : []),
  ];
}

function namesOfFault({ label, fields }: LinkFault): SettingName[] {
  const all = Object.values(fields);
  const others = all.length === 1 ? [] : all.filter((field) => field.label !== label);
  return [{ name: label, about: all.map(choicesOf).join(' ') }, ...others.map((field) => ({ name: field.label, within: label, about: '' }))];
}

function choicesOf(field: Field | Setting): string {
  return field.type === 'choice' ? field.choices.map(({ label }) => label).join(' ') : '';
}
