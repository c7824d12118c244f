import { mkdtemp } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { removeFolder } from '#host/busy-files.ts';
import { planOf } from '#explore/plan.ts';
import { ReplayerClient } from '#host/replayer/replayer-client.ts';
import { runJob } from '#host/jobs/run-job.ts';
import { probeProgram } from '#host/program/probe.ts';
import { SessionJournal } from '#host/session-journal.ts';
import { ThreadCluster } from '#host/thread/thread-cluster.ts';
import { makeWorkFolder } from '#host/work-folder.ts';
import { connectComparison } from '#app/experiments/comparison-thread.ts';
import type { AppHost } from '#app/app.ts';
import type { StartJob } from '#app/lab/lab.ts';
import { adoptLoginPath } from './own/login-path.ts';
import type { Probe } from './own/user-programs.ts';
import type { Engine } from '#app/run/handles.ts';
import { TestPlan } from '#explore/test/plan.ts';
import { realClock } from '#host/jobs/real-clock.ts';
import { describeEvent } from '#app/run/describe.ts';
import { spareThreads, spawnReplayer } from '#host/thread/spawn.ts';
import { startWatchedWorker } from '#host/thread/start-worker.ts';
import { checkRoom } from '#host/storage/check-room.ts';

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
