/** Chooses who words a node's steps. */
import { alike, effectsOf, type Narrator, type Recall } from '#protocols/kit/face/narrator.ts';
import { namedText } from '#protocols/kit/named-text.ts';
import { gossipIn, isClient, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { kitNamed } from '#protocols/kits.ts';
import { clientClauses } from '#protocols/log-service/narration.ts';
import { withDurations } from '#util/format.ts';

/** A narrator that can say of every message whether it is gossip. */
export type FullNarrator = Narrator & Required<Pick<Narrator, 'isGossip'>>;

const CLIENT: Recall = { role: 'client' };
const clientNarrator: FullNarrator = { recall: () => CLIENT, tell: clientClauses, isGossip: () => false };

/** For a protocol whose kit has no narrator. */
function plainNarrator(protocol: AnyProtocol): Narrator {
  const text = (message: unknown) =>
    `${protocol.messages[protocol.kindOf(message)]!.name} (${withDurations(protocol.describe(message))})`;
  return {
    recall: (_, before) => before,
    tell: (step, { who, notes }) => [
      step.input.type === 'request' ? `is asked to ${protocol.describeRequest(step.input.request)}` : '',
      ...alike(step.heard, text, (words, from) => `gets ${words} from ${who(from)}`),
      ...notes,
      ...step.saved.map((record) => `saves ${protocol.describeSaved(record)}`),
      ...[...effectsOf(step, 'chosen'), ...effectsOf(step, 'decided')].map(
        ({ slot, value }) => `decides ${JSON.stringify(value)} in ${protocol.slotName} ${slot}`,
      ),
      ...alike(step.sent, text, (words, to) => `sends ${words} to ${who(to)}`),
      ...step.replies.map((reply) => `answers: ${namedText(reply.text)}`),
    ],
  };
}

export function narratorsOf(protocol: AnyProtocol): (node: NodeId) => FullNarrator {
  const gossip = gossipIn(protocol.messages);
  const ofServers: FullNarrator = {
    isGossip: (message) => gossip.has(protocol.kindOf(message)),
    ...(kitNamed(protocol.name).narrator ?? plainNarrator(protocol)),
  };
  return (node) => (isClient(node) ? clientNarrator : ofServers);
}
