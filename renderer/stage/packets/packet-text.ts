import { waitText } from '../../../src/contract/index.ts';
import type { PacketWorld } from '../../../src/engine/cluster/world/world.ts';
import type { Face } from '../../../src/kit/face/face.ts';
import { nameOf, packetLabel, type AnyProtocol } from '../../../src/kit/protocol.ts';
import { Reader } from '../../../src/util/codec.ts';
import { latencyText } from '../../../src/util/format.ts';
import { shortened } from '../../../src/util/graphemes.ts';

/** For example, `prepare · n1 → n2 · duplicate`. */
export function packetTitle(protocol: AnyProtocol, packet: PacketWorld): string {
  const { from, to, duplicateOf, resends = 0 } = packet;
  const note = duplicateOf !== null ? ' · duplicate' : resends > 0 ? ` · resent ${resends}×` : '';
  return `${packetLabel(protocol, packet)} · ${nameOf(from)} → ${nameOf(to)}${note}`;
}

/** Says when a packet arrives, or what it waits for. @param left the time until it is due, µs */
export function arrivalText({ waits }: PacketWorld, left: number): string {
  return waits === undefined ? `arrives in ${latencyText(Math.round(left / 1000) * 1000)}` : waitText[waits];
}

export function packetText(protocol: AnyProtocol, { kind, body }: PacketWorld): string {
  return protocol.describe(protocol.decode(kind, new Reader(body)));
}

const TYPE_MAX = 22;

/** Returns a function that gives a packet's label, decoding each message only once. Clients show their own requests. */
export function pillLabels(protocol: AnyProtocol, face: Face): (packet: PacketWorld) => string {
  const cache = new WeakMap<Uint8Array, string>();
  const labelOf = ({ kind, body }: PacketWorld): string => {
    if (protocol.messages[kind]?.ofClients && !face.isOpaque) return '';
    return (
      face.pill?.(protocol.decode(kind, new Reader(body)) as never) ??
      shortened(packetLabel(protocol, { kind, body }), TYPE_MAX)
    );
  };
  return (packet) => {
    if (!cache.has(packet.body)) cache.set(packet.body, labelOf(packet));
    return cache.get(packet.body)!;
  };
}
