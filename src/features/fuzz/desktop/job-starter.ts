import { removeFolder } from '#util/system/busy-files.ts';
import { makeWorkFolder } from '#util/system/work-folder.ts';
import { workerPath } from '#util/system/worker-path.ts';
import { checkRoom } from '#cluster/threads/storage/check-room.ts';
import { realClock } from '#session/jobs/real-clock.ts';
import { runJob } from '#session/jobs/run-job.ts';
import { TestPlan } from '../test/plan.ts';
import type { StartJob } from '../window/lab.ts';
import { planOf } from '../plan.ts';

/** @param folder the folder of the worker bundles */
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
