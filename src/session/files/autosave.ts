import type { ProgressMark, JournalSession as SavedSession } from '#cluster/run-file/journal.ts';
import type { SessionProgress } from './session-journal.ts';
import type { MainProblem } from '../contract/contract.ts';
import type { DocumentFile } from './document.ts';

export interface Journal {
  append(news: SessionProgress): Promise<void>;
  replace(session: SavedSession): Promise<void>;
  flush(): Promise<void>;
  close(): Promise<void>;
  keep(mark: ProgressMark | null, savedCopy?: DocumentFile): Promise<void>;
}

export type StartJournal = (options: {
  readonly session: SavedSession;
  readonly onProblem: (problem: MainProblem) => void;
  readonly onRecovered: () => void;
}) => Journal;

export class Autosave {
  /** `null` until the journal is created. */
  #journal: Journal | null = null;
  #closed = false;
  readonly #createJournal: () => Journal;
  readonly #created: Promise<void>;
  /** The write failure that was reported to the user. It is cleared when a write succeeds. */
  #problem: MainProblem | null = null;
  readonly #onProblem: (problem: MainProblem) => void;
  readonly #syncWaiters = new Set<() => void>();

  /**
   * @param saved returns the run's current branch tree
   * @param after the journal is created once this resolves; changes made before then are included through `saved`
   */
  constructor(
    start: StartJournal,
    saved: () => SavedSession,
    onProblem: (problem: MainProblem) => void,
    after: Promise<void>,
  ) {
    this.#onProblem = onProblem;
    this.#createJournal = () =>
      start({
        session: saved(),
        onProblem: (problem) => {
          this.#problem = { ...problem, topic: 'autosave' };
          for (const resolve of this.#syncWaiters) this.#settle(resolve);
          onProblem(this.#problem);
        },
        onRecovered: () => this.#withdrawProblem(),
      });
    this.#created = after.then(() => {
      if (!this.#closed) this.#journal = this.#createJournal();
    });
  }

  get isFailing(): boolean {
    return this.#problem !== null;
  }

  append(news: SessionProgress): void {
    void this.#journal?.append(news);
  }

  replace(session: SavedSession): void {
    void this.#journal?.replace(session);
  }

  /** Resolves when all changes are on disk, or at once if writes are failing (the user has been notified). */
  async synced(): Promise<void> {
    await this.#created;
    const journal = this.#journal;
    if (this.isFailing || journal === null) return;
    await new Promise<void>((resolve) => {
      this.#syncWaiters.add(resolve);
      void journal.flush().then(() => this.#settle(resolve));
    });
  }

  async isSafe(): Promise<boolean> {
    await this.synced();
    return !this.isFailing && !this.#closed;
  }

  /** Closes the journal and deletes its file. */
  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    await this.#journal?.close().finally(() => this.#withdrawProblem());
  }

  /**
   * Closes the journal and keeps it on disk.
   * @param mark the run's final position; `null` if it was interrupted
   * @param savedCopy a file that holds all of the run
   * @throws a file system error; the previous contents remain.
   */
  async keep(mark: ProgressMark | null, savedCopy?: DocumentFile): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    this.#journal ??= this.#createJournal();
    await this.#journal.keep(mark, savedCopy).finally(() => this.#withdrawProblem());
  }

  #withdrawProblem(): void {
    if (this.#problem !== null) this.#onProblem({ ...this.#problem, resolved: true });
    this.#problem = null;
  }

  #settle(resolve: () => void): void {
    this.#syncWaiters.delete(resolve);
    resolve();
  }
}
