import type { ClusterStartOptions } from '#session/run/handles.ts';
import type { LogMark } from '#cluster/events/event-log.ts';
import type { Frame } from '#cluster/events/frames.ts';
import { readEvents } from '#cluster/events/packed-events.ts';
import { applyEvent, applyView, createWorld, type World } from '#cluster/world/world.ts';
import { TestCluster } from '#test/unit/session/cluster.ts';

export class WatchedCluster extends TestCluster {
  /** The world after the last frame. */
  readonly world: World;
  #mark: LogMark;
  #frames = 0;

  constructor(start: ClusterStartOptions) {
    super(start, { observe: true });
    this.world = structuredClone(start.resume?.world) ?? createWorld(start.header);
    this.#mark = this.engine.scheduler.log.mark();
  }

  override async attach(): Promise<void> {
    await super.attach();
    this.onFrame(this.nextFrame(true));
  }

  protected override changed(): void {
    if (this.attached > 0) this.onFrame(this.nextFrame(false));
  }

  /** Returns the events since the last frame. A snapshot also includes the world before them. */
  nextFrame(snapshot: boolean): Frame {
    const { engine, run, playback } = this;
    const world = snapshot ? structuredClone(this.world) : null;
    const events = engine.scheduler.log.since(this.#mark)!;
    this.#mark = engine.scheduler.log.mark();
    for (const event of readEvents(events)) applyEvent(this.world, event);
    const views = [...engine.views].map(([node, view]) => ({ node, view: structuredClone(view) }));
    for (const { node, view } of views) applyView(this.world, node, view);
    return { run, frame: ++this.#frames, events, views, now: engine.now, playback, world };
  }
}
