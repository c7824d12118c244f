import type { Scheduler } from '../scheduler/scheduler.ts';
import type { FromRouter, RunMark } from './messages.ts';

const QUIET_MS_MAX = 250;

export class JournalReporter {
  private readonly scheduler: Scheduler;
  private readonly post: (message: FromRouter) => void;
  private readonly clock: () => number;
  private commands: number;
  private seq: number;
  private at: number;
  private virtualTime: number;
  /** The latest boundary between time slices. A failure can leave the scheduler in the middle of one. */
  private readonly boundary = { at: 0, seq: 0, commands: 0 };
  private isHeld = false;

  /** Existing commands and events count as already reported. */
  constructor(scheduler: Scheduler, say: (message: FromRouter) => void, clock: () => number) {
    this.scheduler = scheduler;
    this.post = say;
    this.clock = clock;
    this.commands = scheduler.journal.length;
    this.seq = scheduler.log.seq;
    this.at = clock();
    this.virtualTime = scheduler.now;
    this.noteBoundary();
  }

  /** Reports nothing during `work`, so that a failure of the computer takes back all of it. */
  async asOne<T>(work: () => Promise<T>): Promise<T> {
    this.noteBoundary();
    this.isHeld = true;
    try {
      return await work();
    } finally {
      this.isHeld = false;
    }
  }

  /** Reports the moment from which the run can continue after a failure of the computer. */
  reportBoundary(): void {
    const { commands, ...end } = this.boundary;
    this.post({ type: 'journal', entries: this.scheduler.journal.slice(this.commands, commands), end, digest: null });
  }

  /** Call between time slices. @param now whether to flush a program's output, which is otherwise batched */
  report(now = false): void {
    if (this.isHeld) return;
    this.noteBoundary();
    const { journal, log } = this.scheduler;
    if (journal.length === this.commands && log.seq === this.seq) return;
    const isUrgent = journal.length > this.commands && (now || journal.at(-1)!.command.type !== 'output');
    if (!isUrgent && this.clock() - this.at < QUIET_MS_MAX) return;
    this.send();
  }

  /** Reports where a paused run stands, which may be later than its last event. */
  reportPause(): void {
    if (this.scheduler.now !== this.virtualTime) this.send();
  }

  private noteBoundary(): void {
    const { boundary, scheduler } = this;
    boundary.at = scheduler.now;
    boundary.seq = scheduler.log.seq;
    boundary.commands = scheduler.journal.length;
  }

  private send(): void {
    this.noteBoundary();
    const { journal, log, now } = this.scheduler;
    this.post({ type: 'journal', entries: journal.slice(this.commands), ...runMark(this.scheduler) });
    this.commands = journal.length;
    this.seq = log.seq;
    this.at = this.clock();
    this.virtualTime = now;
  }
}

export function runMark({ now, log }: Scheduler): RunMark {
  return { end: { at: now, seq: log.seq }, digest: log.digest };
}
