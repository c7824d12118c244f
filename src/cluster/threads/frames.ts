/**
 * Builds frames for a run's viewer from new events and changed views. A viewer that stops acknowledging gets no frames,
 * and later gets a snapshot with the latest events.
 */
import { applyEvent, applyView, createWorld, type World } from '../world/world.ts';
import { splitEvents, type LogMark } from '../events/event-log.ts';
import {
  FRAME_EVENTS_MAX,
  isFast,
  isSlow,
  SNAPSHOT_TAIL_EVENTS,
  type Frame,
  type PackedEvents,
  type Playback,
} from '../events/frames.ts';
import type { NodeOutput } from '../scheduler/batch.ts';
import type { Scheduler } from '../scheduler/scheduler.ts';
import type { NodeId, NodeView } from '#protocols/kit/protocol.ts';
import { FrameFlow } from '../inline/frame-flow.ts';

/** The interval between frames. It doubles at slow speeds, where packets stay in flight long enough to be seen. */
const FRAME_MS = 16;
const FRAME_SLOW_MS = 32;
/** The interval when nothing has happened, and a frame only updates the clock. */
const FRAME_QUIET_MS = 90;
/** Fast runs refresh views less often: views are most of a frame, and are copied four times in transit. */
const FAST_VIEW_INTERVAL_MS = 100;
/** The backlog size at which unsent events are applied to the snapshot and dropped. */
const WAITING_EVENTS_MAX = 20_000;

/** Returns the wall time until the next frame, ms. @param changed whether anything happened since the last */
export function frameIntervalMs(playback: Playback, changed: boolean): number {
  if (!changed) return playback.playing ? FRAME_QUIET_MS : Infinity;
  return isSlow(playback) ? FRAME_SLOW_MS : FRAME_MS;
}

export class FrameSource extends FrameFlow {
  private readonly scheduler: Scheduler;
  private readonly run: number;
  private readonly world: World;
  private mark: LogMark;
  private readonly views = new Map<NodeId, NodeView>();
  private readonly changed = new Set<NodeId>();
  /** Nodes that have taken a step since their last view. */
  readonly stale = new Set<NodeId>();
  private viewsFetchedAt = -Infinity;
  private viewsPending = false;

  /**
   * Create before the next event happens.
   * @param world the current world with the nodes' views, which this object then owns; omit for a new run
   */
  constructor(scheduler: Scheduler, run: number, world?: World) {
    super();
    this.scheduler = scheduler;
    this.run = run;
    this.world = world ?? createWorld(scheduler.header);
    this.mark = scheduler.log.mark();
  }

  take({ node, view }: Pick<NodeOutput, 'node' | 'view'>): void {
    if (view === null) {
      this.stale.add(node);
      return;
    }
    this.stale.delete(node);
    this.views.set(node, view);
    this.changed.add(node);
  }

  forget(node: NodeId): void {
    this.views.delete(node);
    this.changed.delete(node);
    this.stale.delete(node);
  }

  /** Returns the nodes whose views the next frame needs. @param wall wall time, ms */
  viewsDue(wall: number, playback: Playback): ReadonlySet<NodeId> {
    const isEarly = isFast(playback) && !this.behind && wall - this.viewsFetchedAt < FAST_VIEW_INTERVAL_MS;
    this.viewsPending = isEarly && this.stale.size > 0;
    if (isEarly) return new Set();
    this.viewsFetchedAt = wall;
    return this.stale;
  }

  /**
   * Returns the next frame; `null` if there is no viewer or it is behind on acknowledgements.
   * @param now the virtual time to show, µs
   */
  next(now: number, playback: Playback): Frame | null {
    const waiting = this.scheduler.log.seq - this.mark.seq;
    if (!this.wanted) {
      if (waiting > WAITING_EVENTS_MAX) this.fold(this.pending());
      return null;
    }
    let events = this.pending();
    let world: World | null = null;
    if (this.behind || waiting > FRAME_EVENTS_MAX) {
      events = this.foldAllBut(events, SNAPSHOT_TAIL_EVENTS);
      world = structuredClone(this.world);
      for (const node of this.views.keys()) this.changed.add(node);
      this.behind = false;
    }
    const views = [...this.changed].map((node) => ({ node, view: this.views.get(node)! }));
    this.changed.clear();
    this.foldEvents(events);
    for (const { node, view } of views) applyView(this.world, node, view);
    return {
      run: this.run,
      frame: this.countFrame(),
      events,
      views,
      now,
      playback,
      world,
      ...(this.viewsPending && { viewsPending: true }),
    };
  }

  private pending(): PackedEvents {
    const packed = this.scheduler.log.since(this.mark);
    if (packed === null) throw new Error('the event log discarded events before they were sent in a frame');
    this.mark = this.scheduler.log.mark();
    return packed;
  }

  private fold(events: PackedEvents): void {
    this.foldEvents(events);
    this.behind = true;
  }

  private foldEvents(events: PackedEvents): void {
    this.foldAllBut(events, 0);
  }

  private foldAllBut(events: PackedEvents, rest: number): PackedEvents {
    return splitEvents(events, Math.max(0, events.count - rest), (event) => applyEvent(this.world, event));
  }
}
