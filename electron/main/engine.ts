import { mkdtemp } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { removeFolder } from '#util/system/busy-files.ts';
import { planOf } from '#features/fuzz/plan.ts';
import { ReplayerClient } from '#cluster/replayer/replayer-client.ts';
import { runJob } from '#session/jobs/run-job.ts';
import { probeProgram } from '#features/programs/processes/probe.ts';
import { SessionJournal } from '#session/files/session-journal.ts';
import { ThreadCluster } from '#cluster/threads/thread-cluster.ts';
import { makeWorkFolder } from '#util/system/work-folder.ts';
import { connectComparison } from '#features/experiments/window/comparison-thread.ts';
import type { AppHost } from '#entry/window/app.ts';
import type { StartJob } from '#features/fuzz/window/lab.ts';
import { adoptLoginPath } from '#features/programs/desktop/login-path.ts';
import type { Probe } from '#features/programs/desktop/user-programs.ts';
import type { Engine } from '#session/run/handles.ts';
import { TestPlan } from '#features/fuzz/test/plan.ts';
import { realClock } from '#session/jobs/real-clock.ts';
import { describeEvent } from '#session/run/describe.ts';
import { spareThreads, spawnReplayer } from '#cluster/threads/spawn.ts';
import { startWatchedWorker } from '#cluster/threads/start-worker.ts';
import { checkRoom } from '#cluster/threads/storage/check-room.ts';

interface RealEngineOptions extends Pick<Engine, 'version' | 'settled' | 'report'> {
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
    keepSpares: (on) => (on ? spareThreads.keep() : void spareThreads.release()),
    checkRoom,
    discard: removeFolder,
  };
}

export function jobStarter(folder: string): StartJob {
  const worker = workerPath(folder, 'job');
  return async (request, { launch, ...options }) => {
    const run = (job: typeof request, checkDisk?: () => Promise<void>) =>
      job.type === 'test'
        ? runJob(new TestPlan(job, realClock.now), { ...options, worker, checkDisk })
        : runJob(planOf(job), { ...options, worker, checkDisk });
    if (!('program' in request) || launch === undefined) return run(request);
    const where = { cwd: launch.cwd, folder: await makeWorkFolder(), worker: workerPath(folder, 'program') };
    try {
      return await run({ ...request, launch: where }, () => checkRoom(where.folder));
    } finally {
      await removeFolder(where.folder);
    }
  };
}

export function comparisonEngine(folder: string): Pick<AppHost<unknown>, 'startComparison' | 'runList'> {
  const worker = workerPath(folder, 'job');
  return {
    startComparison: (data, listener) =>
      connectComparison(startWatchedWorker(workerPath(folder, 'compare'), { workerData: data }), listener),
    runList: (plan, onNews, signal, halt) =>
      runJob(plan, { worker, threads: availableParallelism(), onNews, signal, halt }),
  };
}

/** Probes a user's program in a temporary folder. @param scratch the prefix of that folder's path */
export function programProber(folder: string, scratch: string, warn: (warning: string) => void): Probe {
  let loginPath: Promise<void> | undefined;
  return async (options) => {
    // Load the login shell's PATH here rather than at startup: every program is probed before it runs.
    await (loginPath ??= adoptLoginPath());
    const nodeFolders = await mkdtemp(scratch);
    try {
      return await probeProgram({ ...options, folder: nodeFolders, worker: workerPath(folder, 'program'), warn });
    } finally {
      await removeFolder(nodeFolders);
    }
  };
}

/** Returns the path of a worker's script. A packaged app keeps these scripts unpacked, beside its asar archive. */
export function workerPath(folder: string, name: string): string {
  return join(folder.replace(/app\.asar(?=[\\/])/, 'app.asar.unpacked'), `${name}-worker.cjs`);
}
