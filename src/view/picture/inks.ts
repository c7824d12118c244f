/** The colours of a run's votes and packets, as design tokens. The window and every export take them from here. */
import type { PacketWorld, World } from '#cluster/world/world.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import { carriedBy, type SlotValue } from '#protocols/kit/face/phases.ts';
import { isOfPhase, type AnyProtocol } from '#protocols/kit/protocol.ts';
import { Reader } from '#util/codec.ts';
import { NO_OWNER, ownersOf } from './owners.ts';
import { namesColour, rivalInks } from './value-palette.ts';

type Packet = Pick<PacketWorld, 'kind' | 'body' | 'from' | 'to'>;
/** The part of a world that knows each slot's rival values. */
export type Rivals = Pick<World, 'attempts'> | null | undefined;
export type PacketInks = (packet: Packet) => string;

export const GOSSIP_INK = '--family-other';

const inksOfSlots = new WeakMap<readonly string[], ReadonlyMap<string, string>>();

/** Returns a value's colour, which differs from those of its rivals in the slot. */
export function valueInk(world: Rivals, { slot, value }: SlotValue): string {
  const values = world?.attempts?.slots.get(slot)?.values ?? [];
  if (!values.includes(value)) return rivalInks([...values, value]).get(value)!;
  if (!inksOfSlots.has(values)) inksOfSlots.set(values, rivalInks(values));
  return inksOfSlots.get(values)!.get(value)!;
}

/** A log's messages keep their leader's colour, which tells rival leaders apart, unless their value names another. */
export function colouringValue(phases: Face['phases'], carried: SlotValue | null): SlotValue | null {
  return carried !== null && (!phases?.isShared || namesColour(carried.value)) ? carried : null;
}

/** Returns a function that finds the value whose colour a packet wears, decoding each message only once. */
export function carriedValues(protocol: AnyProtocol, { phases }: Face): (packet: Packet) => SlotValue | null {
  const cache = new WeakMap<Uint8Array, SlotValue | null>();
  return ({ kind, body }) => {
    if (phases === undefined || !isOfPhase(protocol.messages[kind])) return null;
    if (!cache.has(body))
      cache.set(body, colouringValue(phases, carriedBy(phases, protocol.decode(kind, new Reader(body)))));
    return cache.get(body) ?? null;
  };
}

/** A packet wears the colour of the value that it carries, or else that of its owner (owners.ts). */
export function packetInks(protocol: AnyProtocol, face: Face, world: () => Rivals): PacketInks {
  const [carriedIn, ownerOf] = [carriedValues(protocol, face), ownersOf(protocol, face)];
  return (packet) => {
    const carried = carriedIn(packet);
    if (carried !== null) return valueInk(world(), carried);
    const owner = ownerOf(packet);
    return owner > 0 ? `--node-${owner}` : owner === NO_OWNER ? '--text' : GOSSIP_INK;
  };
}
