/** Which packets can still arrive if the network and the servers stay as they are. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { MessageFilter, WaitingMessage } from '#protocols/kit/trace.ts';
import { kitNamed } from '#protocols/kits.ts';
import { freeze } from '../network/faults/freeze.ts';
import { connected } from '../network/topology.ts';
import { decoded, goesBetween, slotOfMessage } from '../by-hand/waiting.ts';
import { messagesIn } from './by-hand/world-messages.ts';
import { isLinkOpen } from './open-links.ts';
import type { PacketWorld, World } from './world-types.ts';

type RoundFilter = Pick<MessageFilter, 'round' | 'roundMin'>;

/** Whether a node is up and not frozen. */
export function isResponsive({ nodes, at }: World, node: NodeId): boolean {
  const own = nodes.get(node);
  if (!own?.up) return false;
  const from = own.faultsAt.get(freeze.name);
  return from === undefined || from < own.startedAt || from + freeze.freeze!(own.faults.get(freeze.name)!) <= at;
}

export const reaches = (world: World, from: NodeId, to: NodeId): boolean =>
  from === to || (connected(world.groups, from, to) && isLinkOpen(world, from, to));

/** By hand: the highest packet number that `settleArrivals` has seen. */
const settledUpTo = new WeakMap<World['packets'], number>();

/** Call before a link changes: a packet's fate depends on the link as it was when the packet left. */
export function settleArrivals(world: World): void {
  if (world.transport === 'tcp') return;
  for (const packet of candidates(world, null, null, { after: settledUpTo.get(world.packets) ?? 0 }))
    if (packet.isDoomed === undefined)
      world.packets.set(packet.packet, { isDoomed: !reaches(world, packet.from, packet.to), ...packet });
  if (world.byHand) settledUpTo.set(world.packets, messagesIn(world).newest);
}

/** Returns at least the matching packets. Only By hand, where they pile up, does an index leave the others out. */
function candidates(world: World, from: NodeId | null, to: NodeId | null, filter: MessageFilter): PacketWorld[] {
  if (!world.byHand) return [...world.packets.values()];
  return messagesIn(world)
    .select(from, to, filter)
    .map(({ packet }) => world.packets.get(packet)!);
}

function canArrive(world: World, { from, to, isDoomed, held, waits, due }: PacketWorld): boolean {
  // A packet that waits at a busy node is safe from cuts.
  if (!held && waits === undefined && due < world.at) return true;
  return isDoomed === undefined ? reaches(world, from, to) : !isDoomed && connected(world.groups, from, to);
}

/** Returns the undamaged messages in flight that their receivers can take. */
export function arrivalsOf(
  world: World,
  fits: (packet: PacketWorld) => boolean,
  rounds?: RoundFilter,
): WaitingMessage[] {
  return messagesInFlight(world, (one) => fits(one) && isResponsive(world, one.to) && canArrive(world, one), rounds);
}

/** Returns the messages about one slot that can arrive over a link. */
export function arrivalsAbout(world: World, from: NodeId, to: NodeId, slot: number): WaitingMessage[] {
  const { machine } = kitNamed(world.protocol);
  return (isResponsive(world, to) ? candidates(world, from, to, { slot }) : [])
    .filter((packet) => goesBetween(packet, from, to) && canArrive(world, packet))
    .map((packet) => decoded(machine, packet))
    .filter((message) => slotOfMessage(machine, message) === slot);
}

/** @param rounds lets the search leave out the messages of other rounds, which pile up in a duel By hand */
export function messagesInFlight(
  world: World,
  fits: (packet: PacketWorld) => boolean,
  rounds?: RoundFilter,
): WaitingMessage[] {
  const { machine, face } = kitNamed(world.protocol);
  const packets =
    face.phases !== undefined && rounds !== undefined
      ? candidates(world, null, null, rounds)
      : [...world.packets.values()];
  const all = packets.filter(fits).map((packet) => decoded(machine, packet));
  return all.filter(({ message }) => message !== null);
}

export function isArriving(world: World, packet: number): boolean {
  const found = world.packets.get(packet);
  return found !== undefined && canArrive(world, found);
}
