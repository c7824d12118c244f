import { setImmediate as turn, setTimeout as sleep } from 'node:timers/promises';
import { refusalText } from '#cluster/script/script.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { replayTo } from '#cluster/inline/replay.ts';
import { namedIds } from '#protocols/kit/named-text.ts';
import {
  TURN_MS,
  type ReplayRequest,
  type DriveRequest,
  type DriveResult,
  type DriveListener,
  type CliReplayResult,
} from './drive.ts';

/** A turn ends after this many events and time slices together, since slices can be empty: some milliseconds of work. */
const TURN_WORK = 1000;
/** The virtual time that passes per turn in an endless run with nothing left to do, µs. */
const IDLE_TURN_US = 4_000_000;

export async function driveInline({ header, until, speed, signal, listener }: DriveRequest): Promise<DriveResult> {
  const cluster = new InlineCluster(header);
  const forwardEvents = liveEventForwarder(cluster, listener);
  const begun = performance.now();
  while (!signal.aborted && cluster.now < until && !cluster.scheduler.awaitsStep) {
    const wall = speed === 'max' ? Infinity : Math.round((performance.now() - begun) * 1000 * speed);
    const isBehind = runTurn(cluster, Math.min(wall, until));
    if (!isBehind && wall === Infinity && until === Infinity) cluster.runUntil(cluster.now + IDLE_TURN_US);
    forwardEvents();
    await listener.ready?.();
    const isOver = cluster.now >= until || cluster.scheduler.awaitsStep;
    // Both let Ctrl+C through, but even a timer of 0 ms idles for a millisecond.
    await (isBehind || isOver ? turn() : sleep(TURN_MS));
  }
  return driveResultOf(cluster);
}

/**
 * Runs a bounded amount of work before virtual time `limit` (µs). A refused command ends the turn, so that it is reported
 * beside its events. @returns false once nothing is left to run before `limit`
 */
export function runTurn(cluster: InlineCluster, limit: number): boolean {
  const { log, refused } = cluster.scheduler;
  const [end, refusals] = [log.seq + TURN_WORK, refused.length];
  for (let slices = 0; log.seq + slices < end && refused.length === refusals; slices++)
    if (!cluster.runNextSlice(limit)) return false;
  // An interrupted trace ends between two steps.
  cluster.finishStep();
  return true;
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
      listener.problem('Warning', namedIds(cluster.warnings[warnings]!.text));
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
