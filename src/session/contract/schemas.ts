/** Parts of requests that the core and the features share. */
import * as z from 'zod';
import { SPEED_MAX, SPEED_MIN } from '#cluster/events/frames.ts';
import { COMPARED_MAX } from '#scenario/comparisons/compared.ts';

export const clusterSchema = z
  .int()
  .min(0)
  .max(COMPARED_MAX - 1);

export const speedSchema = z.union([z.number().min(SPEED_MIN).max(SPEED_MAX), z.literal('max')]);
export const playbackSchema = z.strictObject({ playing: z.boolean().optional(), speed: speedSchema.optional() });

/** `by` is in virtual µs. It is limited to a minute, since no other request is answered meanwhile. */
export const advanceSchema = z.strictObject({ by: z.int().min(0).max(60_000_000) });

export const placeSchema = z.strictObject({ at: z.int().min(0), seq: z.int().min(0) });
