/** What a router and its transport know of each other. Times are virtual µs. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Connection } from './connection.ts';
import type { Link } from './link.ts';
import type { Packet, PacketLoss } from './packet.ts';
import type { Reachability } from './reach.ts';
import type { Region } from './regions.ts';
import type { RouterEvent } from './tcp/events.ts';
import type { Stream } from './tcp/stream.ts';
import type { TransportTimer, Traffic } from './traffic.ts';

/** The body is `bytes[start … end)`, and the sender computes the 32-bit checksum. */
export interface Outgoing {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: number;
  readonly at: number;
  readonly bytes: Uint8Array;
  readonly start: number;
  readonly end: number;
  readonly checksum: number;
}

/** A packet and its duplicate, if any. A packet whose loss has the cause `queue` was dropped at once. */
export interface Sent {
  readonly packet: Packet;
  readonly copy: Packet | null;
}

/** The part of the router that a transport uses. */
export interface Network {
  readonly traffic: Traffic;
  readonly reach: Reachability;
  readonly regions: readonly Region[];
  readonly running: ReadonlySet<NodeId>;
  readonly holding: boolean;
  readonly latencyMin: number;
  readonly events: RouterEvent[];
  readonly isOnce: ((bytes: Uint8Array, start: number) => boolean) | undefined;
  /** The number of the latest packet. */
  packets: number;
  link(from: NodeId, to: NodeId): Link;
  packetOf(outgoing: Outgoing, due: number, sampledLoss: PacketLoss | null): Packet;
}

/** A user's actions on packets. The router's methods of the same names describe them. @throws PacketError */
export interface PacketControls {
  /** Resends at once what waits for a timer. Called before hold mode begins, and By hand. */
  beforeHolding?(now: number): void;
  setHolding(on: boolean, now: number): readonly Packet[];
  hold(packet: Packet, now: number): void;
  release(packet: Packet, now: number): void;
  deliver(packet: Packet, now: number): void;
  delay(packet: Packet, by: number, now: number): void;
  drop(packet: Packet, now: number): Packet | null;
  duplicate(packet: Packet, now: number): Packet;
  takeMoved?(): readonly Packet[];
}

export interface TransportState {
  readonly connections?: readonly Connection[];
  readonly tcp?: { readonly streams: readonly Stream[]; readonly unpowered: readonly NodeId[] };
  /** The servers' second connections, if they have any. */
  readonly second?: TransportState;
}

/** Decides what becomes of a message. Only transports with connections need the optional members. */
export interface Transport {
  readonly controls: PacketControls;
  send(outgoing: Outgoing): Sent;
  save?(): TransportState;
  /** Finds a packet that waits outside `traffic`. */
  findWaiting?(number: number): Packet | undefined;
  /** Takes back the packets on cut links, to resend them. Without this method, they are lost. */
  recallCut?(now: number): void;
  onTimer?(timer: TransportTimer): void;
  onBreakNotice?(notice: Packet): void;
  lost?(packet: Packet, now: number): void;
  up?(node: NodeId, now: number): void;
  down?(node: NodeId, now: number): void;
  cutPower?(node: NodeId): void;
  /** Resets every connection on which a packet waits, which loses those packets. Hold mode must be on. */
  resetBusy?(now: number): void;
  /** Ends TCP, and returns the state for the transport that takes over the packets. Hold mode must be on. */
  end?(now: number, isOrdered: boolean): TransportState;
}

/** @param state a checkpoint; empty for a new run */
export type TransportFactory = (network: Network, state: TransportState) => Transport;

/** Returns the packets of a checkpoint that wait on TCP connections. */
export function waitingPackets({ tcp, second }: TransportState): Packet[] {
  const own = tcp?.streams.flatMap(({ waiting }) => waiting.map(({ packet }) => packet)) ?? [];
  return second === undefined ? own : [...own, ...waitingPackets(second)];
}
