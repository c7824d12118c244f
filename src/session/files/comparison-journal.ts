/**
 * Autosave of a comparison. Its clusters change together, and undo shortens all their journals, so the file is replaced
 * as a whole: a crash leaves them all at the same moment.
 */
import type { ComparisonRecord } from '#cluster/run-file/comparison-record.ts';

/** The suffix differs from a run journal's, because an older Synod would list the file as damaged. */
export const COMPARISON_SUFFIX = '.comparison';
export const COMPARISON_PREFIX = 'comparison-';

/** The delay before saving progress alone, and before retrying a failed write. */
const SOON_MS = 500;

const PROBLEM = { topic: 'comparison-journal', title: 'The comparison cannot be saved automatically' };

export function isComparisonId(id: string): boolean {
  return id.startsWith(COMPARISON_PREFIX);
}

/** Where one comparison is stored. It counts as open until `release`. */
export interface ComparisonSlot {
  write(record: Omit<ComparisonRecord, 'process'>): Promise<void>;
  remove(): Promise<void>;
  release(): void;
  /** Says why a write failed, and what to do. */
  explain(error: unknown): string;
}

interface ComparisonJournalOptions {
  readonly slot: ComparisonSlot;
  snapshot(): Promise<Omit<ComparisonRecord, 'process' | 'closed'>>;
  /** Called once when saving begins to fail, and with `resolved` when it works again or the journal ends. */
  onProblem(problem: {
    readonly topic: string;
    readonly title: string;
    readonly detail: string;
    readonly resolved?: true;
  }): void;
}

export class ComparisonJournal {
  readonly #options: ComparisonJournalOptions;
  #writing: Promise<void> = Promise.resolve();
  /** Whether a write is queued. It will include any change made before it starts. */
  #isQueued = false;
  #timer: NodeJS.Timeout | null = null;
  #failing = false;
  #ended = false;

  constructor(options: ComparisonJournalOptions) {
    this.#options = options;
  }

  get failing(): boolean {
    return this.#failing;
  }

  /** Resolves when the comparison is synced, or the failure is reported. Never rejects. */
  save(): Promise<void> {
    if (this.#isQueued || this.#ended) return this.#writing;
    this.#isQueued = true;
    return (this.#writing = this.#writing.then(() => {
      this.#isQueued = false;
      return this.#write(false).catch((error: unknown) => this.#fail(error));
    }));
  }

  saveSoon(): void {
    if (this.#timer !== null) return;
    this.#timer = setTimeout(() => {
      this.#timer = null;
      void this.save();
    }, SOON_MS);
    // A browser's timer is a number.
    this.#timer.unref?.();
  }

  /** @throws a file system error; the last synced state is then listed as interrupted */
  async end(how: 'closed' | 'interrupted' | 'discarded'): Promise<void> {
    this.#ended = true;
    await this.#writing;
    try {
      if (how === 'closed') await this.#write(true);
      if (how === 'discarded') await this.#options.slot.remove();
    } finally {
      this.#withdrawProblem();
      this.#options.slot.release();
    }
  }

  async #write(closed: boolean): Promise<void> {
    await this.#options.slot.write({ closed, ...(await this.#options.snapshot()) });
    this.#withdrawProblem();
    this.#failing = false;
  }

  #withdrawProblem(): void {
    if (this.#failing) this.#options.onProblem({ ...PROBLEM, detail: '', resolved: true });
  }

  #fail(error: unknown): void {
    if (!this.#failing && !this.#ended)
      this.#options.onProblem({
        ...PROBLEM,
        detail: this.#options.slot.explain(error),
      });
    this.#failing = true;
    this.saveSoon();
  }
}
