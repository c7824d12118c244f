import * as z from 'zod';
import type { Period } from '#cluster/results/period.ts';
import type { ServiceSeries } from '#cluster/results/series.ts';
import { commandSchema } from '#cluster/commands/commands.ts';
import { SPEED_MAX, SPEED_MIN, type SessionInfo } from '#cluster/events/frames.ts';
import { noteSchema, RUN_NOTES_MAX, type RunNote } from '#cluster/run-file/notes.ts';
import { clientCountSchema, nodeCountSchema, seedSchema } from '#cluster/setup/run.ts';
import type { World } from '#cluster/world/world.ts';
import type {
  ComparisonEdit,
  ClusterFrame,
  ComparisonStatus,
  ComparedCommandResult,
  FrameNumber,
} from '../compare/live.ts';
import { comparedListSchema, COMPARED_MAX, COMPARED_MIN } from '#scenario/comparisons/compared.ts';
import { deploymentShape } from '#cluster/setup/deployment.ts';
import { advanceSchema, clusterSchema, playbackSchema } from '#session/contract/schemas.ts';

export interface ComparisonInfo {
  readonly comparison: number;
  /** The comparison's file has a sweep, which is shown first. */
  readonly isExperiment: boolean;
  readonly hasExpectations: boolean;
  readonly document: ComparisonDocument;
  /** `title` and `about` come from the file, and are empty without one. */
  readonly title: string;
  readonly about: string;
  readonly clusters: readonly { readonly title: string; readonly session: SessionInfo }[];
}

/** A comparison's editable state, apart from its runs. */
export interface ComparisonDocument {
  /** The file name, empty if unsaved. `edited`: there are unsaved changes. */
  readonly file: string;
  readonly edited: boolean;
  readonly notes: readonly RunNote[];
}

export interface ComparisonStory {
  readonly isExperiment: boolean;
  readonly name: string;
  readonly title: string;
  readonly about: string;
}

const cluster = clusterSchema;

export const compareRequests = {
  /** Starts a comparison. The current run stays open, paused. */
  'compare:new': z.strictObject({
    clusters: comparedListSchema.min(COMPARED_MIN),
    nodes: nodeCountSchema,
    clients: clientCountSchema.optional(),
    seed: seedSchema,
    network: z.record(z.string(), z.record(z.string(), z.unknown())).default({}),
    ...deploymentShape,
    speed: z.number().min(SPEED_MIN).max(SPEED_MAX).exactOptional(),
    paused: z.boolean().default(false),
  }),
  'compare:stories': z.undefined(),
  'compare:story': z.strictObject({ name: z.string().max(100) }),
  /** Returns the open comparison, or null. */
  'compare:state': z.undefined(),
  /** Applies a command to one cluster or, with `all`, to every cluster at the same virtual time. */
  'compare:command': z.strictObject({
    cluster,
    all: z.boolean(),
    command: commandSchema,
    rest: z.array(commandSchema).max(100).optional(),
  }),
  'compare:playback': playbackSchema.extend({ until: z.int().min(0).optional() }),
  /** Pauses and steps. `next`: the next event in any cluster. `due`: only events due now. `back`: one step back. */
  'compare:step': z.strictObject({ which: z.enum(['next', 'due', 'back']) }),
  'compare:advance': advanceSchema,
  /** Shows all clusters at a virtual time, µs; `null` for the present. */
  'compare:seek': z.strictObject({ at: z.int().min(0).nullable() }),
  'compare:undo': z.strictObject({ redo: z.boolean() }),
  /** Acknowledges these frames and all earlier ones. */
  'compare:acknowledge': z.strictObject({
    frames: z.array(z.strictObject({ cluster, frame: z.int().min(0) })).max(COMPARED_MAX),
  }),
  /** Opens one cluster's run as the current run. The comparison stays open, paused. */
  'compare:alone': z.strictObject({ cluster }),
  /** Sets whether a cluster's snapshots include the preceding events, which *Why?* needs. */
  'compare:explain': z.strictObject({ cluster, on: z.boolean() }),
  /** Returns an event's virtual time, µs. */
  'compare:time': z.strictObject({ cluster, seq: z.int().min(0) }),
  /** Returns the clusters' latest state, even while a past moment is shown. */
  'compare:worlds': z.undefined(),
  'compare:periods': z.undefined(),
  'compare:series': z.undefined(),
  'compare:notes': z.strictObject({ comparison: z.int().min(1), notes: z.array(noteSchema).max(RUN_NOTES_MAX) }),
  /** Saves the comparison. Asks for a file if `as` is set or it has none yet. */
  'compare:save': z.strictObject({ as: z.boolean() }),
  'compare:save-scenario': z.undefined(),
  /** Asks for a file and saves the table. */
  'compare:export': z.strictObject({ kind: z.enum(['csv', 'svg']), text: z.string().max(1_000_000) }),
  'compare:close': z.undefined(),
  /** Whether the comparison covers the run. If so, the window's title is that of the comparison. */
  'window:comparison': z.strictObject({ shown: z.boolean() }),
} as const satisfies Record<string, z.ZodType>;

