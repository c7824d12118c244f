import { partitionPoint } from '#util/bisect.ts';
import { bySending, type Packet } from './packet.ts';

/** The packets that are held in one direction, in sending order. By hand there can be thousands. */
export class HeldQueue {
  readonly packets: Packet[] = [];
  /** No packet here is due later, µs. */
  dueMax = 0;

  add(packet: Packet): void {
    this.packets.splice(this.countUpTo(packet), 0, packet);
    this.noteDue(packet);
  }

  delete(packet: Packet): void {
    this.packets.splice(this.countUpTo(packet) - 1, 1);
    if (this.packets.length === 0) this.dueMax = 0;
  }

  noteDue({ due }: Packet): void {
    this.dueMax = Math.max(this.dueMax, due);
  }

  /** Counts the packets that were sent no later than this one. */
  countUpTo(packet: Packet): number {
    return partitionPoint(0, this.packets.length, (at) => bySending(this.packets[at]!, packet) <= 0);
  }
}
