import type { NodeId } from '#protocols/kit/protocol.ts';
import { Refusal } from '#util/refusal.ts';

/**
 * Causes of packet loss: random loss, a cut link, a receiver that is down, a bad checksum, a full queue, a drop by the
 * user, a broken connection. Files store the index, so only append to this list.
 */
export const lossCauses = ['loss', 'cut', 'dead', 'corrupt', 'queue', 'dropped', 'broken'] as const;
export type LossCause = (typeof lossCauses)[number];

/** The cause and time (µs) of a packet's loss in transit. */
export interface PacketLoss {
  readonly cause: LossCause;
  readonly at: number;
}

/** A packet's position. Unless held, it moves at constant speed from fraction `gone` at `goneAt` to arrive at `due`. */
export interface PacketMotion {
  /** The fraction of the route, 0 to 1, that the packet had covered at virtual time `goneAt` (µs). */
  gone: number;
  goneAt: number;
  /** The packet's arrival time, virtual µs. */
  due: number;
  held: boolean;
}

/** A packet in flight. Only the router may modify it. */
export interface Packet extends PacketMotion {
  /** The packet's number in the run, from 1 in sending order; 0 for a break notice, which no event names. */
  readonly packet: number;
  /** Only for a break notice: the number of the packet after which it counts as sent. */
  readonly sentAfter?: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: number;
  /** Virtual time, µs. */
  readonly sentAt: number;
  /** The body is `bytes[start … end)`: at first where the sender wrote it, then where the event log keeps it. */
  bytes: Uint8Array;
  start: number;
  end: number;
  checksum: number;
  /** The loss determined when the packet was sent, ignoring scheduled link outages; `null` for none. */
  sampledLoss: PacketLoss | null;
  /** The earlier of `sampledLoss` and any scheduled link outage; `null` if the packet will arrive. */
  loss: PacketLoss | null;
  /** The time of the packet's arrival or loss, µs. */
  time: number;
  /** Orders simultaneous events: the receiver's ID for an arrival, or 0 for a loss, which therefore comes first. */
  place: NodeId;
  /** The generation of the packet's connection: its number of breaks at the time of sending. Absent for datagrams. */
  connection?: number;
  /** Which of two nodes' connections carries the packet, if they have two. @default 0 */
  channel?: number;
}

/** Orders packets by time of arrival or loss, then by `place`, then in sending order. */
export function earlier(a: Packet, b: Packet): boolean {
  if (a.time !== b.time) return a.time < b.time;
  if (a.place !== b.place) return a.place < b.place;
  return bySending(a, b) < 0;
}

/** Compares by sending order. Break notices that follow the same packet are ordered by sender. */
export function bySending(a: Packet, b: Packet): number {
  if (a.sentAfter === undefined && b.sentAfter === undefined) return a.packet - b.packet;
  const placeAfterPacket = ({ sentAfter, from }: Packet): number => (sentAfter === undefined ? 0 : from);
  return (a.sentAfter ?? a.packet) - (b.sentAfter ?? b.packet) || placeAfterPacket(a) - placeAfterPacket(b);
}

/** Returns the fraction of its route, 0 to 1, that a packet has covered at time `at` (µs). */
export function progressAt({ gone, goneAt, due, held }: Readonly<PacketMotion>, at: number): number {
  if (held || at <= goneAt) return gone;
  return at >= due ? 1 : gone + ((1 - gone) * (at - goneAt)) / (due - goneAt);
}

export function copyPacket(packet: Packet): Packet {
  const bytes = packet.bytes.slice(packet.start, packet.end);
  return { ...packet, bytes, start: 0, end: bytes.length };
}

/** Flips one bit, indexed over the body and then the checksum. Copies the body first, since its buffer is shared. */
export function flipBit(packet: Packet, bit: number): void {
  const length = packet.end - packet.start;
  if (bit >= length * 8) {
    packet.checksum = (packet.checksum ^ (1 << (bit - length * 8))) >>> 0;
    return;
  }
  packet.bytes = packet.bytes.slice(packet.start, packet.end);
  packet.start = 0;
  packet.end = length;
  packet.bytes[bit >> 3]! ^= 1 << (bit & 7);
}

/**
 * Returns the earlier of a drawn loss and a link outage at `cutAt`. If the link is already down, the loss is half-way.
 */
export function earliestLoss(
  sampledLoss: PacketLoss | null,
  cutAt: number | null,
  now: number,
  due: number,
): PacketLoss | null {
  if (cutAt === null) return sampledLoss;
  const at = cutAt > now ? cutAt : now + Math.floor((due - now) / 2);
  return sampledLoss !== null && sampledLoss.at <= at ? sampledLoss : { cause: 'cut', at };
}

export class PacketError extends Refusal {
  constructor(message: string) {
    super(message);
    this.name = 'PacketError';
  }
}
