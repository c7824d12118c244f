/** A wall-clock program's cluster, played in real time on a thread that may block. */
import { readEvents, type LogMark } from '#cluster/events/event-log.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { outputSize } from '#cluster/run-file/output.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import type { Programs } from '#protocols/kit/programs.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { JudgedRun } from '../judge/judged-run.ts';
import type { TestClock } from './test.ts';

export const LOOK_MS = 50;
const PUMP_MS = 2;
/** Virtual time skips longer stalls of this thread, so that clients do not time out on replies that wait in a pipe. */
const TURN_MAX_US = 50_000;
const STATES_MAX = 100_000;
const RECENT_EVENTS = 500;

export class RealTimeRun extends JudgedRun {
  private readonly clock: TestClock;
  private readonly played: RunEvent[] = [];
  private read: LogMark;
  private turnedAt: number;

  constructor(header: RunHeader, programs: Programs, clock: TestClock) {
    super(header, { programs, twice: true, statesMax: STATES_MAX });
    this.clock = clock;
    this.turnedAt = clock.now();
    this.read = this.cluster.scheduler.log.mark();
    this.mark(0);
  }

  *advance(): Generator<void, boolean> {
    if (this.found === null) this.play(LOOK_MS);
    yield;
    return this.found === null;
  }

  /** The size of the program's recorded output. */
  get size(): number {
    return this.cluster.scheduler.journal.reduce((sum, entry) => sum + outputSize(entry), 0);
  }

  /** Plays for `ms` of real time, or until a live check fails. */
  play(ms: number): void {
    const { cluster, clock } = this;
    const { scheduler } = cluster;
    const end = clock.now() + ms;
    do {
      clock.sleep(PUMP_MS);
      const now = clock.now();
      const limit = cluster.now + Math.max(1, Math.min(TURN_MAX_US, Math.round((now - this.turnedAt) * 1000)));
      this.turnedAt = now;
      cluster.pump();
      cluster.runUntil(limit);
      this.mark(cluster.now);
    } while (this.found === null && clock.now() < end);
    for (const event of readEvents(scheduler.log.since(this.read)!)) this.played.push(event);
    this.read = scheduler.log.mark();
  }

  /** The servers whose latest report says that they lead. */
  leaders(): NodeId[] {
    const leads = new Map<NodeId, boolean>();
    for (const event of this.played) if (event.type === 'lead') leads.set(event.node, event.on);
    return [...leads.keys()].filter((node) => leads.get(node));
  }

  /** The server with the most recent traffic to and from other servers, which is usually the leader. */
  busiest(): NodeId {
    const ends = this.played
      .slice(-RECENT_EVENTS)
      .flatMap((event) =>
        event.type === 'send' && !isClient(event.node) && !isClient(event.to) ? [event.node, event.to] : [],
      );
    const traffic = (node: NodeId): number => ends.filter((end) => end === node).length;
    return this.cluster.scheduler.header.nodes.toSorted((a, b) => traffic(b) - traffic(a))[0]!;
  }
}
