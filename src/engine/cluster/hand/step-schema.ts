import * as z from 'zod';
import { ACTORS_MAX, TEXT_LENGTH_MAX } from '#kit/protocol.ts';
import { STEP_ROUND_MAX, type TraceStep } from '#kit/trace.ts';

export const STEP_SLOT_MAX = 1_000_000_000;

const node = z.int().min(1).max(ACTORS_MAX);
const receivers = z.array(node).max(ACTORS_MAX);
const nodes = receivers.min(1);
const round = z.int().min(1).max(STEP_ROUND_MAX);
const text = z.string().min(1).max(TEXT_LENGTH_MAX);
const value = text.exactOptional();
const slot = z.int().min(1).max(STEP_SLOT_MAX).exactOptional();

export const stepSchema = z.discriminatedUnion('type', [
  z.strictObject({ type: z.literal('prepare'), node, round, value, to: receivers, slot }),
  z.strictObject({ type: z.literal('accept'), node, round: round.exactOptional(), value, to: receivers, slot }),
  z.strictObject({ type: z.literal('learn'), nodes, value, slot }),
  z.strictObject({
    type: z.enum(['deliver', 'drop', 'duplicate']),
    message: text,
    rank: z.strictObject({ round: z.int().min(0), node: node.exactOptional() }).exactOptional(),
    from: nodes,
    to: nodes,
    slot,
    nth: z.int().min(1).exactOptional(),
  }),
  z.strictObject({ type: z.literal('crash'), nodes }),
  z.strictObject({ type: z.literal('restart'), nodes, erased: z.boolean().exactOptional() }),
  z.strictObject({ type: z.literal('timeout'), node, timer: value }),
  z.strictObject({ type: z.literal('propose'), node, value: text, slot }),
]) as z.ZodType<TraceStep, TraceStep>;
