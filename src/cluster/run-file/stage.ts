import * as z from 'zod';

const ARRANGEMENTS_MAX = 50;

/** Fractions of the stage's width and height, so that positions survive a resize. */
const pointSchema = z.strictObject({ x: z.number().min(-1).max(2), y: z.number().min(-1).max(2) });

/** The centre of each island in one partition, keyed by its nodes (`1,2,3`). */
const arrangementSchema = z.record(z.string().regex(/^\d{1,2}(,\d{1,2})*$/), pointSchema);
type Arrangement = z.output<typeof arrangementSchema>;

/** One entry per partition, the latest last. An unpartitioned cluster is always centred. */
export const stageSchema = z.array(arrangementSchema).max(ARRANGEMENTS_MAX);
export type StagePlaces = readonly Arrangement[];
