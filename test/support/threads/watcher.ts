/** Watches a threaded cluster as the window does: applies frames to a world and acknowledges them. */
import { readEvents } from '#cluster/events/event-log.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import type { Frame } from '#cluster/events/frames.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { applyEvent, applyView, createWorld, type World } from '#cluster/world/world.ts';
import type { ThreadCluster } from '#cluster/threads/thread-cluster.ts';

export interface Watcher {
  readonly events: readonly RunEvent[];
  readonly frames: readonly Frame[];
  /** Resolves once all events so far have been applied. */
  world(): Promise<World>;
  until(wanted: (world: World) => boolean): Promise<World>;
}

export async function watch(cluster: ThreadCluster, header: RunHeader): Promise<Watcher> {
  const events: RunEvent[] = [];
  const frames: Frame[] = [];
  let world = createWorld(header);
  let seen = (): void => {};
  cluster.onFrame = (frame) => {
    if (frame.world !== null) world = frame.world;
    for (const event of readEvents(frame.events)) {
      applyEvent(world, event);
      events.push(event);
    }
    for (const { node, view } of frame.views) applyView(world, node, view);
    frames.push(frame);
    cluster.acknowledge(frame.frame);
    seen();
  };
  const until = async (wanted: (world: World) => boolean): Promise<World> => {
    while (!wanted(world)) await new Promise<void>((resolve) => (seen = resolve));
    return world;
  };
  await cluster.attach();
  return {
    events,
    frames,
    until,
    world: async () => {
      const { events: count } = await cluster.status();
      return until((one) => one.seq >= count);
    },
  };
}
