/**
 * The core's requests and messages. `src/entry/window/contract.ts` joins them with those of the features.
 *
 * To add a request, declare its schema and result here, handle it in src/entry/window/requests.ts, and allow its
 * channel in electron/preload/index.ts. A feature's request goes into contract.ts and feature.ts of its `window`
 * folder, and its channel into electron/preload/features.ts.
 */
import * as z from 'zod';
import type { CheckedFile } from '#cluster/checks/linearizability/check-file.ts';
import { HISTORY_LENGTH_MAX } from '#cluster/checks/linearizability/file.ts';
import type { Overview } from '#cluster/events/overview.ts';
import type { Linearization } from '#cluster/checks/linearizability/linearization.ts';
import { commandSchema } from '#cluster/commands/commands.ts';
import { clientSchema } from '#cluster/client/client-settings.ts';
import { clientCountSchema, nodeCountSchema, seedSchema, type NodeInspection } from '#cluster/setup/run.ts';
import { noteSchema, RUN_NOTES_MAX } from '#cluster/run-file/notes.ts';
import { ABOUT_MAX, RUN_TITLE_MAX } from '#cluster/run-file/schema.ts';
import { stageSchema } from '#cluster/run-file/stage.ts';
import { ACTORS_MAX, TEXT_LENGTH_MAX } from '#protocols/kit/protocol.ts';
import { exportFormats, type ExportResult } from '#view/exports/names.ts';
import { protocols } from '#protocols/kits.ts';
import { SPEED_MAX, SPEED_MIN, type Frame, type SessionInfo } from '#cluster/events/frames.ts';
import type {
  Branch,
  Comparison,
  MomentEvents,
  RecentRun,
  TaskProgress,
  TimelineMoment,
  TimelineUpdate,
  UndoLabels,
} from '#cluster/replay/timeline.ts';
import { stepsRequests, type StepsResults } from './steps.ts';
import { advanceSchema, clusterSchema, playbackSchema, speedSchema, placeSchema } from './schemas.ts';
import { deploymentShape } from '#cluster/setup/deployment.ts';
import type { Period } from '#cluster/results/period.ts';
import type { Cost } from '#cluster/results/cost.ts';
import type { ServiceSeries } from '#cluster/results/series.ts';

/** The result of a request. A failed request has changed nothing. */
/** `topic` goes to the toast that shows the error. */
export type IpcResult<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: string; readonly topic?: string };

/** The error of a request that the user cancelled. */
export const CANCELLED = 'cancelled';

/** The virtual time and event number at which a command was applied. */
export interface CommandPlace {
  readonly at: number;
  readonly seq: number;
}

export interface AppInfo {
  readonly version: string;
  /** The runtime's versions, which a live page lacks. */
  readonly electron?: string;
  readonly chromium?: string;
  readonly node?: string;
  /** Only a live page has no file for them. */
  readonly licences?: string;
  readonly platform: string;
}

const node = z.int().min(1).max(ACTORS_MAX);
/** Targets a cluster of the comparison instead of the current run. */
const cluster = clusterSchema.optional();

export const BRANCH_NAME_MAX = 60;
export const DRAFT_EXCERPT_MAX = 100;
const SEARCH_STATES_MAX = 10_000_000;
/** Limits for drag and drop: the length of a path or URL, and the number of files. */
const FILE_NAME_MAX = 100_000;
const DROPPED_MAX = 10_000;
const place = { run: z.int().min(0), seq: z.int().min(0) };
const seekQuery = z.strictObject({
  ...place,
  before: z.int().min(0).max(4000),
  after: z.int().min(0).max(4000),
  pause: z.literal(false).optional(),
});

export interface LibraryListing {
  readonly name: string;
  readonly title: string;
  readonly description: string;
  readonly group: string;
}

export const packedEventsSchema = z.object({
  firstSeq: z.int().min(0),
  count: z.int().min(0),
  baseAt: z.int().min(0),
  bytes: z.instanceof(Uint8Array),
});

