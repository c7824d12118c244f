/** Builds run headers of an older engine, without the settings and faults that came later. */
import { createHeader, type RunHeader } from '#cluster/setup/run.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import type { DeclaredValues, SettingTable } from '#protocols/kit/config/declaration.ts';
import { isKnownTo } from '#protocols/kit/engine.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';

export function headerOfEngine(
  engine: number,
  protocol: AnyProtocol,
  choices: Parameters<typeof createHeader>[1],
): RunHeader {
  const header = createHeader(protocol, choices);
  const config: unknown = protocol.config(choices.config ?? {}, header.nodes);
  return { ...header, engine, config, network: completeNetwork(choices.network ?? {}) };
}

/** Turns the header of a new run into one of `engine`. */
export function backdated(header: RunHeader, engine: number): RunHeader {
  const known = ({ declarations }: SettingTable, config: DeclaredValues): DeclaredValues =>
    Object.fromEntries(
      Object.entries(config)
        .filter(([name]) => isKnownTo(engine, declarations[name]))
        .map(([name, value]) => [name, declarations[name].table ? known(declarations[name].table, value) : value]),
    );
  return { ...header, engine, config: known(protocolNamed(header.protocol).settingTable, header.config) };
}
