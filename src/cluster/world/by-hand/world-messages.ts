/** The index of a world's packets. It stays outside the world, which is plain data, so a copy builds its own. */
import { protocolNamed } from '#protocols/kits.ts';
import type { RunEvent } from '../../events/events.ts';
import type { World } from '../world-types.ts';
import { MessageIndex } from '../../by-hand/message-index.ts';

const indexes = new WeakMap<World['packets'], MessageIndex>();

/** The index is kept only By hand, where messages pile up. */
export function messagesIn({ protocol, packets, byHand }: World): MessageIndex {
  const index = indexes.get(packets) ?? new MessageIndex(protocolNamed(protocol), packets.values());
  if (byHand) indexes.set(packets, index);
  return index;
}

/** Call By hand, before the event is applied. */
export function followMessages({ packets }: World, event: RunEvent): void {
  const index = indexes.get(packets);
  if (index === undefined) return;
  if (event.type === 'byHand') indexes.delete(packets);
  else if (event.type === 'send') index.add({ from: event.node, ...event });
  else if (event.type === 'duplicate') index.add({ ...packets.get(event.of)!, packet: event.packet });
  else if ((event.type === 'deliver' || event.type === 'lost') && packets.has(event.packet))
    index.delete(packets.get(event.packet)!);
}
