/** The settings that the column has for a run, by the names that they bear there. */
import { hasQuorums, linkFaults, type AnyProtocol, type LinkFault, type LoadConfig } from '../../../src/contract/index.ts';
import { CLIENT_SWITCH, hotField, intervalField, keysField, LOAD_SWITCH, pauseField, sessionsField } from './client-fields.ts';
import { applies } from './fault-fields.ts';
import type { Config } from './protocol-settings.ts';

/** Only a protocol with connections has their faults. */
export function isFaultOf({ channels }: AnyProtocol, { connections }: LinkFault): boolean {
  return connections !== true || channels === 'ordered';
}

export function settingNames(protocol: AnyProtocol, config: Config): string[] {
  const load = (config.load as LoadConfig | undefined)?.sessions === 0 ? [] : [sessionsField, pauseField, keysField, hotField];
  const own = (protocol.settings ?? []).flatMap(({ fields }) => Object.values(fields).filter((field) => applies(field, config)));
  return [
    ...linkFaults.filter((fault) => isFaultOf(protocol, fault)).map(({ label }) => label),
    ...(protocol.propose === null ? [LOAD_SWITCH, ...load.map(({ label }) => label)] : [CLIENT_SWITCH, intervalField.label]),
    ...own.map(({ label }) => label),
    ...(hasQuorums(config) ? ['Quorums'] : []),
  ];
}
