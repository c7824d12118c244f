/** An in-thread cluster that records its events and counts occurrences of one condition. */
import { readEvents, type LogMark } from '#cluster/events/event-log.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { Observer } from '#cluster/script/conditions.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { replayTo } from '#cluster/inline/replay.ts';
import type { Occurrence } from '#scenario/expectations/conditions.ts';
import type { RunPosition } from './position.ts';

export class ObservedCluster {
  readonly cluster: InlineCluster;
  readonly observer: Observer;
  readonly events: RunEvent[] = [];
  #mark: LogMark;
  #awaited: Occurrence | null = null;
  #occurred = 0;
  /** A key that identifies the current `watchFor` call. The observer uses it to count each node only once per call. */
  #waiter = '';
  readonly #onEvent: ((event: RunEvent) => void) | undefined;

  /** @param onEvent called for each event, once the observer has taken it */
  constructor(header: RunHeader, onEvent?: (event: RunEvent) => void) {
    this.#onEvent = onEvent;
    this.cluster = new InlineCluster(header);
    this.observer = new Observer(this.cluster.scheduler.protocol, header);
    this.#mark = this.cluster.scheduler.log.mark();
  }

  get position(): RunPosition {
    return { run: this.cluster.run(), end: { at: this.cluster.now, seq: this.cluster.scheduler.log.seq } };
  }

  watchFor(condition: Occurrence | null): void {
    this.#awaited = condition;
    this.#occurred = 0;
    this.#waiter = String(this.events.length);
  }

  get hasOccurred(): boolean {
    return this.#awaited !== null && this.#occurred >= this.#awaited.count;
  }

  /** Processes the events since the last call. */
  read(): void {
    const { log } = this.cluster.scheduler;
    for (const event of readEvents(log.since(this.#mark)!)) {
      this.events.push(event);
      this.observer.take(event);
      this.#onEvent?.(event);
      if (this.#awaited !== null) this.#occurred += this.observer.countIn(this.#awaited.pattern, event, this.#waiter);
    }
    this.#mark = log.mark();
  }

  /** Replays up to a later position of the same run, or until `isEnough` holds. */
  follow({ run, end }: RunPosition, isEnough = () => false): void {
    for (const _ of replayTo(this.cluster, run.journal, end)) {
      this.read();
      if (isEnough()) return;
    }
    this.read();
  }
}
