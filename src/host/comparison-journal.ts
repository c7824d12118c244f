/**
 * Autosave of a comparison. Its clusters change together, and undo shortens all their journals, so the file is replaced
 * as a whole: a crash leaves them all at the same moment.
 */
import { randomBytes } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { comparisonRecordText, type ComparisonRecord } from '#engine/cluster/run-file/comparison-record.ts';
import { removeFile } from './busy-files.ts';
import { ownIdentity } from './process-identity.ts';
import { openJournals } from './session-journal.ts';
import { systemFault } from './system-errors.ts';
import { replaceFile } from './write-file.ts';

/** The suffix differs from a run journal's, because an older Synod would list the file as damaged. */
export const COMPARISON_SUFFIX = '.comparison';
const ID_PREFIX = 'comparison-';

/** The delay before saving progress alone, and before retrying a failed write. */
const SOON_MS = 500;

const PROBLEM_TITLE = 'The comparison cannot be saved automatically';

export function isComparisonId(id: string): boolean {
  return id.startsWith(ID_PREFIX);
}

interface ComparisonJournalOptions {
  readonly folder: string;
  snapshot(): Promise<Omit<ComparisonRecord, 'process' | 'closed'>>;
  /** Called once when saving begins to fail, and with `resolved` when it works again or the journal ends. */
  onProblem(problem: { readonly title: string; readonly detail: string; readonly resolved?: true }): void;
}

export class ComparisonJournal {
  readonly #id = `${ID_PREFIX}${new Date().toISOString().replace(/\W/g, '')}-${randomBytes(4).toString('hex')}`;
  readonly #options: ComparisonJournalOptions;
  readonly #path: string;
  #writing: Promise<void> = Promise.resolve();
  /** Whether a write is queued. It will include any change made before it starts. */
  #isQueued = false;
  #timer: NodeJS.Timeout | null = null;
  #failing = false;
  #ended = false;

  constructor(options: ComparisonJournalOptions) {
    this.#options = options;
    this.#path = join(options.folder, this.#id + COMPARISON_SUFFIX);
    openJournals.add(this.#id);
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
    }, SOON_MS).unref();
  }

  /** @throws a file system error; the last synced state is then listed as interrupted */
  async end(how: 'closed' | 'interrupted' | 'discarded'): Promise<void> {
    this.#ended = true;
    await this.#writing;
    try {
      if (how === 'closed') await this.#write(true);
      if (how === 'discarded') await removeFile(this.#path);
    } finally {
      this.#withdrawProblem();
      openJournals.delete(this.#id);
    }
  }

  async #write(closed: boolean): Promise<void> {
    const text = comparisonRecordText({ process: ownIdentity(), closed, ...(await this.#options.snapshot()) });
    await mkdir(this.#options.folder, { recursive: true });
    await (await replaceFile(this.#path, text)).close();
    this.#withdrawProblem();
    this.#failing = false;
  }

  #withdrawProblem(): void {
    if (this.#failing) this.#options.onProblem({ title: PROBLEM_TITLE, detail: '', resolved: true });
  }

  #fail(error: unknown): void {
    if (!this.#failing && !this.#ended)
      this.#options.onProblem({
        title: PROBLEM_TITLE,
        detail:
          `${this.#options.folder}: ${systemFault(error, 'write').reason}. Nothing is lost while the comparison ` +
          'is open, and Synod keeps trying. Fix the cause, or save the comparison to another disk.',
      });
    this.#failing = true;
    this.saveSoon();
  }
}
