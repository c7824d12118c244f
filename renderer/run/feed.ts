/**
 * Receives frames from the main process and folds their events into the world. Nothing here is reactive; `onCommit`
 * notifies the stores. A hidden window neither commits nor acknowledges, so the main process later sends it a snapshot
 * instead of an unbounded queue.
 */
import { logRow, lossIn, type LogRow } from '#view/text/log.ts';
import { mainMessages, type SynodBridge } from '#entry/window/contract.ts';
import type { MainProblem } from '#session/contract/contract.ts';
import type { LossCause } from '#cluster/events/events.ts';
import type { Frame, SessionInfo, Playback } from '#cluster/events/frames.ts';
import { splitEvents, type PackedEvents } from '#cluster/events/packed-events.ts';
import type { TimelineMoment } from '#cluster/replay/timeline.ts';
import { applyEvent, applyView, createWorld, type PacketWorld, type World } from '#cluster/world/world.ts';
import { LogRows, type EventRecord } from './log-rows.ts';
import { asSentences } from '#view/model/moment-text.ts';

const ROWS_MAX = 50_000;
/** How long a lost or delivered packet is kept for the painter, wall ms. */
const TRACE_MS = 1500;
/** The limit on kept losses and on kept arrivals. More would be indistinguishable on the stage. */
const TRACES_MAX = 256;

/** Acknowledgements are cumulative, so sending one per two frames halves the messages. */
const FRAMES_PER_ACK = 2;

/** A recently lost packet. `at` is wall time (performance.now), ms. */
export interface RecentLoss {
  readonly packet: PacketWorld;
  readonly cause: LossCause;
  /** The fraction of its path that the packet had travelled, 0 to 1. */
  readonly progress: number;
  readonly at: number;
  /** Virtual time, µs. */
  readonly when: number;
}

export interface RecentArrival {
  readonly packet: PacketWorld;
  readonly at: number;
}

export interface FeedState {
  session: SessionInfo | null;
  world: World | null;
  readonly rows: LogRows;
  readonly losses: RecentLoss[];
  readonly arrivals: RecentArrival[];
  /** Virtual time of the last frame, µs. */
  now: number;
  playback: Playback;
  /** The number of the last frame; 0 before the run's first. */
  frame: number;
  /** Incremented when the world changes. Many frames only advance the time. */
  version: number;
  jumps: number;
  /**
   * Whether every frame of the last commit had node views that were older than its events. Such frames can be used to
   * draw packets, but not text.
   */
  viewsPending: boolean;
}

interface FeedOptions {
  readonly bridge: SynodBridge;
  onCommit(state: FeedState): void;
  /** Called when a different run starts, before its first event is applied. */
  onSession(state: FeedState): void;
  onNews(state: FeedState): void;
  onProblem(problem: MainProblem): void;
  /** @default requestAnimationFrame */
  readonly schedule?: (callback: () => void) => void;
  /** Wall time in ms. @default performance.now */
  readonly wall?: () => number;
}

export interface Feed {
  readonly state: FeedState;
  /** Subscribes to the current run. The main process then pushes frames. */
  attach(): Promise<void>;
  /** Switches to this run, or updates its info if it is already shown. Ignores an older run. */
  begin(session: SessionInfo): void;
  /**
   * Prepends the rows of the events before the run's first frame.
   * @throws Error if the moment's events cannot be decoded
   */
  backfill(moment: TimelineMoment): void;
  stop(): void;
}

const brokenStream: MainProblem = {
  title: 'The window is out of date',
  detail:
    'The window could not read the latest events. The cluster is still running. Save the run and open the file, or start a new run.',
};

