/**
 * TCP-like connections between servers (`channels: 'ordered'`): packets arrive in order, or the
 * connection breaks and both ends are notified. Clients still use datagrams.
 *
 * A packet's fate is drawn when it is sent. A loss breaks the connection, and each end gets a break notice at least one
 * minimum latency later, after all earlier packets to that end. Packets that an end sends before its notice are lost;
 * later ones arrive after the peer's notice. None of this depends on the length of the scheduler's time slices.
 */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { areConnected, breakNotice, endOf, type Connection } from './connection.ts';
import { Connections } from './connections.ts';
import { DatagramTransport } from './datagram-transport.ts';
import { earliestLoss, type Packet, type PacketLoss } from './packet.ts';
import { regionDelay } from './regions.ts';
import type { Network, Outgoing, PacketControls, Sent, Transport, TransportState } from './transport.ts';

/** Maximum number of transmissions of a randomly lost packet before the connection breaks. */
const TRANSMISSIONS_MAX = 5;
/** Maximum time for the ends of a connection to detect a lost packet, µs. */
const WAIT_MAX_US = 10_000_000;

export class OrderedTransport implements Transport {
  private readonly network: Network;
  private readonly datagrams: DatagramTransport;
  private readonly connections: Connections;
  readonly controls: PacketControls;

  constructor(network: Network, state: TransportState) {
    this.network = network;
    this.datagrams = new DatagramTransport(network);
    this.controls = this.connections = new Connections(network, this.datagrams.controls, state.connections);
  }

  save(): TransportState {
    return { connections: this.connections.save() };
  }

  send(outgoing: Outgoing): Sent {
    const { from, to, at } = outgoing;
    if (!areConnected(from, to)) return this.datagrams.send(outgoing);
    const connection = this.connections.between(from, to);
    const end = endOf(connection, to);
    const heard = connection.heard[endOf(connection, from)];
    if (heard < connection.breaks) {
      const packet = this.network.packetOf(outgoing, at + this.network.latencyMin, { cause: 'broken', at });
      packet.connection = heard;
      this.network.traffic.move(packet, packet.sampledLoss);
      return { packet, copy: null };
    }
    connection.used = true;
    const { latency, sampledLoss: linkLoss } = this.transmit(outgoing);
    const due = Math.max(at + latency, connection.due[end]);
    connection.due[end] = due;
    const packet = this.network.packetOf(
      outgoing,
      due,
      linkLoss?.cause === 'queue' ? linkLoss : this.sampledLossOf(connection, outgoing, due, linkLoss),
    );
    packet.connection = heard;
    if (linkLoss?.cause === 'queue') {
      this.lost(packet, at);
      return { packet, copy: null };
    }
    if (this.network.holding || this.connections.holds(from, to)) this.network.traffic.hold(packet, at);
    else
      this.network.traffic.move(
        packet,
        earliestLoss(packet.sampledLoss, this.network.link(from, to).cutIn(at, due), at, due),
      );
    const loss = packet.loss ?? packet.sampledLoss;
    if (loss !== null) connection.fails[end] ??= loss.at;
    return { packet, copy: null };
  }

  /** Simulates retransmission: each lost attempt adds a round trip to the packet's latency. */
  private transmit({ from, to, at, start, end }: Outgoing): {
    readonly latency: number;
    readonly sampledLoss: PacketLoss | null;
  } {
    let latency = 0;
    for (let tries = 1; ; tries++) {
      const verdict = this.network.link(from, to).judge(at, end - start, false);
      latency += verdict.latency;
      if (verdict.overflow) return { latency, sampledLoss: { cause: 'queue', at } };
      const isLost = verdict.lost || verdict.corrupted;
      if (verdict.broken || (isLost && tries === TRANSMISSIONS_MAX)) {
        return {
          latency,
          sampledLoss: { cause: verdict.broken ? 'broken' : 'loss', at: at + Math.floor(latency * verdict.lostAfter) },
        };
      }
      if (!isLost) return { latency, sampledLoss: null };
      latency += verdict.latency;
    }
  }

  /** Returns when and why a new packet will be lost, or `null`. Ignores scheduled link outages. */
  private sampledLossOf(
    connection: Connection,
    { from, to, at }: Outgoing,
    due: number,
    linkLoss: PacketLoss | null,
  ): PacketLoss | null {
    const ahead = connection.fails[endOf(connection, to)];
    if (ahead !== null) return { cause: 'broken', at: Math.max(at, ahead) };
    return this.network.reach.open(from, to) ? linkLoss : { cause: 'cut', at: at + Math.floor((due - at) / 2) };
  }

  lost(packet: Packet, now: number): void {
    const { from, to, connection: own } = packet;
    if (own === undefined) return;
    const connection = this.connections.between(from, to);
    // Later packets on the connection are lost too. If the receiver is down, `up` drops them when it restarts.
    const behind = this.network.running.has(to) ? this.connections.inFlight(from, to) : [];
    for (const one of behind)
      if (one.packet > packet.packet && one.connection === own && one.sampledLoss === null)
        this.connections.lose(one, now);
    if (own !== connection.breaks) return;
    // A loss is detected only when the acknowledgement is overdue; across a cut, only after all retransmissions.
    const isCut = packet.loss?.cause === 'cut' || !this.network.reach.open(from, to);
    const wasDropped = !isCut && packet.loss === null && this.network.running.has(to);
    const wait = 2 * (packet.due - packet.sentAt) * (isCut ? TRANSMISSIONS_MAX : 1);
    this.break(connection, now, wasDropped ? now : now + Math.min(wait, WAIT_MAX_US));
  }

  /** Breaks a connection and notifies its running ends. @param soonest the earliest time for the notices, µs */
  private break(connection: Connection, now: number, soonest: number): void {
    const [a, b] = connection.ends;
    this.connections.endGeneration(a, b, now);
    for (const [to, peer] of [
      [a, b],
      [b, a],
    ] as const) {
      if (!this.network.running.has(to)) continue;
      const end = endOf(connection, to);
      const arrival = now + this.network.latencyMin + regionDelay(this.network.regions, peer, to);
      // In hold mode no packet is moving, so the notice need not wait for earlier packets.
      const due = this.network.holding
        ? now + this.network.latencyMin
        : Math.max(arrival, soonest, connection.due[end]);
      connection.due[end] = due;
      this.network.traffic.move(breakNotice(peer, to, now, due, this.network.packets), null);
    }
  }

  onBreakNotice({ from, to }: Packet): void {
    const connection = this.connections.between(from, to);
    connection.heard[endOf(connection, to)]++;
  }

  up(node: NodeId, now: number): void {
    this.connections.restart(node, now);
  }

  down(node: NodeId, now: number): void {
    this.connections.cancelNoticesTo(node);
    for (const connection of this.connections.of(node)) if (connection.used) this.break(connection, now, now);
  }
}
