import { Copy, Hand, Play, Send, Trash2 } from '@lucide/vue';
import type { Component } from 'vue';
import type { CommandPlace } from '#session/contract/contract.ts';
import type { PacketAction } from '#cluster/commands/commands.ts';
import type { PacketWorld, World } from '#cluster/world/world.ts';
import { isClient, type AnyProtocol } from '#protocols/kit/protocol.ts';
import { capital } from '#util/format.ts';
import { isBlocked } from '#view/model/network/links.ts';
import type { RunStore } from '../stores/run.ts';
import type { Action } from './action.ts';

/** @param by the extra delay in µs, for `delay` */
export function actOnPacket(
  run: RunStore,
  packet: number,
  action: PacketAction,
  by?: number,
): Promise<CommandPlace | null> {
  const what = `${capital(action)} the packet`;
  return run.command({ type: 'packet', packet, action, ...(by !== undefined && { by }) }, what);
}

interface PacketChoice {
  readonly action: Exclude<PacketAction, 'delay'>;
  readonly title: string;
  readonly icon: Component;
  readonly danger?: boolean;
}

const deliver: PacketChoice = { action: 'deliver', title: 'Deliver', icon: Send };
const drop: PacketChoice = { action: 'drop', title: 'Drop', icon: Trash2, danger: true };
const duplicate: PacketChoice = { action: 'duplicate', title: 'Duplicate', icon: Copy };
const holdBack: PacketChoice = { action: 'hold', title: 'Hold', icon: Hand };
const release: PacketChoice = { action: 'release', title: 'Release', icon: Play };

export function choicesFor(run: RunStore, packet: PacketWorld): readonly PacketChoice[] {
  return possibleChoices(run.protocol, run.world!, packet).filter(({ action }) =>
    run.allows(action === 'release' ? 'hold' : action),
  );
}

function possibleChoices(
  { channels, isOnce }: AnyProtocol,
  world: World,
  packet: PacketWorld,
): readonly PacketChoice[] {
  if (packet.waits !== undefined) return isBlocked(world, packet) ? [] : [deliver];
  // TCP, ordered channels between servers, and a program's clients, never duplicate a packet.
  const once =
    world.transport === 'tcp' ||
    (channels === 'ordered' && !isClient(packet.from) && !isClient(packet.to)) ||
    isOnce?.(packet.body, 0);
  return [deliver, ...(world.byHand ? [] : [packet.held ? release : holdBack]), ...(once ? [] : [duplicate]), drop];
}

/** The delays that a packet's menu offers, µs. */
export const delays = [100_000, 500_000, 1_000_000, 5_000_000, 30_000_000] as const;

function nextHeld(world: World | null): PacketWorld | null {
  let next: PacketWorld | null = null;
  for (const packet of world?.packets.values() ?? []) {
    if (packet.held && (next === null || packet.packet < next.packet)) next = packet;
  }
  return next;
}

export function heldCount(world: World | null): number {
  let count = 0;
  for (const packet of world?.packets.values() ?? []) if (packet.held) count++;
  return count;
}

export const packetActions: readonly Action[] = [
  {
    id: 'deliver-next',
    group: 'Network',
    title: 'Deliver next in line',
    meaning: 'Delivers the message that has waited longest, by hand or since it was held.',
    icon: Send,
    moves: ['deliver'],
    chords: ['D'],
    repeats: true,
    blocked: ({ run, byHand }) => {
      if (byHand.active) return byHand.oldest === null ? 'No message can be delivered.' : null;
      return nextHeld(run.world) === null ? 'No packet is held.' : null;
    },
    perform: ({ run, byHand }) =>
      byHand.active ? byHand.deliver(byHand.oldest!.packet) : actOnPacket(run, nextHeld(run.world)!.packet, 'deliver'),
  },
];
