import { packetLabel, type AnyProtocol, type NodeId } from '#kit/protocol.ts';
import type { MessageStep, WaitingMessage } from '#kit/trace.ts';
import { kitNamed } from '#protocols/kits.ts';
import { Reader } from '#util/codec.ts';

interface EncodedMessage {
  readonly packet: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly kind: number;
  readonly body: Uint8Array;
}

export function decoded(protocol: AnyProtocol, { packet, from, to, kind, body }: EncodedMessage): WaitingMessage {
  try {
    const message: unknown = protocol.decode(kind, new Reader(body));
    return { packet, from, to, label: packetLabel(protocol, { kind, body }), message };
  } catch {
    // The network has flipped a bit of it.
    return { packet, from, to, label: protocol.messages[kind]?.name ?? 'packet', message: null };
  }
}

/** Whether a packet goes between these nodes. `null` stands for any node. */
export function goes(packet: Pick<EncodedMessage, 'from' | 'to'>, from: NodeId | null, to: NodeId | null): boolean {
  return (from === null || packet.from === from) && (to === null || packet.to === to);
}

/** Returns the rank and the slot by which a step can name a message. */
export function placeOf({ name }: AnyProtocol, { message }: WaitingMessage) {
  return (message === null ? undefined : kitNamed(name).hand?.placeOf(message as never)) ?? {};
}

export function isNamedBy(protocol: AnyProtocol, waiting: WaitingMessage, step: MessageStep): boolean {
  if (waiting.label !== step.message) return false;
  const { rank, slot } = placeOf(protocol, waiting);
  if (step.slot !== undefined && step.slot !== slot) return false;
  if (step.rank === undefined) return true;
  return step.rank.round === rank?.round && (step.rank.node === undefined || step.rank.node === rank.node);
}
