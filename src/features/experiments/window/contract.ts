/** The IPC requests for sweeps and the atlas. Both are background jobs whose results the window polls for. */
import * as z from 'zod';
import type { AtlasCell } from '../atlas/atlas.ts';
import type { SessionInfo } from '#cluster/events/frames.ts';
import { seedSchema } from '#cluster/setup/run.ts';
import { sweepSchema, type SweepSpec } from '#scenario/sweep.ts';
import type { Conclusion } from '#scenario/judge/verdict.ts';
import type { SweepReport } from '../sweep/sweep.ts';

export const ATLAS_SEED = 1;

export interface JobState {
  readonly running: boolean;
  /** Why the job failed, or empty. */
  readonly error: string;
}

export interface SweepSetup {
  readonly settings: readonly {
    readonly name: string;
    readonly label: string;
    readonly suggested: readonly string[];
  }[];
  /** The sweep defined in the comparison's file, using the names in `settings`. */
  readonly spec: SweepSpec | null;
  readonly until: string;
  readonly commands: number;
}

const name = z.string().max(100);
const atlas = z.strictObject({ servers: z.literal([3, 5]), seeds: z.int().min(1).max(100) });

export const experimentRequests = {
  'sweep:setup': z.undefined(),
  /** Starts a sweep. The previous sweep is kept if the new one is invalid. */
  'sweep:start': z.strictObject({ spec: sweepSchema, until: name }),
  'sweep:state': z.strictObject({ measure: name, beside: name.exactOptional() }),
  /** Records the measure and chart that are shown, to be saved with the comparison. */
  'sweep:show': sweepSchema.pick({ measure: true, beside: true, chart: true }),
  'sweep:cancel': z.undefined(),
  'sweep:resume': z.undefined(),
  /** The comparison stays open while the window shows the run. */
  'sweep:open': z.strictObject({ point: z.int().min(0), seed: seedSchema }),
  /** Asks for a file, and saves the results or the sweep itself. */
  'sweep:save': sweepSchema
    .pick({ measure: true, beside: true, chart: true })
    .extend({ as: z.enum(['csv', 'scenario']) }),
  /** Runs the atlas cells that have no result yet. */
  'atlas:start': atlas,
  'atlas:state': atlas,
  'atlas:cancel': z.undefined(),
  /** Opens the first run of a cell that had the outcome `letter`. */
  'atlas:open': atlas.extend({ row: name, graph: name, letter: z.string().length(1) }),
} as const satisfies Record<string, z.ZodType>;

export type ExperimentOutput<C extends keyof ExperimentResults> = z.output<(typeof experimentRequests)[C]>;

export interface ExperimentResults {
  'sweep:setup': SweepSetup;
  /** The form's validation error; null if the sweep started. */
  'sweep:start': string | null;
  'sweep:state': JobState & {
    readonly report: SweepReport | null;
    /** Null before the first sweep, and while one runs. */
    readonly conclusion: Conclusion | null;
  };
  'sweep:show': null;
  'sweep:cancel': null;
  'sweep:resume': null;
  'sweep:open': SessionInfo;
  /** The file name; null if the user cancelled. */
  'sweep:save': string | null;
  'atlas:start': null;
  'atlas:state': JobState & { readonly cells: readonly AtlasCell[] };
  'atlas:cancel': null;
  'atlas:open': SessionInfo;
}
