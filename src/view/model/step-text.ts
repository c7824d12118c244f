/** Finds the steps of a run that show something new, and says what their nodes did. */
import { effectClause, plainSentence, type LogRow } from '../text/log.ts';
import { isEffect, isNews } from '#cluster/events/news.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import { nodeList } from '#protocols/kit/face/listing.ts';
import { nameOf, packetLabel, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { Reader } from '#util/codec.ts';
import { capital } from '#util/format.ts';
import { oneLine } from '#util/one-line.ts';

/** A step's own event, followed by its effects. */
export type StepRows = readonly [LogRow, ...LogRow[]];

export interface MessageWords {
  readonly protocol: AnyProtocol;
  readonly face: Face;
}

/** Returns a message's content in a few words, such as `accept 1.1 red`. */
export function briefMessageText(
  { protocol, face }: MessageWords,
  { kind, body }: { readonly kind: number; readonly body: Uint8Array },
): string {
  const message = protocol.decode(kind, new Reader(body));
  const name = packetLabel(protocol, { kind, body });
  if (protocol.messages[kind]?.ofClients && !face.isOpaque) return `${name} (${protocol.describe(message)})`;
  return oneLine(face.pill?.(message as never) || name);
}

/** Returns the steps among `rows` that show something new. */
export function newsIn(rows: Iterable<LogRow>, hidden: ReadonlySet<number>): StepRows[] {
  const steps: [LogRow, ...LogRow[]][] = [];
  for (const row of rows) {
    if (isEffect(row.event) && steps.length > 0) steps.at(-1)!.push(row);
    else steps.push([row]);
  }
  return steps.filter((step) => step.some(({ event, packet }) => isNews(event, packet?.kind, hidden)));
}

/** For example, `n2 got prepare 1.1 from n1, and sent promise 1.1 to n1.` */
export function nodeStepText(words: MessageWords, [first, ...effects]: StepRows): string {
  const { protocol } = words;
  const { event } = first;
  if (!('node' in event)) return `${capital(plainSentence(protocol, first))}.`;
  const cause = causeOf(words, event.node, first);
  const done = actionsOf(words, effects);
  if (done.length === 0) return event.type === 'deliver' ? `${cause}, and sent nothing.` : `${cause}.`;
  return `${[cause, ...done.slice(0, -1)].join(', ')}, and ${done.at(-1)}.`;
}

/** The node is the subject, since its actions follow. */
function causeOf(words: MessageWords, node: NodeId, row: LogRow): string {
  const [{ protocol }, { event, packet }, name] = [words, row, nameOf(node)];
  if (event.type === 'request')
    return `${name} got a request (${oneLine(protocol.describeRequest(JSON.parse(event.body)))})`;
  if (event.type === 'timer' && event.name !== protocol.outputTimer) return `${name} timed out`;
  if (event.type !== 'deliver' || packet === null) return plainSentence(protocol, row);
  const message = briefMessageText(words, packet);
  return packet.from === packet.to
    ? `${name} got its own ${message}`
    : `${name} got ${message} from ${nameOf(packet.from)}`;
}

function actionsOf(words: MessageWords, effects: readonly LogRow[]): string[] {
  const { protocol, face } = words;
  const sent = new Map<string, NodeId[]>();
  const actions: string[] = [];
  for (const row of effects) {
    const { event } = row;
    if (event.type === 'send') addTo(sent, briefMessageText(words, event), event.to);
    else if (event.type === 'chosen' || event.type === 'decided')
      actions.push(`learned that ${oneLine(face.readableValue?.(event.value) ?? event.value)} is ${face.words.chosen}`);
    else if (event.type === 'lead') actions.push(event.on ? 'became the leader' : 'stepped down');
    else if (
      event.type === 'note' ||
      event.type === 'apply' ||
      event.type === 'invoke' ||
      event.type === 'return' ||
      event.type === 'abandon'
    )
      actions.push(oneLine(effectClause(protocol, event)));
  }
  if (actions.length + sent.size === 0 && effects.some(({ event }) => event.type === 'save')) actions.push('saved it');
  return [...actions.slice(0, 2), ...[...sent].map(([text, nodes]) => `sent ${text} to ${nodeList(nodes)}`)];
}

/** Says which messages several steps delivered: `Delivered: prepare 1.1 to n2 and n3.` */
export function deliveriesText(words: MessageWords, steps: readonly StepRows[]): string {
  const delivered = new Map<string, NodeId[]>();
  for (const [{ event, packet }] of steps)
    if (event.type === 'deliver' && packet !== null && packet.from !== packet.to)
      addTo(delivered, briefMessageText(words, packet), packet.to);
  if (delivered.size === 0) return steps.length === 0 ? '' : nodeStepText(words, steps.at(-1)!);
  return `Delivered: ${[...delivered].map(([text, nodes]) => `${text} to ${nodeList(nodes)}`).join('; ')}.`;
}

function addTo(groups: Map<string, NodeId[]>, text: string, node: NodeId): void {
  groups.set(
    text,
    [...new Set([...(groups.get(text) ?? []), node])].sort((a, b) => a - b),
  );
}
