/** Builds run headers of an older engine, without the settings and faults that came later. */
import { createHeader, type RunHeader } from '#engine/cluster/run.ts';
import { completeNetwork, defaultNetwork } from '#engine/network/settings.ts';
import type { AnyProtocol } from '#kit/protocol.ts';

export function headerOfEngine(
  engine: number,
  protocol: AnyProtocol,
  choices: Parameters<typeof createHeader>[1],
): RunHeader {
  const header = createHeader(protocol, choices);
  const config: unknown = protocol.config(choices.config ?? {}, header.nodes);
  return { ...header, engine, config, network: completeNetwork(choices.network ?? {}, defaultNetwork(engine)) };
}
