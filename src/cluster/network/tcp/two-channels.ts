/** TCP with a second connection between servers for some kinds of messages. Neither connection holds up the other. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { pairKey } from '../connection.ts';
import type { Packet } from '../packet.ts';
import type { TransportTimer } from '../traffic.ts';
import type { Network, Outgoing, PacketControls, Sent, Transport, TransportState } from '../transport.ts';
import type { TcpRules } from './rules.ts';
import { CHANNELS, TcpTransport } from './tcp-transport.ts';

/** Precedes every generation of a connection, so the loss of a packet on it breaks nothing. */
const PAST_GENERATION = -1;

/** No node is told when a second connection breaks, so its messages must be ones that their sender repeats. */
export interface SecondChannel extends Pick<TcpRules, 'limits'> {
  readonly kinds: readonly number[];
}

export class TwoChannelTransport implements Transport {
  private readonly network: Network;
  private readonly channels: readonly [TcpTransport, TcpTransport];
  private readonly secondKinds: readonly number[];

  readonly controls: PacketControls = {
    beforeHolding: (now) => this.channels.forEach((channel) => channel.resendAll(now)),
    setHolding: (on, now) =>
      this.channels.flatMap(({ controls }) => controls.setHolding(on, now)).sort((a, b) => a.packet - b.packet),
    hold: (packet, now) => this.channelOf(packet).controls.hold(packet, now),
    release: (packet, now) => this.channelOf(packet).controls.release(packet, now),
    deliver: (packet, now) => this.channelOf(packet).controls.deliver(packet, now),
    delay: (packet, by, now) => this.channelOf(packet).controls.delay(packet, by, now),
    drop: (packet, now) => this.channelOf(packet).controls.drop(packet, now),
    duplicate: (packet, now) => this.channelOf(packet).controls.duplicate(packet, now),
    takeMoved: () => this.channels.flatMap(({ controls }) => controls.takeMoved!()),
  };

  constructor(network: Network, state: TransportState, rules: TcpRules, { kinds, limits }: SecondChannel) {
    this.network = network;
    this.secondKinds = kinds;
    this.channels = [
      new TcpTransport(network, state, rules),
      new TcpTransport(network, state.second ?? {}, { ...rules, limits, wantsNotice: () => false }, 1),
    ];
  }

  save(): TransportState {
    return { ...this.channels[0].save(), second: this.channels[1].save() };
  }

  send(outgoing: Outgoing): Sent {
    return this.channels[this.secondKinds.includes(outgoing.kind) ? 1 : 0].send(outgoing);
  }

  findWaiting(number: number): Packet | undefined {
    return this.channels[0].findWaiting(number) ?? this.channels[1].findWaiting(number);
  }

  onTimer(timer: TransportTimer): void {
    this.channels[timer.key % CHANNELS]!.onTimer(timer);
  }

  onBreakNotice(notice: Packet): void {
    this.channels[0].onBreakNotice(notice);
  }

  lost(packet: Packet, now: number): void {
    this.channelOf(packet).lost(packet, now);
  }

  recallCut(now: number): void {
    for (const channel of this.channels) channel.recallCut(now);
  }

  resetBusy(now: number): void {
    for (const channel of this.channels) channel.resetBusy(now);
  }

  up(node: NodeId, now: number): void {
    for (const channel of this.channels) channel.up(node, now);
  }

  down(node: NodeId, now: number): void {
    for (const channel of this.channels) channel.down(node, now);
  }

  cutPower(node: NodeId): void {
    for (const channel of this.channels) channel.cutPower(node);
  }

  /** Moves the held packets of each second connection to the first. Its other packets are about to be lost. */
  end(now: number, isOrdered: boolean): TransportState {
    this.channels[1].end(now, isOrdered);
    const state = this.channels[0].end(now, isOrdered);
    for (const packet of this.network.traffic.all()) {
      if (packet.channel === undefined) continue;
      delete packet.channel;
      const first = state.connections!.find(({ ends }) => pairKey(...ends) === pairKey(packet.from, packet.to));
      if (isOrdered) packet.connection = packet.held ? (first?.breaks ?? 0) : PAST_GENERATION;
    }
    return state;
  }

  private channelOf({ channel = 0 }: Packet): TcpTransport {
    return this.channels[channel]!;
  }
}
