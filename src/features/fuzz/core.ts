import type { NodeId } from '#protocols/kit/protocol.ts';
import { nextInteger, shuffled, type Random } from '#util/random.ts';

export function sampleCore(
  random: Random,
  servers: readonly NodeId[],
  suffices: (core: readonly NodeId[]) => boolean,
): readonly NodeId[] {
  let core = servers;
  const most = nextInteger(random, 0, servers.length);
  for (const node of shuffled(random, servers).slice(0, most)) {
    const smaller = core.filter((one) => one !== node);
    if (suffices(smaller)) core = smaller;
  }
  return core;
}
