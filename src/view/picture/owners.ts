/**
 * Finds a packet's *owner*: the node whose term or proposal the packet belongs to, or 0
 * for a message that is not a phase 1 or 2 message or a refusal.
 */
import type { PacketWorld } from '#cluster/world/world.ts';
import { Reader } from '#util/codec.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';

/** The owner of a packet that concerns a decision but belongs to no node's term or proposal. */
const NO_OWNER = -1;

const OWNED_FAMILIES = ['phase1', 'phase2', 'refuse'];

/** Returns a function that finds a packet's owner, decoding each message only once. */
export function ownersOf(
  protocol: AnyProtocol,
  face: Face,
): (packet: Pick<PacketWorld, 'kind' | 'body' | 'from' | 'to'>) => NodeId {
  const cache = new WeakMap<Uint8Array, NodeId>();
  return ({ kind, body, from, to }) => {
    let owner = cache.get(body);
    if (owner === undefined) {
      const isOwned = OWNED_FAMILIES.includes(protocol.messages[kind]?.family ?? 'other');
      owner = isOwned ? (face.owner(protocol.decode(kind, new Reader(body)), from, to) ?? NO_OWNER) : 0;
      cache.set(body, owner);
    }
    return owner;
  };
}
