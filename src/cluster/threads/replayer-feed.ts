/**
 * Streams the live run to the replayer in batches that end between time slices. It never blocks the run: a slow replayer
 * catches up from the event log, and compares by digest any events that the log has discarded.
 */
import type { LogMark } from '../events/event-log.ts';
import type { RunPlace } from '../setup/run.ts';
import type { Scheduler } from '../scheduler/scheduler.ts';
import type { FollowBatch, FollowCredit } from '../replayer/messages.ts';
import { listen, type Port } from './port.ts';

/** A batch ends at either limit. The replayer publishes updates no more often than this anyway. */
const BATCH_EVENTS = 4000;
const BATCH_MS = 200;
/** The maximum number of unacknowledged batches. */
const IN_FLIGHT_MAX = 4;
/** Beyond this many queued batches, neighbouring ones are merged. */
const WAITING_MAX = 256;

/** The boundary between two time slices at which a batch ends. */
interface SliceBoundary {
  readonly mark: LogMark;
  readonly place: RunPlace;
  /** The journal's length at this point. */
  readonly commands: number;
  readonly digest: string;
}

export class ReplayerFeed {
  private readonly port: Port;
  private readonly scheduler: Scheduler;
  private readonly clock: () => number;
  private lastSent: SliceBoundary;
  private latest: SliceBoundary;
  private waiting: SliceBoundary[] = [];
  private sent = 0;
  private taken = 0;
  private cutAt: number;

  /**
   * Create the feed between two time slices.
   * @param late whether the replayer is behind the run, and must catch up and compare by digest
   */
  constructor(port: Port, scheduler: Scheduler, clock: () => number, late: boolean) {
    this.port = port;
    this.scheduler = scheduler;
    this.clock = clock;
    this.cutAt = clock();
    this.lastSent = this.latest = this.here();
    listen(port, ({ taken }: FollowCredit) => {
      this.taken = taken;
      this.send();
    });
    // The replayer closes the port when it loads another run.
    port.on?.('close', () => {
      this.waiting = [];
      this.taken = -Infinity;
    });
    if (late) this.post({ from: 0, entries: this.scheduler.journal.slice(), events: null });
  }

  /** Call between time slices. @param now whether to end the batch immediately, as on a pause */
  onBoundary(now: boolean): void {
    if (this.taken === -Infinity) return;
    const { log, journal, now: at } = this.scheduler;
    const { mark, place, commands } = this.latest;
    if (mark.seq === log.seq && place.at === at && commands === journal.length) return;
    if (!now && log.seq - mark.seq < BATCH_EVENTS && this.clock() - this.cutAt < BATCH_MS) return;
    this.cutAt = this.clock();
    this.latest = this.here();
    this.waiting.push(this.latest);
    // Always keep the last boundary, from which the next batch continues.
    const last = this.waiting.length - 1;
    if (last >= WAITING_MAX) this.waiting = this.waiting.filter((_, i) => i % 2 === 1 || i === last);
    this.send();
  }

  private send(): void {
    while (this.waiting.length > 0 && this.sent - this.taken < IN_FLIGHT_MAX) {
      const from = this.lastSent;
      const to = (this.lastSent = this.waiting.shift()!);
      const { log, journal } = this.scheduler;
      const entries = journal.slice(from.commands, to.commands);
      this.post({ from: from.commands, entries, events: log.between(from.mark, to.mark) });
    }
  }

  /** Posts a batch that ends at `lastSent`. */
  private post(told: Pick<FollowBatch, 'from' | 'entries' | 'events'>): void {
    const { place, digest } = this.lastSent;
    const batch: FollowBatch = { ...told, end: place, digest, total: this.scheduler.log.seq };
    this.sent++;
    this.port.postMessage(batch, batch.events === null ? [] : [batch.events.bytes.buffer as ArrayBuffer]);
  }

  private here(): SliceBoundary {
    const { log, journal, now } = this.scheduler;
    return { mark: log.mark(), place: { at: now, seq: log.seq }, commands: journal.length, digest: log.digest };
  }
}