export const coreRequests = {
  'app:info': z.undefined(),
  'session:info': z.undefined(),
  /** Returns the current run and starts streaming its frames, beginning with a snapshot. */
  'session:attach': z.strictObject({ cluster }).optional(),
  'session:new': z.strictObject({
    protocol: z.enum(protocols.map(({ name }) => name) as [string, ...string[]]).default(protocols[0]!.name),
    mutant: z.string().max(100).exactOptional(),
    nodes: nodeCountSchema,
    /** Defaults to the protocol's client count. */
    clients: clientCountSchema.optional(),
    seed: seedSchema,
    config: z.record(z.string(), z.unknown()).default({}),
    network: z.record(z.string(), z.record(z.string(), z.unknown())).default({}),
    client: clientSchema.partial().default({}),
    given: z.record(z.string(), z.unknown()).optional(),
    ...deploymentShape,
    speed: z.number().min(SPEED_MIN).max(SPEED_MAX).exactOptional(),
    paused: z.boolean().default(false),
  }),
  'session:command': commandSchema,
  /** The commands of one gesture. They run at one moment, and are undone together. */
  'session:commands': z.array(commandSchema).min(1).max(100),
  /** With `playing`, the run pauses after the events at `until`, µs. */
  'playback:set': playbackSchema.extend({ until: z.int().min(0).optional() }),
  /**
   * Pauses, then runs one node step or network event. With `due`, runs everything due now without advancing virtual
   * time. With `hidden`, the message kinds that are not shown, runs up to the next step that shows something new.
   */
  'playback:step': z
    .strictObject({ due: z.literal(true).optional(), hidden: z.array(z.int().min(0)).max(256).optional() })
    .optional(),
  /** Pauses, then advances virtual time by exactly `by`, as fast as possible. Stops early at a violation. */
  'playback:advance': advanceSchema,
  'node:inspect': z.strictObject({ cluster, node }),
  /**
   * Returns the run's state after `seq` events, with up to `before` earlier and `after` later events. Pauses the run
   * unless `pause` is false, which keeps a background read from racing with Play.
   */
  'timeline:seek': seekQuery,
  /** As `timeline:seek`, for a window that has the world before the first event. */
  'timeline:events': seekQuery,
  /** Returns event counts over the whole run, without pausing it. */
  'timeline:overview': z.strictObject({ run: z.int().min(0) }),
  /** The periods up to a place, without the first `skip`. */
  'timeline:periods': z.strictObject({
    run: z.int().min(0),
    seq: z.int().min(0),
    at: z.int().min(0),
    skip: z.int().min(0),
  }),
  'timeline:service': z.strictObject({ run: z.int().min(0), seq: z.int().min(0), at: z.int().min(0) }),
  /** Returns what a value has cost in the first `seq` events. */
  'timeline:cost': z.strictObject({ run: z.int().min(0), seq: z.int().min(0) }),
  'timeline:inspect': z.strictObject({ ...place, node }),
  /**
   * Checks the client history up to `seq` for linearizability. Also returns the operations that changed since event
   * `since` (none if null). The search gives up after `states` states, plus one per operation. A new request cancels
   * the previous one.
   */
  'history:linearize': z.strictObject({
    ...place,
    since: z.int().min(0).nullable(),
    states: z.int().min(1).max(SEARCH_STATES_MAX),
  }),
  /** Asks for a file and saves the client history as a picture or as JSON. */
  'history:export': z.strictObject({ kind: z.enum(['svg', 'json']), text: z.string().max(HISTORY_LENGTH_MAX) }),
  /** Returns the open history file with its verdict. The `history-file` message signals a change. */
  'history-file:get': z.undefined(),
  'history-file:check': z.strictObject({
    states: z.int().min(1).max(10_000_000),
    initial: z.string().max(256).nullable(),
  }),
  'history-file:close': z.undefined(),
  /** Starts a new branch at the given event, keeping the old branch. The options are those of `RunTree.fork`. */
  'branch:fork': z.strictObject({
    ...place,
    isDetour: z.boolean().optional(),
    isForAct: z.boolean().optional(),
    pastSeq: z.int().min(0).optional(),
  }),
  'branch:switch': z.strictObject({ branch: z.int().min(1) }),
  'branch:rename': z.strictObject({ branch: z.int().min(1), name: z.string().trim().min(1).max(BRANCH_NAME_MAX) }),
  /** The current branch cannot be deleted. */
  'branch:delete': z.strictObject({ branch: z.int().min(1) }),
  'branch:compare': z.strictObject({ a: z.int().min(1), b: z.int().min(1) }),
  /**
   * Undoes the last command, fork, deletion, rename or note. Returns its description, or '' if
   * there is nothing to undo. With `deleted`, undoes the deletion of that branch, whatever has followed it.
   */
  'session:undo': z.strictObject({ deleted: z.int().min(1) }).optional(),
  /** Redoes the last undone action. Returns its description, or '' if there is nothing to redo. */
  'session:redo': z.undefined(),
  /** Stores the islands' positions, to be saved with the run. */
  'stage:places': z.strictObject({ cluster, run: z.int().min(0), places: stageSchema }),
  /** Asks for a run file or scenario and opens it. */
  'run:open': z.undefined(),
  /** Opens files dropped on the window. Only the preload may send this, since the page must not name files. */
  'run:drop': z.strictObject({ files: z.array(z.string().max(FILE_NAME_MAX)).min(1).max(DROPPED_MAX) }),
  /** Saves the run. Asks for a file if `as` is set or it has none yet. */
  'run:save': z.strictObject({ as: z.boolean() }),
  'run:save-scenario': z
    .strictObject({
      title: z.string().trim().min(1).max(RUN_TITLE_MAX),
      about: z.string().trim().max(ABOUT_MAX),
      expect: z.array(z.string().max(TEXT_LENGTH_MAX)).max(100),
    })
    .optional(),
  'notes:set': z.strictObject({ run: z.int().min(0), notes: z.array(noteSchema).max(RUN_NOTES_MAX) }),
  /** Asks for a file and exports the run. */
  'run:export': z.strictObject({
    format: z.enum(exportFormats),
    from: z.int().min(0).optional(),
    until: z.int().min(1).optional(),
    /** Ends the export at this place of the current branch, and leaves out the other branches. */
    upTo: placeSchema.optional(),
  }),
  /** Asks for a file and writes the live page, opened on the current lesson, challenge or run. */
  'run:export-page': z.undefined(),
  /** In a live page, opens again what it came with. */
  'run:original': z.undefined(),
  /** Returns a shell command that reproduces the run up to now. */
  'run:command': z.undefined(),
  /** Asks for a file and saves a picture. */
  'picture:save': z.strictObject({
    name: z.string().max(RUN_TITLE_MAX),
    kind: z.enum(['svg', 'png']),
    data: z.union([z.string(), z.instanceof(Uint8Array)]),
  }),
  copy: z.union([
    z.strictObject({ text: z.string().max(20_000_000), html: z.string().max(100_000_000).optional() }),
    z.strictObject({ png: z.instanceof(Uint8Array) }),
  ]),
  /** Asks for a file and saves diagnostics for a problem report. */
  'report:save': z.undefined(),
  'library:list': z.undefined(),
  /** Opens a scenario that the user has pasted. */
  'scenario:open': z.strictObject({ text: z.string().max(1_000_000) }),
  'library:open': z.strictObject({ name: z.string().max(100) }),
  /** Starts the same cluster afresh without a rule of its protocol; with `null`, with all of them. */
  'rule:break': z.strictObject({ rule: z.string().max(100).nullable() }),
  /** Opens a rule's story in front of the user's run, to which `rule:back` returns. */
  'rule:story': z.strictObject({ rule: z.string().max(100), isKept: z.boolean() }),
  'rule:back': z.undefined(),
  /** Lists the closed or interrupted runs that the user worked on, newest first. */
  'recent:list': z.undefined(),
  'recent:open': z.strictObject({ id: z.string().max(100) }),
  'recent:discard': z.strictObject({ id: z.string().max(100) }),
  'task:cancel': z.strictObject({ id: z.int().min(0) }),
  ...stepsRequests,
  /** Switches presentation mode: full screen, with everything enlarged. */
  'window:present': z.strictObject({ on: z.boolean() }),
  'window:zoom': z.strictObject({ how: z.enum(['in', 'out', 'reset']) }),
  /** Whether a dialog about the open run or comparison is shown. While one is, nothing else opens. */
  'window:dialog': z.strictObject({ open: z.boolean() }),
  /** The start of text that the user typed in a dialog and has not saved; empty if there is none. */
  'window:draft': z.strictObject({ excerpt: z.string().max(DRAFT_EXCERPT_MAX) }),
  /** The menu bar's actions that the open lesson or challenge rules out. */
  'window:menu': z.strictObject({ disabled: z.array(z.string().max(40)).max(100) }),
  /** The past moment on screen, as a count of events; absent at the run's end. */
  'window:past': z.strictObject({ run: z.int().min(0), seq: z.int().min(0).optional() }),
  /** The window has processed this frame and can take another. */
  'frame:acknowledge': z.strictObject({ run: z.int().min(0), frame: z.int().min(0) }),
} as const satisfies Record<string, z.ZodType>;