export function createFeed(options: FeedOptions): Feed {
  const { bridge, onCommit, onSession, onNews, onProblem } = options;
  const schedule = options.schedule ?? ((callback) => requestAnimationFrame(callback));
  const wall = options.wall ?? (() => performance.now());
  const state: FeedState = {
    session: null,
    world: null,
    rows: new LogRows(ROWS_MAX),
    losses: [],
    arrivals: [],
    now: 0,
    playback: { playing: false, speed: 1 },
    frame: 0,
    version: 0,
    jumps: 0,
    viewsPending: false,
  };
  let queue: Frame[] = [];
  let scheduled = false;
  let stopped = false;
  /** Set after an unreadable frame. Frames are then ignored until one carries a snapshot. */
  let awaitingSnapshot = false;
  /** The number of frames since the last acknowledgement; `newest` is the latest frame's number. */
  let unacknowledged = 0;
  let newest = 0;
  let lastSeq = -1;

  const unsubscribe = [
    bridge.on('frame', (message) => {
      const frame = mainMessages.frame.safeParse(message);
      if (!frame.success) return resync();
      queue.push(frame.data);
      // Commit a time-only frame directly: requesting an animation frame for it would cost more.
      if (!scheduled && isTimeOnly(frame.data)) commit();
      else request();
    }),
    bridge.on('session', (message) => {
      const session = mainMessages.session.safeParse(message);
      if (session.success) begin(session.data);
      else onProblem(brokenStream);
    }),
    bridge.on('problem', (message) => {
      const problem = mainMessages.problem.safeParse(message);
      if (problem.success) onProblem(problem.data);
    }),
  ];

  function request(): void {
    if (scheduled || stopped) return;
    scheduled = true;
    schedule(commit);
  }

  function commit(): void {
    scheduled = false;
    const session = state.session;
    // A run's first frames can arrive before its session message; keep them queued.
    if (stopped || session === null) return;
    const waiting = queue;
    queue = [];
    let changed = false;
    state.viewsPending = waiting.every(({ viewsPending }) => viewsPending === true);
    for (const frame of waiting) {
      if (frame.run > session.run) {
        queue.push(frame);
        continue;
      }
      if (frame.run !== session.run) continue;
      changed = take(frame) || changed;
      unacknowledged++;
      newest = frame.frame;
    }
    if (unacknowledged >= FRAMES_PER_ACK) {
      unacknowledged = 0;
      void bridge.request('frame:acknowledge', { run: session.run, frame: newest });
    }
    if (changed) onCommit(state);
  }

  function take(frame: Frame): boolean {
    if (awaitingSnapshot && frame.world === null) return false;
    try {
      if (frame.world !== null) {
        state.world = frame.world;
        state.losses.length = state.arrivals.length = 0;
      }
      if (frame.earlier !== undefined) {
        state.rows.clear();
        state.jumps++;
        lastSeq = -1;
        if (frame.earlier !== null) fillIn(frame.earlier);
      }
      fold(frame);
      if (frame.world !== null || frame.events.count > 0 || frame.views.length > 0) state.version++;
    } catch {
      if (frame.world === null) resync();
      else onProblem(brokenStream);
      return false;
    }
    awaitingSnapshot = false;
    state.now = frame.now;
    state.playback = frame.playback;
    state.frame = frame.frame;
    return true;
  }

  function fold(frame: Frame): void {
    const world = state.world;
    if (world === null) throw new Error('a frame came before its run');
    const at = wall();
    foldRows(world, frame.events, (row, record) => {
      if (row.packet !== null) trace(row, at);
      // A snapshot can repeat events that are already in the log.
      if (row.event.seq <= lastSeq) return;
      state.rows.push(row, record);
      lastSeq = row.event.seq;
    });
    for (const { node, view } of frame.views) applyView(world, node, view);
    // Losses at the current virtual time stay visible, for example while paused.
    if (state.losses.at(-1)?.when !== frame.now || state.losses.length > TRACES_MAX) expireTraces(state.losses, at);
    expireTraces(state.arrivals, at);
  }

  function trace({ event, packet }: LogRow, at: number): void {
    if (packet === null) return;
    const loss = lossIn(event);
    if (loss !== null) state.losses.push({ packet, at, when: event.at, ...loss });
    if (event.type === 'deliver') state.arrivals.push({ packet, at });
  }

  function resync(): void {
    if (awaitingSnapshot) return;
    awaitingSnapshot = true;
    void attach();
  }

  function begin(session: SessionInfo): void {
    const shown = state.session;
    if (shown !== null && session.run < shown.run) return;
    state.session = session;
    if (session.run === shown?.run) return onNews(state);
    state.world = createWorld(session.header);
    state.rows.clear();
    lastSeq = -1;
    state.losses.length = state.arrivals.length = 0;
    state.now = 0;
    state.playback = session.playback;
    state.frame = 0;
    state.version++;
    unacknowledged = 0;
    awaitingSnapshot = false;
    onSession(state);
    if (queue.length > 0) request();
  }

  function fillIn({ world, events }: Pick<TimelineMoment, 'world' | 'events'>): void {
    const older: [LogRow, EventRecord][] = [];
    foldRows(world, events, (row, record) => older.push([row, record]));
    const { rows } = state;
    const newer = rows.copy().filter(([{ event }]) => event.seq >= world.seq);
    rows.clear();
    for (const [row, record] of [...older, ...newer]) rows.push(row, record);
    lastSeq = Math.max(lastSeq, world.seq - 1);
  }

  async function attach(): Promise<void> {
    const answer = await bridge.request('session:attach', undefined);
    if (stopped) return;
    if (answer.ok) begin(answer.value);
    else onProblem({ title: 'The cluster is not running', detail: `${asSentences(answer.error)} Start a new run.` });
  }

  function stop(): void {
    stopped = true;
    for (const end of unsubscribe) end();
  }

  return { state, attach, begin, backfill: fillIn, stop };
}

/**
 * Applies events to a world, and calls `take` with the log row of each.
 * @throws CodecError if the events cannot be decoded
 */
export function foldRows(world: World, events: PackedEvents, take: (row: LogRow, record: EventRecord) => void): void {
  let before = events.baseAt;
  splitEvents(events, events.count, (event, from, to) => {
    const row = logRow(world, event);
    applyEvent(world, event);
    take(row, { bytes: events.bytes, from, to, before });
    before = event.at;
  });
}

function isTimeOnly({ world, events, views, playback }: Frame): boolean {
  return playback.playing && world === null && events.count === 0 && views.length === 0;
}

function expireTraces(traces: { readonly at: number }[], now: number): void {
  let old = Math.max(0, traces.length - TRACES_MAX);
  while (old < traces.length && now - traces[old]!.at > TRACE_MS) old++;
  if (old > 0) traces.splice(0, old);
}
