/** The colours of a run's votes and packets, as design tokens. The window and every export take them from here. */
import type { PacketWorld, World } from '#cluster/world/world.ts';
import { isAborted, type Face } from '#protocols/kit/face/face.ts';
import { carriedBy, type SlotValue } from '#protocols/kit/face/phases.ts';
import { isOfPhase, type AnyProtocol } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { isRank, type Rank } from '#protocols/kit/votes/rank.ts';
import { Reader } from '#util/codec.ts';
import { faceIn } from '../model/cluster.ts';
import { NO_OWNER, ownersOf } from './owners.ts';
import { termHues } from './term-palette.ts';
import { namesColour, rivalInks } from './value-palette.ts';

type Packet = Pick<PacketWorld, 'kind' | 'body' | 'from' | 'to'>;
/** The part of a world that knows each slot's rival values. */
export type Rivals = Pick<World, 'attempts'> | null | undefined;
export type PacketInks = (packet: Packet) => string;

export const GOSSIP_INK = '--family-other';
/** For what has no value and no term. */
export const NEUTRAL_INK = '--text-3';

const inksOfSlots = new WeakMap<readonly string[], ReadonlyMap<string, string>>();

/** Returns a value's colour, which differs from those of its rivals in the slot. */
export function valueInk(world: Rivals, { slot, value }: SlotValue): string {
  const values = world?.attempts?.slots.get(slot)?.values ?? [];
  if (!values.includes(value)) return rivalInks([...values, value]).get(value)!;
  if (!inksOfSlots.has(values)) inksOfSlots.set(values, rivalInks(values));
  return inksOfSlots.get(values)!.get(value)!;
}

/** Returns the colour of a term, ballot or epoch of a log, which differs from those of the terms around it. */
export function termInk(world: World, rank: Rank | null): string {
  return rank === null || !isRank(rank) ? NEUTRAL_INK : termHues(world)(rank);
}

/** Returns the colour of a yes or a commit, or else that of a no or an abort. */
export const outcomeInk = (isYes: boolean): string => (isYes ? '--value-blue' : '--value-orange');

/**
 * Returns the colour of a vote, an entry or a decision. In a log, that is its term's, unless the value names a colour
 * or has a rival. Of a transaction, `value` is either the outcome, or the subject of a yes.
 */
export function entryInk(world: World, { slot, value, rank }: SlotValue & { readonly rank: Rank | null }): string {
  const face = faceIn(world);
  if (face.outcome !== undefined) {
    const chosen = world.chosen.get(slot);
    const isOutcome = slot <= world.forgottenUpTo || value === chosen?.value || value === chosen?.conflict?.value;
    return outcomeInk(!isOutcome || !isAborted(face, value));
  }
  const hasRival = value !== '' && (world.attempts?.slots.get(slot)?.values.length ?? 0) > 1;
  const isOfTerm = protocolNamed(world.protocol).leaders && !hasRival && !namesColour(value);
  return isOfTerm ? termInk(world, rank) : valueInk(world, { slot, value });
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