export interface CoreResults extends StepsResults {
  'app:info': AppInfo;
  'window:present': null;
  'window:zoom': null;
  'window:dialog': null;
  'window:draft': null;
  'window:menu': null;
  'window:past': null;
  /** `null` while the run is still loading. */
  'session:info': SessionInfo | null;
  'session:attach': SessionInfo;
  'session:new': SessionInfo;
  'session:command': CommandPlace;
  'session:commands': CommandPlace;
  /** The number of the last frame sent so far. The window trusts later frames, which show the result of the change. */
  'playback:set': number;
  'playback:step': null;
  /** The virtual time reached, µs. */
  'playback:advance': number;
  'node:inspect': NodeInspection;
  'timeline:seek': TimelineMoment;
  'timeline:events': MomentEvents;
  'timeline:overview': Overview;
  'timeline:periods': readonly Period[];
  'timeline:service': ServiceSeries;
  'timeline:cost': Cost | null;
  'timeline:inspect': NodeInspection;
  'history:linearize': Linearization;
  /** The file name; `null` if the user cancelled. */
  'history:export': string | null;
  'history-file:get': CheckedFile | null;
  'history-file:check': null;
  'history-file:close': null;
  'branch:fork': SessionInfo;
  'branch:switch': SessionInfo;
  'branch:rename': null;
  'branch:delete': null;
  'branch:compare': Comparison;
  'session:undo': string;
  'session:redo': string;
  'stage:places': null;
  /** `null` if the user cancelled. */
  'run:open': SessionInfo | null;
  'run:drop': null;
  /** The file name; `null` if the user cancelled. */
  'run:save': string | null;
  'run:save-scenario': string | null;
  'notes:set': null;
  'run:export': ExportResult | null;
  'run:export-page': ExportResult | null;
  'run:original': SessionInfo | null;
  'run:command': string;
  'picture:save': string | null;
  copy: null;
  'report:save': string | null;
  'library:list': readonly LibraryListing[];
  'scenario:open': SessionInfo;
  'library:open': SessionInfo;
  'rule:break': SessionInfo;
  'rule:story': SessionInfo;
  'rule:back': SessionInfo;
  'recent:list': readonly RecentRun[];
  /** `null` if the entry was a comparison. */
  'recent:open': SessionInfo | null;
  'recent:discard': null;
  'task:cancel': null;
  'frame:acknowledge': null;
}

