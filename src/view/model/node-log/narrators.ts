/** Chooses who words a node's steps. */
import { activity } from '#protocols/kit/face/activity.ts';
import { alike, effectsOf, type Narrator, type Recall } from '#protocols/kit/face/narrator.ts';
import { namedText } from '#protocols/kit/named-text.ts';
import { gossipIn, isClient, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { kitNamed } from '#protocols/kits.ts';
import { clientClauses, clientActivities } from '#protocols/log-service/narration.ts';

/** A narrator that has the defaults of what it leaves out. */
export type FullNarrator = Narrator & Required<Pick<Narrator, 'isGossip' | 'activities'>>;

const CLIENT: Recall = { role: 'client' };
const clientNarrator: FullNarrator = {
  recall: () => CLIENT,
  tell: clientClauses,
  activities: clientActivities,
  isGossip: () => false,
};

/** For a protocol whose kit has no narrator. */
function plainNarrator(protocol: AnyProtocol): Narrator {
  const text = (message: unknown) =>
    `${protocol.messages[protocol.kindOf(message)]!.name} (${protocol.describe(message)})`;
  return {
    recall: (_, before) => before,
    tell: (step, { who, notes, laterNotes }) => [
      step.input.type === 'request' ? `is asked to ${protocol.describeRequest(step.input.request)}` : '',
      ...alike(step.heard, text, (words, from) => `gets ${words} from ${who(from)}`),
      ...notes,
      ...laterNotes,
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
    activities: ({ sent }) =>
      sent.flatMap(({ message }) =>
        gossip.has(protocol.kindOf(message))
          ? []
          : activity('send', [protocol.messages[protocol.kindOf(message)]!.name]),
      ),
    ...(kitNamed(protocol.name).narrator ?? plainNarrator(protocol)),
  };
  return (node) => (isClient(node) ? clientNarrator : ofServers);
}
