/** Detects the reply that breaks the guarantee of the client history, such as a stale read. No event reports that. */
import { checkHistory } from '../checks/linearizability/check.ts';
import { HistoryRecorder } from '../checks/linearizability/history.ts';
import { readEvents, type EventLog, type LogMark } from '../events/event-log.ts';
import type { Scheduler } from '../scheduler/scheduler.ts';
import { InlineCluster } from '../inline/inline.ts';
import { finish, replayTo } from '../inline/replay.ts';

/** This check blocks the router, so it is limited to small runs. The replayer thread checks runs of any size. */
const EVENTS_MAX = 10_000;
const CALLS_MAX = 100;
const STATES_MAX = 2000;

export class ReplyWatch {
  readonly #log: EventLog;
  readonly #recorder: HistoryRecorder;
  #mark: LogMark;
  #isOver: boolean;

  constructor({ header, journal, protocol, now, log }: Scheduler) {
    this.#recorder = new HistoryRecorder(header);
    this.#log = log;
    this.#mark = log.mark();
    this.#isOver = log.seq > EVENTS_MAX;
    if (this.#isOver || log.seq === 0) return;
    // The log of a resumed run lacks the earlier events.
    const copy = new InlineCluster(header, { protocol });
    this.#isOver = finish(replayTo(copy, journal, { at: now, seq: log.seq })) !== null;
    if (!this.#isOver) this.#judge(copy.scheduler.log, { chunk: 0, offset: 0, seq: 0, at: 0 });
  }

  /** Whether the first wrong reply has come since the last call. */
  hasWrongReply(): boolean {
    if (this.#isOver || this.#log.seq === this.#mark.seq) return false;
    const from = this.#mark;
    this.#mark = this.#log.mark();
    return this.#judge(this.#log, from);
  }

  #judge(log: EventLog, from: LogMark): boolean {
    const packed = log.seq > EVENTS_MAX ? null : log.since(from);
    this.#isOver = packed === null;
    const events = packed === null ? [] : [...readEvents(packed)];
    for (const event of events) this.#recorder.take(event);
    if (!events.some(({ type }) => type === 'return')) return false;
    const history = this.#recorder.history();
    const isWrong = checkHistory(history, { statesMax: STATES_MAX }).type === 'violation';
    this.#isOver = isWrong || history.calls.length > CALLS_MAX;
    return isWrong;
  }
}