export type CoreArgument<C extends keyof CoreResults> = z.input<(typeof coreRequests)[C]>;
export type CoreOutput<C extends keyof CoreResults> = z.output<(typeof coreRequests)[C]>;

export interface MainProblem {
  readonly title: string;
  readonly detail: string;
  /** Shown on request, such as a stack trace. */
  readonly more?: string | undefined;
  /** The problem replaces an earlier one with the same topic. */
  readonly topic?: string | undefined;
  /** Whether this is only a warning: nothing has failed, but the input was probably a mistake. @default false */
  readonly warning?: boolean | undefined;
  /** Whether this is only a remark, which closes by itself. @default false */
  readonly hint?: boolean | undefined;
  /** The problem concerns the current run, and is dismissed when another run is shown. @default false */
  readonly aboutRun?: boolean | undefined;
  /** Whether the earlier problem with this topic has been resolved, so that its message closes. @default false */
  readonly resolved?: boolean | undefined;
}

export const coreMessages = {
  frame: z.custom<Frame>((given) => frameShape.safeParse(given).success, 'a frame was expected'),
  session: z.custom<SessionInfo>((given) => sessionShape.safeParse(given).success, 'a session was expected'),
  timeline: z.custom<TimelineUpdate>(
    (given) => timelineShape.safeParse(given).success,
    'a timeline update was expected',
  ),
  branches: z.custom<readonly Branch[]>((given) => branchesShape.safeParse(given).success, 'branches were expected'),
  undoLabels: z.strictObject({ undo: z.string(), redo: z.string() }) satisfies z.ZodType<UndoLabels>,
  /** The open run's notes after an undo or redo. */
  notes: z.array(noteSchema),
  /** Whether the open run has unsaved changes. */
  edited: z.boolean(),
  task: z.custom<TaskProgress>((given) => taskShape.safeParse(given).success, 'a task update was expected'),
  recent: z.custom<readonly RecentRun[]>((given) => recentShape.safeParse(given).success, 'recent runs were expected'),
  problem: z.strictObject({
    title: z.string(),
    detail: z.string(),
    more: z.string().optional(),
    topic: z.string().optional(),
    warning: z.boolean().optional(),
    hint: z.boolean().optional(),
    aboutRun: z.boolean().optional(),
    resolved: z.boolean().optional(),
  }),
  'history-file': z.null(),
} as const satisfies Record<string, z.ZodType>;

