import type { JobHalt } from './job-pool.ts';
import type { Finished, ListPlan } from '#util/list-plan.ts';

/** Runs a plan on threads. Resolves to false if it was aborted before its end. */
export type RunList = <Piece extends object, Result>(
  plan: ListPlan<Piece, Result>,
  onNews: (finished: Finished<Result>) => void,
  signal: AbortSignal,
  halt?: JobHalt,
) => Promise<boolean>;
