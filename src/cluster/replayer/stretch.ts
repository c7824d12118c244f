import { readEvents, splitEvents, type PackedEvents } from '../events/event-log.ts';
import type { RunEvent } from '../events/events.ts';
import type { World } from '../world/world.ts';
import type { EventWithPacket } from './messages.ts';

export function splitPackedEvents(packed: PackedEvents, count: number): readonly [PackedEvents, PackedEvents] {
  const rest = splitEvents(packed, Math.min(count, packed.count), () => {});
  const bytes = packed.bytes.slice(0, packed.bytes.length - rest.bytes.length);
  return [{ ...packed, count: packed.count - rest.count, bytes }, rest];
}

/** Whether `seq` falls between a packet's delivery and the save or decision that it causes in this step. */
export function isOutcomeAhead(step: PackedEvents, seq: number): boolean {
  const [first, ...effects] = readEvents(step);
  const outcome = effects.find(
    ({ type }) => type === 'save' || type === 'chosen' || type === 'decided' || type === 'lead',
  );
  return first?.type === 'deliver' && outcome !== undefined && outcome.seq >= seq;
}

/** Pairs an event with its packet. `world` is the world before the event. */
function eventWithPacket(world: World, event: RunEvent): EventWithPacket {
  return { event, packet: world.packets.get(packetOf(event)) ?? null };
}

/** Finds event `seq` and pairs it with its packet. `world` is the world before the event. */
export function eventWithPacketAt(packed: PackedEvents, seq: number, world: World): EventWithPacket | null {
  for (const event of readEvents(packed)) if (event.seq === seq) return eventWithPacket(world, event);
  return null;
}

function packetOf(event: RunEvent): number {
  switch (event.type) {
    case 'deliver':
    case 'lost':
    case 'held':
    case 'retimed':
    case 'waiting':
    case 'resent':
      return event.packet;
    case 'duplicate':
      return event.of;
    default:
      return 0;
  }
}