const playbackShape = z.object({ playing: z.boolean(), speed: speedSchema });

// Validates only the outer shape: a frame carries thousands of packed events, which their codec validates.
const frameShape = z.object({
  run: z.int().min(0),
  frame: z.int().min(0),
  events: packedEventsSchema,
  views: z.array(z.object({ node, view: z.object({ slots: z.array(z.unknown()) }) })),
  now: z.number().min(0),
  playback: playbackShape,
  world: z.object({ seq: z.int().min(0), nodes: z.instanceof(Map) }).nullable(),
});

const sessionShape = z.object({
  run: z.int().min(0),
  header: z.object({ protocol: z.string(), seed: seedSchema, nodes: z.array(node) }),
  title: z.string(),
  playback: playbackShape,
});

const timelineShape = z.object({
  run: z.int().min(0),
  seq: z.int().min(0),
  at: z.int().min(0),
  marks: z.array(z.object({ seq: z.int().min(0), at: z.int().min(0), kind: z.string(), text: z.string() })),
  reset: z.boolean(),
  exactness: z.object({
    state: z.enum(['checking', 'exact', 'diverged', 'recorded', 'differs']),
    checked: z.int().min(0),
  }),
  expectations: z.array(
    z.object({ text: z.string(), state: z.enum(['open', 'met', 'broken', 'not-evaluated']), why: z.string() }),
  ),
  missed: z.array(z.string()).optional(),
  conditioned: z.array(z.int().min(0)),
});

const branchesShape = z.array(
  z.object({ id: z.int().min(1), name: z.string(), seq: z.int().min(0), at: z.int().min(0), current: z.boolean() }),
);

const recentShape = z.array(
  z.object({ id: z.string(), name: z.string(), saved: z.string(), closed: z.boolean(), lost: z.string() }),
);

const taskShape = z.object({
  id: z.int().min(0),
  title: z.string(),
  done: z.number().min(0).max(1),
  over: z.boolean(),
});
