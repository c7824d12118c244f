/** Plain replay without checkpoints, as a reference for the replayer's results. */
import type { PackedEvents } from '#cluster/events/event-log.ts';
import type { Run } from '#cluster/setup/run.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';

export interface RunPast {
  readonly run: Run;
}

/** Replays to the end of the step that contains event `seq - 1`. */
export function clusterAt({ run }: RunPast, seq: number): InlineCluster {
  const cluster = new InlineCluster(run.header, { observe: true });
  const { scheduler } = cluster;
  for (;;) {
    const entry = run.journal[scheduler.journal.length];
    if (entry === undefined || entry.seq >= seq) break;
    while (scheduler.log.seq < entry.seq && cluster.step(entry.at));
    cluster.runUntil(entry.at);
    cluster.replayEntry(entry);
  }
  while (scheduler.log.seq < seq && cluster.step());
  return cluster;
}

export function eventsOf(cluster: InlineCluster): PackedEvents {
  return cluster.scheduler.log.since({ chunk: 0, offset: 0, seq: 0, at: 0 })!;
}
