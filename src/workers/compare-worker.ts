/** Entry point of the thread that plays a comparison. Bundled to out/main/compare-worker.cjs. */
import { parentPort, workerData } from 'node:worker_threads';
import type { FromLive, ToLive } from '#experiments/compare/live.ts';
import type { ComparedStart } from '#experiments/compare/run/cluster.ts';
import { LiveComparison } from '#experiments/compare/run/live-comparison.ts';
import type { Playback } from '#engine/cluster/events/frames.ts';

export interface LiveData {
  readonly comparison: number;
  readonly starts: readonly ComparedStart[];
  readonly playback: Playback;
}

const port = parentPort!;
serve(workerData as LiveData);

function serve({ comparison, starts, playback }: LiveData): void {
  const live = new LiveComparison(
    comparison,
    starts,
    playback,
    (message: FromLive) => port.postMessage(message),
    () => performance.now(),
  );
  let timer: NodeJS.Timeout | null = null;
  const turn = (): void => {
    timer = null;
    const wait = live.turn();
    if (!live.idle) timer = setTimeout(turn, wait);
  };
  port.on('message', (message: ToLive) => {
    live.onMessage(message);
    timer ??= setTimeout(turn, 0);
  });
  turn();
}
