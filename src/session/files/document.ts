/**
 * An open run or comparison: its file, its contents and its unsaved changes.
 * A request holds one document across every `await`, so it never mixes one document's path with another's contents.
 */
import { basename } from '#util/system/file-name.ts';
import { CommandError } from '#cluster/commands/command-error.ts';
import { askForPath, RUN_FILTER, type FileAccess } from './file-access.ts';

/** How long closing waits for edits and saves in progress, ms. A user's program may never answer. */
const DRAIN_MS = 1000;

export type DocumentKind = 'run' | 'comparison';

/** A document's file, as it was last read or written. */
export interface DocumentFile {
  readonly path: string;
  readonly checksum: string;
}

export interface DocumentState {
  readonly title: string;
  readonly path: string | null;
  readonly edited: boolean;
}

export interface DocumentOptions {
  readonly kind: DocumentKind;
  readonly title: string;
  readonly file: DocumentFile | null;
  readonly edited: boolean;
  /** Whether the document already holds user work and belongs under Recent runs. */
  readonly hasWork: boolean;
  onChange(cause: 'edit' | 'save'): void;
}

export abstract class Document<Contents> {
  readonly title: string;
  /**
   * Whether the document stays under Recent runs after closing. Saving does not reset this, because the saved file may
   * be overwritten later.
   */
  protected hasWork: boolean;
  readonly #start: DocumentOptions;
  #file: DocumentFile | null;
  /** `#revision` counts the edits so far; `#savedRevision` counts those in the file. */
  #revision = 0;
  #savedRevision: number;
  #lastSave: Promise<unknown> = Promise.resolve();
  readonly #inProgress = new Set<Promise<unknown>>();
  /** The edits that were requested but not yet applied. A save waits for them. */
  readonly #expected = new Map<Promise<void>, () => void>();
  #closing: Promise<void> | null = null;
  #isJournalEnded = false;

  constructor(start: DocumentOptions) {
    this.#start = start;
    this.title = start.title;
    this.hasWork = start.hasWork;
    this.#file = start.file;
    this.#savedRevision = start.edited ? -1 : 0;
  }

  /** Returns the current contents or, after `close`, the last contents. */
  abstract contents(): Promise<Contents>;
  abstract serialize(): Promise<string>;
  /** Resolves when the journal has every edit so far, or its failure was reported. */
  protected abstract syncJournal(): Promise<void>;
  protected abstract get isJournalFailing(): boolean;
  /** Keeps the journal if `hasWork`, and deletes it otherwise. Never rejects. */
  protected abstract endJournal(): Promise<void>;

  get path(): string | null {
    return this.#file?.path ?? null;
  }

  get file(): DocumentFile | null {
    return this.#file;
  }

  /** The file, if it has every edit. */
  protected get savedCopy(): DocumentFile | undefined {
    return (!this.state.edited && this.#file) || undefined;
  }

  get fileName(): string {
    return basename(this.path ?? '');
  }

  get state(): DocumentState {
    return { title: this.title, path: this.path, edited: this.#revision !== this.#savedRevision };
  }

  /** Whether closing would drop work that neither the file nor the journal has. */
  get atRisk(): boolean {
    return !this.isClosed && this.hasWork && this.state.edited && this.isJournalFailing;
  }

  /** Makes saves wait for an edit that cannot start yet. @returns a function to call once it has started or failed */
  expectEdit(): () => void {
    let resolve!: () => void;
    const edit = new Promise<void>((given) => (resolve = given));
    const release = (): void => {
      this.#expected.delete(edit);
      resolve();
    };
    if (!this.isClosed) this.#expected.set(edit, release);
    return release;
  }

  protected get isClosed(): boolean {
    return this.#closing !== null;
  }

  /**
   * Applies a user's change at once, and resolves when it is journaled.
   * @throws CommandError if the document is closed; whatever `change` throws.
   */
  protected async edit<T>(change: () => T | Promise<T>, hasChanged = (_result: T) => true): Promise<T> {
    if (this.isClosed) throw this.#closedError();
    const onApplied = this.expectEdit();
    const result = await this.#track(async () => {
      const applied = await change();
      if (this.#isJournalEnded) throw this.#closedError();
      if (!hasChanged(applied)) return applied;
      this.#revision++;
      this.hasWork = true;
      this.#start.onChange('edit');
      return applied;
    }).finally(onApplied);
    await this.syncJournal();
    // If the document began closing meanwhile, its final write includes this change.
    await this.#closing;
    return result;
  }

  /**
   * Saves the document, even if it is closed while the save dialog is open. Saves run one at a time, so the last one
   * wins.
   * @param as asks for a path even if there is one
   * @returns the name of the file; `null` if the user cancelled
   * @throws CommandError saying why it could not be saved.
   */
  save(as: boolean, access: FileAccess): Promise<string | null> {
    const save = this.#lastSave.then(() => this.#save(as, access));
    this.#lastSave = save.catch(() => undefined);
    return save;
  }

  /** Refuses further edits, waits for those in progress, and ends the journal. Never rejects. */
  close(): Promise<void> {
    // Stop saves from waiting for queued edits: such an edit may itself be waiting for this close.
    for (const release of this.#expected.values()) release();
    return (this.#closing ??= this.#drain().then(() => {
      this.#isJournalEnded = true;
      return this.endJournal();
    }));
  }

  async #save(as: boolean, access: FileAccess): Promise<string | null> {
    const known = as ? null : this.#file;
    if (known !== null && (await this.#write(access, known.path, known.checksum))) return this.fileName;
    const isRun = this.#start.kind === 'run';
    const title = `Save ${isRun ? 'Run' : 'Comparison'}${known === null ? '' : ' (the file has changed on disk)'}`;
    const path = await askForPath(access, title, this.path, this.title || (isRun ? '' : 'comparison'), RUN_FILTER);
    if (path === null) return null;
    await this.#write(access, path, null);
    return basename(path);
  }

  /** @param expected the checksum that the file must still have; `null`: any. @returns whether it was written */
  #write({ write, disk }: FileAccess, path: string, expected: string | null): Promise<boolean> {
    return this.#track(async () => {
      if (this.#expected.size > 0) {
        // The first wait is for queued edits to start, and the second for them to be applied.
        await Promise.all(this.#expected.keys());
        await Promise.all(this.#expected.keys());
      }
      // Read the revision first: an edit that arrives during the write may be missing from the text.
      const revision = this.#revision;
      const text = await this.serialize();
      if (expected === null) await write(path, text);
      else if (!(await disk?.writeUnlessChanged(path, text, expected))) return false;
      if (disk === undefined) return true;
      this.#file = { path, checksum: disk.checksumOf(text) };
      this.#savedRevision = revision;
      this.#start.onChange('save');
      return true;
    });
  }

  #track<T>(work: () => Promise<T>): Promise<T> {
    const running = work().finally(() => this.#inProgress.delete(running));
    this.#inProgress.add(running);
    return running;
  }

  async #drain(): Promise<void> {
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise((resolve) => (timer = setTimeout(resolve, DRAIN_MS)));
    // Let a save that was just requested start its write.
    await Promise.resolve();
    await Promise.race([Promise.allSettled(this.#inProgress), late]);
    clearTimeout(timer);
  }

  #closedError(): CommandError {
    return new CommandError(`the ${this.#start.kind} was closed before this change reached it`);
  }
}
