/**
 * Independent packets, which can be lost, duplicated, corrupted and reordered. A packet is lost if its link is cut at
 * any time during its flight: half-way if it was sent across the cut, and otherwise at its current position.
 */
import type { PacketVerdict } from './link.ts';
import { earliestLoss, flipBit, type Packet, type PacketLoss } from './packet.ts';
import { SinglePacketControls } from './packet-controls.ts';
import type { Network, Outgoing, Sent, Transport } from './transport.ts';

export class DatagramTransport implements Transport {
  private readonly network: Network;
  readonly controls: SinglePacketControls;

  constructor(network: Network) {
    this.network = network;
    this.controls = new SinglePacketControls(network, { losesToOutages: true });
  }

  send(outgoing: Outgoing): Sent {
    const link = this.network.link(outgoing.from, outgoing.to);
    const bytes = outgoing.end - outgoing.start;
    const verdict = link.judge(outgoing.at, bytes, false);
    const { duplicated } = verdict;
    const packet = this.launch(outgoing, verdict);
    if (!duplicated || this.network.isOnce?.(outgoing.bytes, outgoing.start)) return { packet, copy: null };
    const second = link.judge(outgoing.at, bytes, true);
    return { packet, copy: second.overflow ? null : this.launch(outgoing, second) };
  }

  private launch(outgoing: Outgoing, verdict: PacketVerdict): Packet {
    const { from, to, at } = outgoing;
    const { latency } = verdict;
    const due = at + latency;
    let sampledLoss: PacketLoss | null = null;
    if (verdict.overflow) sampledLoss = { cause: 'queue', at };
    else if (!this.network.reach.open(from, to)) sampledLoss = { cause: 'cut', at: at + Math.floor(latency / 2) };
    else if (verdict.lost) sampledLoss = { cause: 'loss', at: at + Math.floor(latency * verdict.lostAfter) };
    const packet = this.network.packetOf(outgoing, due, sampledLoss);
    if (verdict.flip !== null) flipBit(packet, verdict.flip);
    if (verdict.overflow) return packet;
    if (this.network.holding) this.network.traffic.hold(packet, at);
    else this.network.traffic.move(packet, earliestLoss(sampledLoss, verdict.cutAt, at, due));
    return packet;
  }
}