export type CompareOutput<C extends keyof CompareResults> = z.output<(typeof compareRequests)[C]>;

export interface CompareResults {
  'compare:new': ComparisonInfo;
  'compare:stories': readonly ComparisonStory[];
  /** `null` for an experiment with one cluster, which opens as a run. */
  'compare:story': ComparisonInfo | null;
  'compare:state': ComparisonInfo | null;
  'compare:command': ComparedCommandResult;
  /** Each cluster's last frame sent so far. The window trusts later frames, which show the result of the change. */
  'compare:playback': readonly FrameNumber[];
  'compare:step': null;
  /** The virtual time reached, µs. */
  'compare:advance': number;
  /** The value that the `seeks` counter will have in the first status update that shows the requested time. */
  'compare:seek': number;
  /** The edit that was undone or redone; `null` if there was none. */
  'compare:undo': ComparisonEdit | null;
  'compare:acknowledge': null;
  'compare:alone': SessionInfo;
  'compare:explain': null;
  'compare:time': number;
  'compare:worlds': readonly World[];
  'compare:periods': readonly (readonly Period[])[];
  'compare:series': readonly ServiceSeries[];
  'compare:notes': ComparisonDocument;
  /** The file name; `null` if the user cancelled. */
  'compare:save': string | null;
  'compare:save-scenario': string | null;
  'compare:export': string | null;
  'compare:close': null;
  'window:comparison': null;
}

export interface ComparedFrames {
  readonly comparison: number;
  readonly frames: readonly ClusterFrame[];
}

const framesShape = z.object({
  comparison: z.int(),
  frames: z.array(z.object({ cluster, frame: z.object({ run: z.int(), frame: z.int() }) })),
});
const infoShape = z.object({
  comparison: z.int(),
  title: z.string(),
  clusters: z
    .array(z.object({ title: z.string(), session: z.object({ run: z.int() }) }))
    .min(COMPARED_MIN)
    .max(COMPARED_MAX),
});
const newsShape = z.object({
  comparison: z.int(),
  at: z.number(),
  end: z.number(),
  seeks: z.int(),
  playback: z.object({ playing: z.boolean() }),
  measured: z.array(z.object({ decisions: z.int() })),
  faults: z.array(z.unknown()),
});

export const compareMessages = {
  /** Sent when a comparison opens or its document changes; `null` when it closes. */
  comparison: z.custom<ComparisonInfo | null>(
    (given) => given === null || infoShape.safeParse(given).success,
    'a comparison was expected',
  ),
  'compared-frames': z.custom<ComparedFrames>((given) => framesShape.safeParse(given).success, 'frames were expected'),
  compared: z.custom<ComparisonStatus>(
    (given) => newsShape.safeParse(given).success,
    'a comparison update was expected',
  ),
} as const satisfies Record<string, z.ZodType>;
