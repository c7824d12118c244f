import type { RunPlace, Run } from '#cluster/setup/run.ts';
import type { ThreadReplay } from '#cluster/threads/messages.ts';
import { ThreadCluster, type ThreadClusterOptions } from '#cluster/threads/thread-cluster.ts';

/** Replays a run on new threads at full speed, then closes them. @throws Error if the threads cannot start. */
export async function replayOnThreads(
  run: Run,
  end: RunPlace,
  options: Pick<ThreadClusterOptions, 'directory' | 'workers'>,
): Promise<ThreadReplay> {
  const playback = { playing: false, speed: 'max' } as const;
  const cluster = await ThreadCluster.start({ ...options, header: run.header, run: 1, playback, observe: false });
  try {
    return await cluster.replay(run.journal, end);
  } finally {
    await cluster.close();
  }
}
