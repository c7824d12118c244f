/** Tracks the packets of undecided slots, for protocols whose decisions are explained by messages instead of votes. */
import type { SlotPacket } from '#kit/face/face.ts';
import { faceOf, protocols } from '#protocols/kits.ts';
import { Reader } from '#util/codec.ts';
import type { RunEvent } from '../events/events.ts';
import type { World } from './world-types.ts';

const tracked = new Map(protocols.filter((one) => faceOf(one).whyDecided !== undefined).map((one) => [one.name, one]));

export function createSlotPackets(protocol: string): World['slotPackets'] {
  return tracked.has(protocol) ? new Map() : null;
}

export function trackSlotPackets(world: World, packets: Map<number, SlotPacket>, event: RunEvent): void {
  if (event.type === 'send') {
    const protocol = tracked.get(world.protocol)!;
    const { name: kind, family } = protocol.messages[event.kind]!;
    // Polls are left out: a blocked node repeats them for ever.
    if (family === 'other') return;
    const { slot } = protocol.decode(event.kind, new Reader(event.body)) as { readonly slot: number };
    if (slot > world.forgottenUpTo && !world.chosen.has(slot))
      packets.set(event.packet, { slot, from: event.node, to: event.to, kind, fate: 'flying' });
  } else if (event.type === 'duplicate') {
    if (packets.has(event.of)) packets.set(event.packet, packets.get(event.of)!);
  } else if (event.type === 'deliver' || event.type === 'lost') {
    const packet = packets.get(event.packet);
    if (packet) packets.set(event.packet, { ...packet, fate: event.type === 'lost' ? 'lost' : 'arrived' });
  } else if (event.type === 'crash') {
    for (const [id, packet] of packets)
      if (packet.to === event.node && packet.fate === 'arrived') packets.set(id, { ...packet, fate: 'forgotten' });
  }
}

export function takeSlotPackets(packets: Map<number, SlotPacket>, slot: number): SlotPacket[] {
  const taken = [...packets].filter(([, packet]) => packet.slot === slot);
  for (const [id] of taken) packets.delete(id);
  return taken.map(([, packet]) => packet);
}
