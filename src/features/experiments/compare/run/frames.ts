/**
 * Builds the window's frames for a compared cluster. A frame holds the events since the previous one, or a full
 * snapshot after a seek or when the window has fallen behind.
 */
import type { LogMark } from '#cluster/events/event-log.ts';
import { FRAME_EVENTS_MAX, type Playback } from '#cluster/events/frames.ts';
import { forkWorld } from '#cluster/world/world.ts';
import type { NodeId, NodeView } from '#protocols/kit/protocol.ts';
import { FrameFlow } from '#cluster/inline/frame-flow.ts';
import type { ClusterFrame } from '../live.ts';
import type { ComparedCluster } from './cluster.ts';
import type { ClusterGroup } from './cluster-group.ts';

/** The number of earlier events available to *Why?* after a seek. */
const EARLIER_EVENTS = 8000;

export class ComparedFrameSource extends FrameFlow {
  private readonly run: number;
  /**
   * `explains` is set if the window wants each snapshot to include the events that led up to it. `lacksEvents` is set
   * if the last snapshot was sent without those events.
   */
  explains = false;
  private lacksEvents = false;
  /** The cluster whose events, up to log position `mark`, have been sent to the window. */
  private known: ComparedCluster | null = null;
  private mark: LogMark | null = null;
  /** Each node's last view, and its JSON as sent to the window. */
  private readonly views = new Map<NodeId, { readonly view: NodeView; readonly text: string }>();

  /** @param run the run number that the window uses */
  constructor(run: number) {
    super();
    this.run = run;
  }

  /** Returns null if no window is attached or too many frames are unacknowledged. */
  next(shown: ClusterGroup, index: number, playback: Playback): ClusterFrame['frame'] | null {
    if (!this.wanted) return null;
    const [one, { now }] = [shown.clusters[index]!, shown];
    one.refreshViews();
    const { log } = one.cluster.scheduler;
    const end = log.mark();
    const since = this.known === one && !this.behind ? log.since(this.mark!) : null;
    const isBehind = since === null || since.count > FRAME_EVENTS_MAX;
    // Omit the events that precede a snapshot while the window lags behind playback, because re-executing them for
    // every frame would halve the speed.
    const looksBack = this.explains && !(isBehind && playback.playing);
    const whole = isBehind || (looksBack && this.lacksEvents);
    if (whole) this.lacksEvents = !looksBack && end.seq > 0;
    const events = whole ? log.between(end, end)! : since;
    if (whole) this.views.clear();
    const views = this.changedIn(one);
    [this.known, this.mark, this.behind] = [one, end, false];
    return {
      run: this.run,
      frame: this.countFrame(),
      events,
      views: `[${views.join()}]`,
      now,
      playback,
      world: whole ? forkWorld(one.measures.world) : null,
      ...(whole && { earlier: looksBack ? shown.latestEvents(index, EARLIER_EVENTS) : null }),
    };
  }

  /** Returns only the changed views, since most steps leave a node's view unchanged. */
  private changedIn({ cluster }: ComparedCluster): readonly string[] {
    return [...cluster.views].flatMap(([node, view]) => {
      const before = this.views.get(node);
      if (before?.view === view) return [];
      const text = JSON.stringify({ node, view });
      this.views.set(node, { view, text });
      return before?.text === text ? [] : [text];
    });
  }
}
