/** What waits at each node while the run is played by hand. */
import { textOfMessage } from '#cluster/world/by-hand/step-messages.ts';
import { decoded, placeOf } from '#cluster/by-hand/waiting.ts';
import type { PacketWorld, World } from '#cluster/world/world.ts';
import { isClient, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { STEP_SLOT_DEFAULT } from '#protocols/kit/trace.ts';
import { kitNamed } from '#protocols/kits.ts';
import { briefMessageText, type MessageWords } from '../step-text.ts';

export interface InboxMessage {
  readonly packet: number;
  readonly kind: number;
  /** For example, `accept 1.1 red`. */
  readonly text: string;
  /** The whole content, as a clause. */
  readonly content: string;
  /** For example, `from n1`. */
  readonly sender: string;
  /** Whether a server has moved on to a higher rank than the message's. */
  readonly isOutdated: boolean;
}

export interface Inbox {
  readonly node: NodeId;
  /** Newest first. */
  readonly messages: readonly InboxMessage[];
  readonly gossip: readonly InboxMessage[];
  readonly timers: readonly { readonly name: string; readonly text: string }[];
}

/** Returns the inboxes that hold anything, by node. @param hidden the kinds of message that count as gossip */
export function inboxesOf(words: MessageWords, world: World, hidden: ReadonlySet<number>): Inbox[] {
  const packets = [...world.packets.values()].sort((a, b) => b.packet - a.packet);
  const isGossip = ({ kind, packet }: InboxMessage): boolean => hidden.has(kind) || packet <= world.openingPackets;
  return [...world.nodes.values()]
    .sort((a, b) => a.node - b.node)
    .map(({ node, up, timers }) => {
      const waiting = packets
        .filter(({ to }) => to === node)
        .map((one) => ({
          packet: one.packet,
          kind: one.kind,
          ...factsOf(words, world, one),
          sender: `from ${one.from === node ? 'itself' : nameOf(one.from)}`,
        }));
      return {
        node,
        messages: waiting.filter((one) => !isGossip(one)),
        gossip: waiting.filter(isGossip),
        timers: [...(up ? timers.keys() : [])].map((name) => ({ name, text: words.protocol.describeTimer(name) })),
      };
    })
    .filter(({ messages, gossip, timers }) => messages.length + gossip.length + timers.length > 0);
}

function factsOf(words: MessageWords, world: World, packet: PacketWorld) {
  const { protocol, face } = words;
  const waiting = decoded(protocol, packet);
  const [brief, { rank, slot = STEP_SLOT_DEFAULT }] = [briefMessageText(words, packet), placeOf(protocol, waiting)];
  // A label leaves out a rank that is a bare number, since the stage shows it on the sender's disc.
  // The number of a message outside the phases, such as an election's round, is no rank.
  const { family, name = '' } = protocol.messages[packet.kind] ?? {};
  const isRanked = family !== 'other';
  const lacksRank = isRanked && rank !== undefined && rank.node === undefined && !face.rankedPills?.includes(name);
  const order = isRanked && rank !== undefined ? face.rank({ node: packet.from, ...rank }).order : Infinity;
  const label = lacksRank ? `${brief}, ${face.words.rank} ${rank.round}` : brief;
  return {
    // In a log, many messages share a label. The words of the steps tell them apart.
    text: kitNamed(world.protocol).hand?.log === undefined ? label : textOfMessage(world, waiting),
    content: protocol.describe(waiting.message),
    isOutdated: [...world.nodes.values()].some(
      ({ node, view }) => view !== null && !isClient(node) && (face.promised?.(view, slot).rank?.order ?? 0) > order,
    ),
  };
}
