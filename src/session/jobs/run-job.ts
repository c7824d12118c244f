import { startWatchedWorker } from '#cluster/threads/start-worker.ts';
import { runOnPool, type JobOptions, type JobPlan } from './job-pool.ts';

export type { JobPlan };

/** `runOnPool` with Node's threads, which run the bundle `worker`. */
export function runJob<Piece, News, Result, Outcome>(
  plan: JobPlan<Piece, News, Result, Outcome>,
  { worker, ...options }: Omit<JobOptions<News>, 'spawn'> & { readonly worker: string },
): Promise<Outcome> {
  // The options of a script that imports Synod, such as --input-type, may not apply to a worker.
  return runOnPool(plan, { ...options, spawn: () => startWatchedWorker(worker, { execArgv: [] }) });
}
