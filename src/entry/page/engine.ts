/** The part of the page's host that runs clusters and jobs. All nodes of a cluster share its router's worker. */
import type { AppHost } from '../window/app.ts';
import { describeEvent } from '#session/run/describe.ts';
import { runOnPool } from '#session/jobs/job-pool.ts';
import { ReplayerClient } from '#cluster/replayer/replayer-client.ts';
import { RouterClient } from '#cluster/threads/router-client.ts';
import { version } from '#package.json' with { type: 'json' };
import type { PageJournals } from './journals.ts';
import type { Workers } from './workers.ts';

/** Every worker holds a copy of the engine. */
const CORES_MAX = 8;

/** @param settled delays a replayer that is not needed at once */
export function workerEngine(workers: Workers, journals: PageJournals, settled: Promise<void>) {
  const cores = Math.min(navigator.hardwareConcurrency || 2, CORES_MAX);
  const spawn = () => workers.spawn({ role: 'job' });
  return {
    engine: {
      version,
      settled: Promise.resolve(),
      startCluster: async ({ resume, ...start }) =>
        new RouterClient({ ...start, ...(resume && { resume }), observe: true }, (data) =>
          workers.spawn({ role: 'router', data }, [start.replayer]),
        ),
      startReplayer: (soon) =>
        ReplayerClient.start({
          spawn: () => workers.spawn({ role: 'replayer' }),
          describe: describeEvent,
          ...(!soon && { after: settled }),
        }),
      startJournal: ({ session }) => journals.start(session),
      discard: async () => {},
      report: (error) => reportError(error),
    },
    // Inline nodes have no folders.
    directory: '',
    launch: '',
    cores,
    runList: (plan, onNews, signal, halt) => runOnPool(plan, { spawn, threads: cores, onNews, signal, halt }),
  } satisfies Partial<AppHost<never>>;
}
