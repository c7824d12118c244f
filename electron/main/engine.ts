import { availableParallelism } from 'node:os';
import { removeFolder } from '#util/system/busy-files.ts';
import { ReplayerClient } from '#cluster/replayer/replayer-client.ts';
import { runJob } from '#session/jobs/run-job.ts';
import { SessionJournal } from '#session/files/session-journal.ts';
import { ThreadCluster } from '#cluster/threads/thread-cluster.ts';
import type { Engine } from '#session/run/handles.ts';
import { describeEvent } from '#session/run/describe.ts';
import { spawnReplayer } from '#cluster/threads/spawn.ts';
import { checkRoom } from '#cluster/threads/storage/check-room.ts';
import { workerPath } from '#util/system/worker-path.ts';
import type { RunList } from '#session/jobs/run-list.ts';

interface RealEngineOptions extends Pick<Engine, 'version' | 'settled' | 'report' | 'logFailure'> {
  readonly journals: string;
  /** Delays the run until the window is drawn, so that they do not compete. */
  readonly seen?: Promise<void>;
}

/** @param folder the folder of the worker bundles */
export function realEngine(folder: string, { journals, seen, ...parts }: RealEngineOptions): Engine {
  const worker = (name: string): string => workerPath(folder, name);
  const workers = { router: worker('router'), node: worker('node'), program: worker('program') };
  return {
    ...parts,
    startCluster: ({ resume, ...start }) =>
      ThreadCluster.start({
        ...start,
        ...(resume !== null && { resume }),
        workers,
        observe: true,
        ...(seen && { after: seen }),
      }),
    startReplayer: (soon) =>
      ReplayerClient.start({
        spawn: () => spawnReplayer(worker('replayer')),
        describe: describeEvent,
        ...(!soon && { after: parts.settled }),
      }),
    startJournal: (options) => new SessionJournal({ folder: journals, ...options }),
    checkRoom,
    discard: removeFolder,
  };
}

export function listRunner(folder: string): RunList {
  const worker = workerPath(folder, 'job');
  return (plan, onNews, signal, halt) =>
    runJob(plan, { worker, threads: availableParallelism(), onNews, signal, halt });
}
