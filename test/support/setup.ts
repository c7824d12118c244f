import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import type { NodeId, NodeSetup } from '#protocols/kit/protocol.ts';

export function setupOf<Config>(
  node: NodeId,
  nodes: readonly NodeId[],
  config: Config,
  seed: number,
): NodeSetup<Config> {
  return { engine: ENGINE_VERSION, node, nodes, peers: nodes, clients: [], incarnation: 1, config, seed };
}
