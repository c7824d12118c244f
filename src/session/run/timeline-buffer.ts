/** Accumulates the replayer's timeline updates, so that a window that attaches later gets them all. */
import type { TimelineMark, TimelineUpdate } from '#cluster/replay/timeline.ts';
import type { RunPlace } from '#cluster/setup/run.ts';

interface SeqWaiter {
  readonly seq: number;
  readonly timer: NodeJS.Timeout;
  readonly resolve: () => void;
}

export class TimelineBuffer {
  readonly run: number;
  onNews: (news: TimelineUpdate) => void = () => {};
  readonly #marks: TimelineMark[] = [];
  readonly #waiters = new Set<SeqWaiter>();
  #latest: TimelineUpdate | null = null;

  constructor(run: number) {
    this.run = run;
  }

  readonly take = (news: TimelineUpdate): void => {
    if (news.run !== this.run) return;
    if (news.reset) this.#marks.length = 0;
    for (const mark of news.marks) this.#marks.push(mark);
    this.#latest = news;
    for (const waiting of this.#waiters) this.#settle(waiting);
    this.onNews(news);
  };

  /** Waits until the replayer has verified `seq` events, finds a divergence, or `within` wall-clock ms pass. */
  async waitForSeq(seq: number, within: number): Promise<void> {
    await new Promise<void>((resolve) => {
      const waiting: SeqWaiter = { seq, resolve, timer: setTimeout(() => this.#end(waiting), within) };
      this.#waiters.add(waiting);
      this.#settle(waiting);
    });
  }

  /** The whole timeline; `null` before the first update. */
  get all(): TimelineUpdate | null {
    return this.#latest === null ? null : { ...this.#latest, marks: [...this.#marks], reset: true };
  }

  get progress(): { readonly end: RunPlace; readonly chosen: number } | null {
    const latest = this.#latest;
    return latest === null ? null : { end: { at: latest.at, seq: latest.seq }, chosen: latest.chosen };
  }

  #settle(waiting: SeqWaiter): void {
    if (this.#latest === null) return;
    if (this.#latest.seq >= waiting.seq || this.#latest.exactness.state === 'diverged') this.#end(waiting);
  }

  #end(waiting: SeqWaiter): void {
    clearTimeout(waiting.timer);
    this.#waiters.delete(waiting);
    waiting.resolve();
  }
}
