import { readEvents } from '../events/event-log.ts';
import { NO_STEPS, type StepHistory } from '../world/place.ts';
import type { Run, RunPlace } from '../setup/run.ts';
import { isHandCommand } from '../commands/commands.ts';
import { applyEvent, createUnshownWorld } from '../world/world.ts';
import { InlineCluster } from './inline.ts';
import { replayTo } from './replay.ts';

/** Finds the places of a run's steps, by replaying it as far as it is played By hand. Yields periodically. */
export function* playedSteps({ header, journal }: Run, end: RunPlace): Generator<void, StepHistory> {
  const last = journal.findLast(({ command }) => isHandCommand(command));
  if (last === undefined) return NO_STEPS;
  const cluster = new InlineCluster(header);
  const world = createUnshownWorld(header);
  const { log } = cluster.scheduler;
  const replaying = replayTo(cluster, journal, end);
  for (;;) {
    const mark = log.mark();
    const { done } = replaying.next();
    for (const event of readEvents(log.since(mark)!)) applyEvent(world, event);
    if (done === true || (world.seq > last.seq && !world.byHand)) return world;
    yield;
  }
}
