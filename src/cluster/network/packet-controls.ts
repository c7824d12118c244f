/** A user's actions on a packet, without regard to other packets. */
import { nameOf } from '#protocols/kit/protocol.ts';
import { earliestLoss, PacketError, type Packet } from './packet.ts';
import { retime, timeLeft } from './traffic.ts';
import type { Network, PacketControls } from './transport.ts';

export class SinglePacketControls implements PacketControls {
  private readonly network: Network;
  /** Whether a flapping link can lose a packet that was moved by hand. */
  private readonly losesToOutages: boolean;

  constructor(network: Network, { losesToOutages }: { readonly losesToOutages: boolean }) {
    this.network = network;
    this.losesToOutages = losesToOutages;
  }

  setHolding(on: boolean, now: number, canHold: (packet: Packet) => boolean = () => true): readonly Packet[] {
    const packets = this.network.traffic.takeAll({ moving: on, held: !on }, canHold);
    for (const packet of packets) {
      if (on) this.network.traffic.hold(packet, now);
      else this.resume(packet, now, timeLeft(packet, now));
    }
    return packets;
  }

  hold(packet: Packet, now: number): void {
    if (packet.held) throw new PacketError(`packet ${packet.packet} is held already`);
    this.network.traffic.take(packet);
    this.network.traffic.hold(packet, now);
  }

  release(packet: Packet, now: number): void {
    if (!packet.held) throw new PacketError(`packet ${packet.packet} is not held`);
    this.network.traffic.take(packet);
    this.resume(packet, now, timeLeft(packet, now));
  }

  deliver(packet: Packet, now: number): void {
    const { from, to } = packet;
    if (from !== to && (!this.network.reach.open(from, to) || this.network.link(from, to).cutIn(now, now) !== null)) {
      throw new PacketError(`packet ${packet.packet} cannot arrive: the link ${nameOf(from)} → ${nameOf(to)} is cut`);
    }
    if (packet.sampledLoss?.cause === 'cut')
      throw new PacketError(`packet ${packet.packet} was sent across a cut and ends there`);
    this.network.traffic.take(packet);
    packet.sampledLoss = null;
    this.resume(packet, now, 0);
  }

  drop(packet: Packet): Packet {
    this.network.traffic.take(packet);
    return packet;
  }

  duplicate(first: Packet, now: number): Packet {
    if (this.network.isOnce?.(first.bytes, first.start))
      throw new PacketError(`packet ${first.packet} may carry a client’s request, which a program expects only once`);
    const copy: Packet = {
      ...first,
      packet: ++this.network.packets,
      sampledLoss: first.sampledLoss?.cause === 'cut' ? first.sampledLoss : null,
    };
    this.resume(copy, now, timeLeft(first, now) + Math.ceil((first.due - first.sentAt) / 8));
    if (this.network.holding) this.hold(copy, now);
    return copy;
  }

  delay(packet: Packet, by: number, now: number): void {
    const left = timeLeft(packet, now) + by;
    if (packet.held) this.network.traffic.retimeHeld(packet, now, left);
    else {
      this.network.traffic.take(packet);
      this.resume(packet, now, left);
    }
  }

  /** Puts a packet back in motion, to arrive in `left` µs. The caller must have removed it from `traffic`. */
  resume(packet: Packet, now: number, left: number): void {
    retime(packet, now, left);
    packet.held = false;
    const cutAt = this.losesToOutages ? this.network.link(packet.from, packet.to).cutIn(now, packet.due) : null;
    this.network.traffic.move(packet, earliestLoss(packet.sampledLoss, cutAt, now, packet.due));
  }
}
