/** Routes the reply to a membership change back to the server that the operator asked. */
import { ENGINE_REPLY_OUTCOMES } from '#protocols/kit/engine.ts';
import type { Effect, NodeId } from '#protocols/kit/protocol.ts';
import { replyWith } from '#protocols/kit/reply.ts';
import type { ChangeAnswer } from './messages.ts';

export interface ChangeRequester {
  readonly server: NodeId;
  readonly id: number;
}

export type ChangeReply = Pick<ChangeAnswer, 'outcome' | 'text' | 'holds'>;

interface Relay {
  readonly engine: number;
  readonly node: NodeId;
  readonly changes: number[];
}

interface AnswerSink {
  push(effect: Effect<ChangeAnswer>): unknown;
}

export function retryReply(text: string): ChangeReply {
  return { outcome: 'retry', text };
}

export function onAnswer({ changes }: Relay, { id, outcome, text, holds }: ChangeAnswer, out: AnswerSink): void {
  const at = changes.indexOf(id);
  if (at < 0) return;
  changes.splice(at, 1);
  out.push({ type: 'reply', id, reply: replyWith(outcome, text, holds && { data: { ...holds } }) });
}

export function sendChangeReply(
  relay: Relay,
  { server, id }: ChangeRequester,
  { outcome, text, holds }: ChangeReply,
  out: AnswerSink,
): void {
  const ok = outcome === 'done';
  const said = { type: 'answer', id, ok, text } as const;
  // Up to engine 3, an answer is only `done` or `refused`.
  const answer: ChangeAnswer =
    relay.engine < ENGINE_REPLY_OUTCOMES
      ? { ...said, outcome: ok ? 'done' : 'refused' }
      : { ...said, outcome, ...(holds && { holds }) };
  if (server === relay.node) onAnswer(relay, answer, out);
  else out.push({ type: 'send', to: server, message: answer });
}
