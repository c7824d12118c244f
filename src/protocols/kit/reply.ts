import { ENGINE_REPLY_OUTCOMES } from './engine.ts';
import type { Json } from '#util/json.ts';

/**
 * Outcomes of a request, in wire order. `refused`: no effect, and a retry would fail too. `retry`: no effect, but a
 * retry may succeed. `unknown`: the request may or may not take effect.
 */
export const outcomes = ['refused', 'done', 'retry', 'unknown'] as const;
export type ReplyOutcome = (typeof outcomes)[number];

export interface Reply {
  /** Whether the outcome is `done`. */
  readonly ok: boolean;
  readonly text: string;
  /** The machine-readable outcome. Absent before engine 4. */
  readonly outcome?: ReplyOutcome;
  /** The result, whose shape depends on the request. Absent before engine 4. */
  readonly data?: Json;
  /** The slot and its chosen value, in the reply to a proposal. */
  readonly slot?: number;
  readonly value?: string;
}

type Details = Pick<Reply, 'data' | 'slot' | 'value'>;

export function replyWith(outcome: ReplyOutcome, text: string, details: Details = {}): Reply {
  return { ok: outcome === 'done', text, outcome, ...details };
}

/** Serialises a reply in the format of the given engine version. */
export function replyText({ outcome, data, ...reply }: Reply, engine: number): string {
  return JSON.stringify(engine < ENGINE_REPLY_OUTCOMES ? reply : Object.assign(reply, { outcome, data }));
}
