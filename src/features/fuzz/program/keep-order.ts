/** Keeps the links between servers in order. Unlike TCP, this leaves the run's losses and cuts as they are. */
import type { Packet } from '#cluster/network/packet.ts';
import { directionKey } from '#cluster/network/topology.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import type { InlineCluster } from '#cluster/inline/inline.ts';

/**
 * Delivers the packets that are about to be overtaken. Call it before each step.
 * @returns the time by which it must be called again, µs
 */
export function keepOrder(cluster: InlineCluster): number {
  const { router, header, now } = cluster.scheduler;
  const scripted = new Map<number, number>();
  for (const one of header.script ?? [])
    if ('at' in one && one.at >= now && one.command.type === 'packet' && one.command.action === 'deliver')
      scripted.set(one.command.packet, one.at);
  const arrivalOf = ({ packet, held, due }: Packet) =>
    Math.min(held ? Infinity : due, scripted.get(packet) ?? Infinity);
  const newestFirst = router.traffic
    .all()
    .filter(({ from, to, sampledLoss }) => !isClient(from) && !isClient(to) && !sampledLoss && router.isOpen(from, to))
    .sort((a, b) => b.packet - a.packet);
  const firstArrivals = new Map<number, number>();
  let next = Infinity;
  for (const one of newestFirst) {
    const link = directionKey(one.from, one.to);
    const overtakenAt = firstArrivals.get(link) ?? Infinity;
    if (arrivalOf(one) <= overtakenAt) firstArrivals.set(link, arrivalOf(one));
    else if (overtakenAt > now + 1) next = Math.min(next, overtakenAt - 1);
    else cluster.command({ type: 'packet', packet: one.packet, action: 'deliver', by: 1 });
  }
  return next;
}
