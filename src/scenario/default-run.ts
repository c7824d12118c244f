import type { Transport } from '#engine/cluster/deployment.ts';
import { applyPresets, timingFor } from '#engine/cluster/presets.ts';
import { createHeader, type RunHeader } from '#engine/cluster/run.ts';
import { longestRoundTrip, speedFor } from '#engine/cluster/timer-presets.ts';
import { REGION_NETWORK } from '#engine/network/region-presets.ts';
import { defaultNetwork } from '#engine/network/settings.ts';
import { PROTOCOL_DEFAULT } from '#protocols/default.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { systemNamed } from '#protocols/systems.ts';
import { SCENARIO_NODES_DEFAULT } from './schema.ts';
import type { Plain } from './units.ts';

/** The options of a start without a file. Null or absent means the default. */
export interface LaunchChoices {
  readonly protocol?: string | null;
  readonly like?: string | null;
  readonly transport?: Transport | null;
  readonly mutant?: string | null;
  readonly nodes?: number | null;
  readonly clients?: number | null;
}

export function launchedProtocol({ like, protocol }: LaunchChoices): string {
  return systemNamed(like)?.protocol ?? protocol ?? PROTOCOL_DEFAULT;
}

/** Returns the run, and the playback speed that suits it. @param load of the clients, if the protocol has any */
export function defaultRun(
  choices: LaunchChoices,
  seed: number,
  load: Plain = {},
): { header: RunHeader; speed: number } {
  const { like, transport, mutant, nodes, clients } = choices;
  const protocol = protocolNamed(launchedProtocol(choices));
  const network = like == null ? defaultNetwork() : REGION_NETWORK;
  const roundTrip = longestRoundTrip(network);
  const presets = { protocol: protocol.name, like: like ?? undefined, transport: transport ?? undefined };
  const header = createHeader(protocol, {
    nodes: nodes ?? SCENARIO_NODES_DEFAULT,
    seed,
    network,
    ...(protocol.propose !== null && { client: { demo: true } }),
    ...applyPresets({ ...presets, config: protocol.clients > 0 ? { load } : {} }, roundTrip),
    ...(mutant != null && { mutant }),
    ...(clients != null && protocol.clients > 0 && { clients }),
  });
  return { header, speed: speedFor(timingFor(presets, roundTrip)) };
}
