/**
 * Autosaves the current session. Commands are synced before `append` resolves, and progress at least every second.
 * recent-runs.ts reads the journals.
 *
 * If a write fails, the data stays in memory, the write is retried, and the user is notified.
 */
import { randomBytes } from 'node:crypto';
import { mkdir, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import type { JournalEntry } from '#cluster/commands/commands.ts';
import {
  closedText,
  entriesText,
  markText,
  sessionText,
  type ProgressMark,
  type RecordPosition,
  type JournalSession,
} from '#cluster/run-file/journal.ts';
import type { ProcessIdentity } from '#util/process-identity.ts';
import { removeFile } from '#util/system/busy-files.ts';
import { ownIdentity } from '#util/system/process-identity.ts';
import { systemFault } from '#util/system/system-errors.ts';
import { replaceFile } from '#util/system/write-file.ts';
import type { DocumentFile } from './document.ts';
import { noteSavedCopy, SAVED_SUFFIX } from './saved-copy.ts';

/**
 * The minimum interval between progress marks. With the router's 250 ms reporting interval and a sync, a kill loses
 * under a second.
 */
const MARK_EVERY_MS = 500;
const RETRY_MS = 1000;
/** Once the file exceeds this size and has doubled, it is rewritten without outdated marks. */
const COMPACT_BYTES = 1024 * 1024;

export const JOURNAL_SUFFIX = '.journal';

export const openJournals = new Set<string>();

export function isOpenHere(id: string): boolean {
  return openJournals.has(id);
}

export interface SessionProgress extends ProgressMark {
  readonly entries: readonly JournalEntry[];
}

export interface JournalFiles {
  /** Replaces a file atomically, syncs it, and returns it open for writing. */
  replace(path: string, text: string): Promise<Pick<FileHandle, 'write' | 'datasync' | 'stat' | 'close'>>;
}

export interface SessionJournalOptions {
  readonly folder: string;
  readonly session: JournalSession;
  /** Called once when saving starts to fail. */
  readonly onProblem: (problem: { readonly title: string; readonly detail: string }) => void;
  readonly onRecovered?: () => void;
  readonly files?: JournalFiles;
  readonly markEveryMs?: number;
  readonly retryMs?: number;
  readonly compactBytes?: number;
}

const realFiles: JournalFiles = { replace: replaceFile };

export class SessionJournal {
  readonly id: string;
  readonly #path: string;
  readonly #options: SessionJournalOptions;
  readonly #files: JournalFiles;
  readonly #process: ProcessIdentity = ownIdentity();
  #session: JournalSession;
  /** The live branch's whole journal, including commands shared with its parent. */
  #entries: JournalEntry[];
  #mark: ProgressMark;
  #handle: Awaited<ReturnType<JournalFiles['replace']>> | null = null;
  /** The file's synced size, and its size after the last rewrite, in bytes. */
  #length = 0;
  #baseLength = 0;
  /** Records not yet synced; the last may be a mark. */
  #pending: string[] = [];
  #pendingMark = false;
  #needsRewrite = true;
  #waiting: (() => void)[] = [];
  #markWaiting: (() => void)[] = [];
  #working: Promise<void> | null = null;
  #markedAt = -Infinity;
  #markTimer: NodeJS.Timeout | null = null;
  #failing = false;
  #cancelRetryWait: () => void = () => {};
  #closed = false;

  constructor(options: SessionJournalOptions) {
    this.#options = options;
    this.#files = options.files ?? realFiles;
    const time = new Date().toISOString().replace(/\W/g, '');
    this.id = `${time}-${process.pid}-${randomBytes(4).toString('hex')}`;
    this.#path = join(options.folder, this.id + JOURNAL_SUFFIX);
    this.#session = options.session;
    const live = liveOf(options.session);
    this.#entries = [...live.run.journal];
    this.#mark = { ...live.end, digest: live.digest };
    openJournals.add(this.id);
    void this.#work();
  }

  get path(): string {
    return this.#path;
  }

  /**
   * Appends the live branch's progress. Without commands it writes only a mark, at most every `MARK_EVERY_MS`. Resolves
   * once synced, so it waits for a failing disk to recover.
   */
  append(news: SessionProgress): Promise<void> {
    const { entries, at, seq, digest } = news;
    if (this.#closed) return Promise.resolve();
    const same = seq === this.#mark.seq && at === this.#mark.at && digest === this.#mark.digest;
    this.#mark = { at, seq, digest };
    if (entries.length === 0) return same ? this.flush() : this.#markSoon();
    this.#dropPendingMark();
    const from = this.#entries.length;
    for (const entry of entries) this.#entries.push(entry);
    this.#pending.push(entriesText(this.#session.live, this.#entries, from));
    this.#addMark();
    return this.flush();
  }

  /** Rewrites the file after the branch tree has changed, and resolves once the file is synced. */
  replace(session: JournalSession): Promise<void> {
    if (this.#closed) return Promise.resolve();
    const live = liveOf(session);
    this.#session = session;
    this.#entries = [...live.run.journal];
    this.#mark = { ...live.end, digest: live.digest };
    this.#needsRewrite = true;
    return this.flush();
  }

  /** Resolves when all data so far is synced, or the journal is closed. */
  flush(): Promise<void> {
    if (this.#closed || !this.#hasWork()) return this.#working ?? Promise.resolve();
    const done = new Promise<void>((resolve) => this.#waiting.push(resolve));
    void this.#work();
    return done;
  }

  async close(): Promise<void> {
    if (await this.#stop()) await this.#end(() => this.#closeFile().then(() => removeFile(this.#path)));
  }

  /**
   * Ends the session and keeps its journal.
   * @param mark the run's final position; `null` leaves the session marked as interrupted
   * @param savedCopy a file that holds all of the run
   * @throws a file system error; the synced data then remains as an interrupted session
   */
  async keep(mark: ProgressMark | null, savedCopy?: DocumentFile): Promise<void> {
    if (!(await this.#stop())) return;
    await this.#end(async () => {
      if (mark !== null && mark.seq >= this.#mark.seq) this.#mark = mark;
      if (this.#needsRewrite || (await this.#isGone())) return this.#rewrite(mark !== null);
      this.#dropPendingMark();
      this.#pending.push(markText(this.#mark, this.#place));
      if (mark !== null) this.#pending.push(closedText(this.#currentSession()));
      await this.#appendPending();
    });
    if (savedCopy !== undefined) await noteSavedCopy(join(this.#options.folder, this.id + SAVED_SUFFIX), savedCopy);
  }

  /** Stops background writes. @returns false if they were already stopped */
  async #stop(): Promise<boolean> {
    if (this.#closed) return false;
    this.#closed = true;
    this.#stopMarkTimer();
    this.#cancelRetryWait();
    await this.#working;
    return true;
  }

  async #end(last: () => Promise<void>): Promise<void> {
    try {
      await last();
    } finally {
      await this.#closeFile();
      openJournals.delete(this.id);
      for (const resolve of [...this.#waiting.splice(0), ...this.#markWaiting.splice(0)]) resolve();
    }
  }

  /** Windows refuses to replace or delete a file that is open. */
  async #closeFile(): Promise<void> {
    await this.#handle?.close().catch(() => {});
    this.#handle = null;
  }

  get #place(): RecordPosition {
    return [this.#session.live, this.#entries.length];
  }

  #hasWork(): boolean {
    return this.#needsRewrite || this.#pending.length > 0;
  }

  #work(): Promise<void> {
    this.#working ??= this.#writeLoop();
    return this.#working;
  }

  async #writeLoop(): Promise<void> {
    // Wait a microtask, so that calls in the same tick share one write.
    await Promise.resolve();
    try {
      while (this.#hasWork() && !this.#closed) await this.#writeOnce();
    } finally {
      // Clear synchronously: a caller whose flush has resolved may append again at once.
      this.#working = null;
    }
  }

  async #writeOnce(): Promise<void> {
    let waiting: (() => void)[] = [];
    try {
      const anew = this.#needsRewrite || (await this.#isGone());
      // Take the waiters together with their data: more may have arrived during the file check.
      waiting = this.#waiting.splice(0);
      await (anew ? this.#rewrite() : this.#appendPending());
    } catch (error) {
      this.#waiting.unshift(...waiting);
      return this.#fail(error);
    }
    if (this.#failing) this.#options.onRecovered?.();
    this.#failing = false;
    for (const resolve of waiting) resolve();
  }

  async #appendPending(): Promise<void> {
    const records = this.#pending;
    this.#pending = [];
    this.#pendingMark = false;
    try {
      const bytes = Buffer.from(records.join(''));
      // Write at an offset instead of appending: a failed attempt may have left partial data.
      for (let done = 0; done < bytes.length;) {
        done += (await this.#handle!.write(bytes, done, bytes.length - done, this.#length + done)).bytesWritten;
      }
      await this.#handle!.datasync();
      this.#length += bytes.length;
    } catch (error) {
      this.#pending.unshift(...records);
      throw error;
    }
    const least = this.#options.compactBytes ?? COMPACT_BYTES;
    if (this.#length > least && this.#length > 2 * this.#baseLength) this.#needsRewrite = true;
  }

  async #rewrite(closed = false): Promise<void> {
    this.#needsRewrite = false;
    this.#pending = [];
    this.#pendingMark = false;
    const text = sessionText(this.#currentSession(), this.#process, closed);
    try {
      await mkdir(this.#options.folder, { recursive: true });
      await this.#closeFile();
      this.#handle = await this.#files.replace(this.#path, text);
      this.#length = this.#baseLength = Buffer.byteLength(text);
    } catch (error) {
      this.#needsRewrite = true;
      throw error;
    }
  }

  #currentSession(): JournalSession {
    const { at, seq, digest } = this.#mark;
    const branches = this.#session.branches.map((branch) => {
      if (branch.id !== this.#session.live) return branch;
      return { ...branch, run: { header: branch.run.header, journal: this.#entries }, end: { at, seq }, digest };
    });
    return { ...this.#session, branches };
  }

  /** Whether the file was deleted, so that further writes to the handle would be lost. */
  async #isGone(): Promise<boolean> {
    return this.#handle === null || (await this.#handle.stat()).nlink === 0;
  }

  async #fail(error: unknown): Promise<void> {
    const { reason } = systemFault(error, 'write');
    if (!this.#failing) {
      this.#options.onProblem({
        title: 'The session cannot be saved automatically',
        detail:
          `${this.#options.folder}: ${reason}. Nothing is lost while the window is open; Synod tries to save it ` +
          'again every second. Fix the cause, or save the run to another disk.',
      });
    }
    this.#failing = true;
    if (this.#closed) return;
    await new Promise<void>((resume) => {
      const timer = setTimeout(resume, this.#options.retryMs ?? RETRY_MS);
      this.#cancelRetryWait = () => {
        clearTimeout(timer);
        resume();
      };
    });
  }

  #markSoon(): Promise<void> {
    const every = this.#options.markEveryMs ?? MARK_EVERY_MS;
    const wait = this.#markedAt + every - performance.now();
    if (wait <= 0) {
      this.#dropPendingMark();
      this.#addMark();
      return this.flush();
    }
    const done = new Promise<void>((resolve) => this.#markWaiting.push(resolve));
    this.#markTimer ??= setTimeout(() => {
      this.#dropPendingMark();
      this.#addMark();
      void this.#work();
    }, wait);
    return done;
  }

  #addMark(): void {
    this.#pending.push(markText(this.#mark, this.#place));
    this.#pendingMark = true;
    this.#markedAt = performance.now();
    this.#stopMarkTimer();
    this.#waiting.push(...this.#markWaiting.splice(0));
  }

  #stopMarkTimer(): void {
    if (this.#markTimer !== null) clearTimeout(this.#markTimer);
    this.#markTimer = null;
  }

  #dropPendingMark(): void {
    if (this.#pendingMark) this.#pending.pop();
    this.#pendingMark = false;
  }
}

function liveOf(session: JournalSession): JournalSession['branches'][number] {
  const live = session.branches.find(({ id }) => id === session.live);
  if (live === undefined) throw new Error(`the session has no branch ${session.live}`);
  return live;
}
