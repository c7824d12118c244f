/** A program's packets arrive before any frame can show them. Copies retrace their paths afterwards, in wall time. */
import type { PacketWorld } from '#cluster/world/world.ts';
import { directionKey } from '#cluster/network/topology.ts';
import type { RecentArrival } from '../../run/feed.ts';
import type { PacketScene } from './packets.ts';

interface RetraceScene extends Pick<PacketScene, 'wall' | 'hidden' | 'brief'> {
  readonly arrivals: readonly RecentArrival[];
}

/** The duration of a retrace, and the maximum age of an arrival that starts one; wall ms. */
const RETRACE_MS = 600;
const ARRIVAL_AGE_MAX_MS = 200;
const RETRACES_MAX = 20;

export class Retraces {
  /** The latest copy on each lane. */
  private readonly latest = new Map<number, PacketWorld>();
  private readonly labelOf: (packet: PacketWorld) => string;

  constructor(labelOf: Retraces['labelOf']) {
    this.labelOf = labelOf;
  }

  /**
   * Returns the copies in flight, one per lane, with their times in wall ms. A lane prefers another message type than its
   * last, so that heartbeats do not hide other messages.
   */
  flying({ arrivals, wall, hidden, brief = 0 }: RetraceScene): Map<number, PacketWorld> {
    if (brief === 0) return new Map();
    const flying = new Map([...this.latest].filter(([, { due }]) => wall < due));
    const next = new Map<number, PacketWorld>();
    for (const { packet, at } of arrivals) {
      const { from, to, kind } = packet;
      const lane = directionKey(from, to);
      if (wall - at > ARRIVAL_AGE_MAX_MS || packet.due - packet.sentAt >= brief) continue;
      if (from === to || hidden.has(kind) || flying.has(lane)) continue;
      const last = this.latest.get(lane);
      if (!next.has(lane) || (last && this.labelOf(last) !== this.labelOf(packet))) next.set(lane, packet);
    }
    for (const [lane, { waits: _, ...packet }] of [...next].slice(0, RETRACES_MAX - flying.size)) {
      const copy = { ...packet, held: false, gone: 0, goneAt: wall, sentAt: wall, due: wall + RETRACE_MS };
      this.latest.set(lane, copy);
      flying.set(lane, copy);
    }
    return flying;
  }
}
