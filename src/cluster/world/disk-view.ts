import { isClient, type NodeId, type Saved, type NodeView } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { withoutNames } from '#util/names.ts';
import type { World } from './world-types.ts';

/** Returns the view that a node would have right after starting from these records; `null` if they are unreadable. */
export function viewOfDisk(world: World, node: NodeId, stored: readonly Saved[]): NodeView | null {
  const actors = [...world.nodes.keys()];
  try {
    const protocol = protocolNamed(world.protocol);
    if (protocol.votes?.labels !== undefined)
      return { ...protocol.votes.labels.viewOf(stored), checked: world.nodes.get(node)!.view?.checked ?? [] };
    const state = protocol.init({
      engine: world.engine,
      node,
      nodes: world.founders,
      nonVoting: world.nonVoting,
      peers: actors.filter((one) => !isClient(one)),
      clients: actors.filter(isClient),
      incarnation: world.nodes.get(node)!.incarnation,
      config: world.config,
      seed: 0,
    });
    protocol.step(state, { type: 'start', stored });
    return withoutNames(() => protocol.view(state));
  } catch {
    return null;
  }
}
