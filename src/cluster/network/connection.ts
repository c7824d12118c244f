/**
 * The state of a TCP-like connection between two servers, which delivers in order or breaks and notifies both ends.
 * ordered-transport.ts and tcp/ implement the behaviour.
 */
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { directionKey } from './topology.ts';
import type { Packet } from './packet.ts';

export interface Connection {
  /** The two servers, lower ID first. The other pairs in this record use the same order. */
  readonly ends: readonly [NodeId, NodeId];
  /** Number of times the connection has broken, and number of breaks that each end has been notified of. */
  breaks: number;
  readonly heard: [number, number];
  /** Whether a packet has been sent since the last break. */
  used: boolean;
  /** The latest arrival time scheduled at each end, µs. */
  readonly due: [number, number];
  /** The time of the next packet loss towards each end, µs, or `null`. All later packets are lost too. */
  readonly fails: [number | null, number | null];
}

/** The reserved message kind of a break notice, which reports that the connection to `from` has broken. */
const BREAK = 255;

export function isBreakNotice({ kind }: Pick<Packet, 'kind'>): boolean {
  return kind === BREAK;
}

export function createConnection(a: NodeId, b: NodeId): Connection {
  return {
    ends: [Math.min(a, b), Math.max(a, b)],
    breaks: 0,
    heard: [0, 0],
    used: false,
    due: [0, 0],
    fails: [null, null],
  };
}

export function pairKey(a: NodeId, b: NodeId): number {
  return directionKey(Math.min(a, b), Math.max(a, b));
}

export function endOf({ ends }: Connection, node: NodeId): 0 | 1 {
  return node === ends[0] ? 0 : 1;
}

/** Whether two actors use a connection. Only servers do; clients use datagrams. */
export function areConnected(a: NodeId, b: NodeId): boolean {
  return !isClient(a) && !isClient(b);
}

/**
 * Creates a notice of a broken connection.
 * @param sentAfter the number of the last packet that precedes the notice
 */
export function breakNotice(peer: NodeId, to: NodeId, now: number, due: number, sentAfter: number): Packet {
  return {
    packet: 0,
    sentAfter,
    from: peer,
    to,
    kind: BREAK,
    sentAt: now,
    due,
    bytes: new Uint8Array(0),
    start: 0,
    end: 0,
    checksum: 0,
    gone: 0,
    goneAt: now,
    held: false,
    sampledLoss: null,
    loss: null,
    time: due,
    place: to,
  };
}
