import type { World } from '#cluster/world/world.ts';
import { LATENCY_MAX_US, latencyQuantile } from '#cluster/network/faults/latency.ts';
import { regionDelay } from '#cluster/network/regions.ts';
import type { LinkOverride } from '#cluster/network/settings.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { latencyText } from '#util/format.ts';

const SLOWER = [2, 5, 20];
const LOSS_PERCENTS = [10, 30, 80];
/** The latency to start from on a network that has none. */
const LATENCY_MIN_US = 500;

/** Returns ways to make a node's links worse than the network's. A LAN's slow link is a classroom's fast one. */
export function linkOffersOf(
  { network, regions, nodes }: World,
  node: NodeId,
): { readonly label: string; readonly settings: LinkOverride }[] {
  const distance = Math.max(...[...nodes.keys()].map((other) => regionDelay(regions, node, other)));
  const median = latencyQuantile(network.latency!, 0.5);
  const usual = Math.max(LATENCY_MIN_US, median + distance);
  const latencies = new Set(SLOWER.map((factor) => Math.min(LATENCY_MAX_US, Number((usual * factor).toPrecision(1)))));
  return [
    ...[...latencies]
      .filter((us) => us > median)
      .map((us) => ({
        label: `Slow: ${latencyText(us)}`,
        settings: { latency: { distribution: 'constant', min: us } },
      })),
    ...LOSS_PERCENTS.filter((percent) => percent / 100 > (network.loss!.probability as number)).map((percent) => ({
      label: `Lossy: ${percent} % lost`,
      settings: { loss: { probability: percent / 100 } },
    })),
  ];
}
