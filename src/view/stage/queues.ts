/** Packets that wait on TCP connections. The stage draws each queue as its first packet, with a count. */
import { packetProgress, type PacketWorld, type World } from '#cluster/world/world.ts';
import { directionKey } from '#cluster/network/topology.ts';
import { clamp } from './layout/geometry.ts';

/** Returns the end of its link at which a packet waits at `now` (µs), or `null` if it does not stand in a queue. */
export function queueEndOf({ waits, due }: PacketWorld, now: number): 'sender' | 'receiver' | null {
  if (waits === undefined) return null;
  if (waits !== 'order') return 'sender';
  return now >= due ? 'receiver' : null;
}

/** Returns the length of each queue, by the number of its first packet that is not of a `hidden` kind. */
export function queueLengths(world: World, now: number, hidden: ReadonlySet<number>): Map<number, number> {
  const queues = new Map<number, { first: number | null; length: number }>();
  for (const packet of world.transport === 'tcp' ? world.packets.values() : []) {
    const end = queueEndOf(packet, now);
    if (end === null) continue;
    const key = directionKey(packet.from, packet.to) * (end === 'sender' ? 1 : -1);
    if (!queues.has(key)) queues.set(key, { first: null, length: 0 });
    const queue = queues.get(key)!;
    queue.length++;
    if (!hidden.has(packet.kind)) queue.first ??= packet.packet;
  }
  return new Map([...queues.values()].flatMap(({ first, length }) => (first === null ? [] : [[first, length]])));
}

/** The share of a lane, at each end, in which a node would hide a packet. */
const COVERED = 0.12;

/** Returns a packet's position on its lane, moved clear of the nodes if the packet waits. */
export function visibleProgress(packet: PacketWorld, now: number): number {
  const progress = packetProgress(packet, now);
  return packet.waits === undefined ? progress : clamp(progress, COVERED, 1 - COVERED);
}
