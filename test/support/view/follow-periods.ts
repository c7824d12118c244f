import { AccountCursor } from '#cluster/results/account-cursor.ts';
import { ServiceLog } from '#cluster/results/service-log.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { applyEvent, createWorld } from '#cluster/world/world.ts';

/** Gives the periods of the events taken so far, as the replayer does for the window. */
export function followPeriods(header: RunHeader) {
  const world = createWorld(header);
  const log = new ServiceLog(world);
  const cursor = new AccountCursor(header, log);
  return {
    take: (event: RunEvent): void => log.take(event, world, applyEvent(world, event)),
    periods: () => cursor.periods(world),
  };
}
