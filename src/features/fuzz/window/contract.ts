import * as z from 'zod';
import { seedSchema } from '#cluster/setup/run.ts';
import { programFaults } from '../program/target.ts';
import type { ExploreRequest, JobResult, RunSize } from '#features/search/job.ts';
import type { FuzzRequest, LabProgress } from '../job.ts';
import { EXPLORE_NODES_MAX } from '#features/search/job.ts';
import type { FindingLine } from '#protocols/program/label-account.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { protocols } from '#protocols/kits.ts';
import { TEST_SECONDS } from '../test/stages.ts';
import type { TestRequest } from '../test/test.ts';
import { placeSchema } from '#session/contract/schemas.ts';
import type { SessionInfo } from '#cluster/events/frames.ts';

export type LabKind = 'test' | 'fuzz' | 'explore';

/** The limits of each form field; `first` is its initial value. */
export const labRanges = {
  runs: { min: 1, max: 1_000_000, first: 2000 },
  seconds: TEST_SECONDS,
  nodes: { min: 1, max: EXPLORE_NODES_MAX, first: 3 },
  proposers: { min: 1, max: EXPLORE_NODES_MAX, first: 2 },
  values: { min: 1, max: 6 },
  rounds: { min: 1, max: 9 },
  crashes: { min: 0, max: 5, first: 0 },
  statesMax: { min: 1000, max: 20_000_000, first: 500_000 },
} as const;

const within = ({ min, max }: { readonly min: number; readonly max: number }) => z.int().min(min).max(max);

const target = {
  protocol: z.enum(protocols.map(({ name }) => name) as [string, ...string[]]),
  /** `null` for the correct protocol. */
  mutant: z.string().max(100).nullable(),
};

/** Looks for violations of these checks only, and continues past others. @default all */
const only = z.array(z.string().max(100)).min(1).max(100).optional();

const batch = { runs: within(labRanges.runs), seed: seedSchema, shrink: z.boolean() };
const faults = z.array(z.enum(programFaults)).max(programFaults.length);
const overTcp = z.boolean().optional();

export const labRequests = {
  'lab:fuzz': z.strictObject({ ...target, ...batch, only }),
  /** Fuzzes the open run's program. The main process supplies the command and asks for consent. */
  'lab:fuzz-program': z.strictObject({ ...batch, faults, overTcp }),
  'lab:test': z.strictObject({ seconds: within(labRanges.seconds), faults, overTcp }),
  /** Starts an exhaustive search; with `here`, from the current run's state. */
  'lab:explore': z.strictObject({
    ...target,
    nodes: within(labRanges.nodes),
    proposers: within(labRanges.proposers),
    values: within(labRanges.values),
    rounds: within(labRanges.rounds),
    crashes: within(labRanges.crashes),
    statesMax: within(labRanges.statesMax),
    symmetry: z.boolean(),
    reduction: z.boolean(),
    here: z.boolean(),
    /** The past moment that `here` means. @default the end of the run */
    place: placeSchema.optional(),
    only,
  }),
  /** Cancels the running job and keeps its findings. */
  'lab:cancel': z.undefined(),
  'lab:state': z.undefined(),
  'lab:open': z.strictObject({ finding: z.int().min(1) }),
  'lab:save': z.strictObject({ finding: z.int().min(1) }),
  'lab:save-scenario': z.strictObject({ finding: z.int().min(1) }),
} as const;

export interface LabResults {
  /** The new job's initial status. */
  'lab:fuzz': LabUpdate;
  'lab:test': LabUpdate;
  'lab:fuzz-program': LabUpdate;
  'lab:explore': LabUpdate;
  'lab:cancel': null;
  'lab:state': readonly LabUpdate[];
  'lab:open': SessionInfo;
  /** The file name; `null` if the user cancelled. */
  'lab:save': string | null;
  'lab:save-scenario': string | null;
}

export type LabRequest = TestRequest | FuzzRequest | (Omit<ExploreRequest, 'from'> & { readonly here: boolean });

export interface LabFinding {
  /** Unique until the app restarts. */
  readonly id: number;
  /** What broke, in a short sentence. */
  readonly headline: string;
  /** Its text is in plain words, and includes the rule. */
  readonly violation: Pick<Violation, 'check' | 'slot' | 'text'>;
  /** The kind of each line of that text. */
  readonly kinds: readonly FindingLine['kind'][];
  readonly seed: number | null;
  readonly size: RunSize;
  readonly before: RunSize | null;
  readonly testable: boolean;
}

/** `over` means that the job ended without being cancelled or failing. */
export type LabState = 'running' | 'over' | 'cancelled' | 'failed';

export interface LabUpdate {
  /** The job number increases with every job until the app restarts. */
  readonly job: number;
  readonly kind: LabKind;
  readonly request: LabRequest;
  readonly state: LabState;
  /** Why the job failed or was cancelled automatically; otherwise empty. */
  readonly why: string;
  /** Wall-clock ms. */
  readonly elapsed: number;
  readonly progress: LabProgress;
  /** The per-second rate of the job's first progress counter; `null` if not known yet. */
  readonly rate: number | null;
  /** The job did all the requested work. */
  readonly complete: boolean;
  readonly sometimes: JobResult['sometimes'];
  /** This count includes findings that were not kept. */
  readonly found: number;
  /** `findings` starts at this index; the window already has the earlier ones. */
  readonly from: number;
  readonly findings: readonly LabFinding[];
}

const count = z.int().min(0);
const labUpdateShape = z.object({
  job: z.int().min(1),
  kind: z.enum(['test', 'fuzz', 'explore']),
  request: z.object({ type: z.string() }),
  state: z.enum(['running', 'over', 'cancelled', 'failed']),
  why: z.string(),
  elapsed: z.number().min(0),
  progress: z.object({
    done: z.number().min(0).max(1).nullable(),
    counts: z.array(z.object({ name: z.string(), value: z.number() })),
  }),
  rate: z.number().nullable(),
  complete: z.boolean(),
  sometimes: z.array(z.object({ name: z.string(), meaning: z.string(), seen: z.boolean() })),
  found: count,
  from: count,
  findings: z.array(z.object({ id: z.int().min(1), violation: z.object({ check: z.string(), text: z.string() }) })),
});

export const labMessages = {
  lab: z.custom<LabUpdate>((given) => labUpdateShape.safeParse(given).success, 'a job update was expected'),
} as const;
