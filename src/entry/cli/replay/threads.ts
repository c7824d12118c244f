import type { ReplayRequest, CliReplayResult } from '#session/terminal/drive/drive.ts';
import { withThreadCluster } from '#session/terminal/drive/threads.ts';

/** @throws SystemFailure if a disk or a thread fails */
export async function replayThreads({ run, end, enough, listener }: ReplayRequest): Promise<CliReplayResult> {
  return withThreadCluster(run.header, listener, async (watched) => {
    const replaying = watched.cluster.replay(run.journal, end);
    // Stopping early closes the cluster, which rejects this promise.
    replaying.catch(() => {});
    const replayed = await Promise.race([replaying, watched.until(enough)]);
    if (!replayed) return { ...watched.latest, complete: false, divergence: null };
    const { now, events, digest, divergence, script } = replayed;
    await watched.waitForEvents(events);
    return { end: { at: now, seq: events }, digest, complete: true, divergence, script };
  });
}
