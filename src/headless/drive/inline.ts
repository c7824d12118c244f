import { setImmediate as turn, setTimeout as sleep } from 'node:timers/promises';
import { refusalText } from '#engine/cluster/script/script.ts';
import { InlineCluster } from '#simulator/inline.ts';
import { replayTo } from '#simulator/replay.ts';
import {
  TURN_MS,
  type ReplayRequest,
  type DriveRequest,
  type DriveResult,
  type DriveListener,
  type CliReplayResult,
} from './drive.ts';

/** Virtual time per step at maximum speed, µs. */
export const TURN_US = 250_000;

export async function driveInline({ header, until, speed, signal, listener }: DriveRequest): Promise<DriveResult> {
  const cluster = new InlineCluster(header);
  const forwardEvents = liveEventForwarder(cluster, listener);
  const begun = performance.now();
  while (!signal.aborted && cluster.now < until && !cluster.scheduler.awaitsStep) {
    const wall = speed === 'max' ? cluster.now + TURN_US : Math.round((performance.now() - begun) * 1000 * speed);
    cluster.runUntil(Math.min(wall, until));
    forwardEvents();
    await listener.ready?.();
    // Also yields so that Ctrl+C is handled.
    await sleep(speed === 'max' ? 0 : TURN_MS);
  }
  return driveResultOf(cluster);
}

export function driveResultOf(cluster: InlineCluster): DriveResult {
  const { now, digest, warnings, checked, scheduler } = cluster;
  const end = { at: now, seq: scheduler.log.seq };
  return { run: cluster.run(), end, digest, script: scheduler.scriptProgress(), warnings, checked };
}

export async function replayInline({ run, end, enough, listener }: ReplayRequest): Promise<CliReplayResult> {
  const cluster = new InlineCluster(run.header);
  const forwardEvents = eventForwarder(cluster, listener);
  const steps = replayTo(cluster, run.journal, end);
  for (;;) {
    const { done, value } = steps.next();
    forwardEvents();
    const complete = done === true;
    if (complete || enough()) {
      const { log, now } = cluster.scheduler;
      return {
        end: { at: now, seq: log.seq },
        digest: log.digest,
        complete,
        divergence: complete ? value : null,
        ...(complete && { script: cluster.scheduler.scriptProgress() }),
        ...(cluster.warnings.length > 0 && { warnings: cluster.warnings }),
        ...(cluster.checked.length > 0 && { checked: cluster.checked }),
      };
    }
    await listener.ready?.();
    await turn();
  }
}

export function liveEventForwarder(cluster: InlineCluster, listener: DriveListener): () => void {
  const forwardEvents = eventForwarder(cluster, listener);
  const { refused } = cluster.scheduler;
  let [refusals, warnings] = [0, 0];
  return () => {
    forwardEvents();
    for (; refusals < refused.length; refusals++)
      listener.problem('A command of the scenario could not be carried out', refusalText(refused[refusals]!));
    for (; warnings < cluster.warnings.length; warnings++)
      listener.problem('Warning', cluster.warnings[warnings]!.text);
  };
}

function eventForwarder(cluster: InlineCluster, listener: DriveListener): () => void {
  const { log } = cluster.scheduler;
  let mark = log.mark();
  return () => {
    const packed = log.since(mark);
    if (packed === null) throw new Error('the event log dropped events before they were forwarded');
    mark = log.mark();
    if (packed.count > 0) listener.events(packed);
  };
}
