/** The scheduler's view of a cluster between two moves. world-view.ts gives the same answers from events. */
import { ENGINE_LINK_STEPS } from '#protocols/kit/engine.ts';
import { namer, type HandView } from '#protocols/kit/trace.ts';
import type { Packet } from '../network/packet.ts';
import type { Cluster } from '../state/cluster.ts';
import { MessageIndex } from './message-index.ts';
import { standingOf } from './standings.ts';

export function heldPackets({ router }: Cluster): Packet[] {
  return router.traffic.all().filter(({ held }) => held);
}

export function heldMessages(cluster: Cluster): MessageIndex {
  const { traffic } = cluster.router;
  if (traffic.heldWatcher instanceof MessageIndex) return traffic.heldWatcher;
  return (traffic.heldWatcher = new MessageIndex(cluster.protocol, heldPackets(cluster)));
}

/** Call only By hand. */
export function handViewIn(cluster: Cluster): HandView {
  const { standings, answers, previous } = cluster.hand!;
  const { nodes, now } = cluster;
  const isTcp = cluster.router.transport.end !== undefined;
  const needsBoth = isTcp && cluster.header.engine >= ENGINE_LINK_STEPS;
  return {
    engine: cluster.header.engine,
    isTcp,
    groups: cluster.router.groups,
    answers,
    config: cluster.config,
    actors: cluster.actors,
    name: namer(cluster.header.names),
    isUp: (node) => nodes.get(node)!.up,
    isFrozen: (node) => nodes.get(node)!.frozenUntil > now,
    previous,
    isOpen: (from, to) => cluster.router.isOpen(from, to) && (!needsBoth || cluster.router.isOpen(to, from)),
    isCut: (from, to) => cluster.router.reach.isCut(from, to),
    timers: (node) => nodes.get(node)!.timers,
    standing: (node) => standingOf(standings, node).held,
    forgotten: (node) => standingOf(standings, node).forgotten,
    isStranded(packet) {
      const { from, to, sampledLoss } = cluster.router.traffic.find(packet)!;
      return sampledLoss?.cause === 'cut' && cluster.router.reach.open(from, to);
    },
    waiting: (from, to, filter) => heldMessages(cluster).select(from, to, filter),
  };
}
