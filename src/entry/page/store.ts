/** One page's part of the browser's storage. What cannot be written stays in memory, and is retried at every change. */
import type { MainProblem } from '#session/contract/contract.ts';
import type { StoreBackup, StoreChange } from './backup.ts';

const NOT_KEPT = 'This browser does not keep your work';
const ADVICE = 'Everything works while the page is open. Save your run before you reload or close it.';
const NO_BACKUP: MainProblem = {
  topic: 'no-backup',
  title: 'A crash of this browser can lose your last moves',
  detail: 'It does not let this page write them to disk at once. Save your run from time to time.',
  warning: true,
};
/** The stamp of the latest change. A browser writes changes in order, so the storage has all up to this one. */
const STAMP = 'stamp';

type Change = Omit<StoreChange, 'stamp'>;

export class PageStore {
  readonly #prefix: string;
  readonly #storage: () => Storage;
  readonly #showProblem: (problem: MainProblem) => void;
  readonly #unwritten = new Map<string, { readonly text: string; readonly isWork: boolean }>();
  #isFailing = false;
  #backup: StoreBackup | undefined;
  #isBackupFailing = false;

  /** @param storage throws where storage is forbidden */
  constructor(scope: string, storage: () => Storage, showProblem: (problem: MainProblem) => void) {
    this.#prefix = `synod.page.${scope}.`;
    this.#storage = storage;
    this.#showProblem = showProblem;
  }

  /** Whether closing the page would lose the user's work. */
  get atRisk(): boolean {
    return [...this.#unwritten.values()].some(({ isWork }) => isWork);
  }

  /** Restores the changes that the storage has lost, and backs up all later ones. @returns the restored keys */
  attach(backup: StoreBackup): string[] {
    const since = this.#stamp;
    const lost = backup.changes.filter(({ stamp }) => stamp > since);
    for (const { key, text } of lost) {
      if (text === null) attempt(() => this.#storage().removeItem(this.#prefix + key));
      else this.#unwritten.set(key, { text, isWork: true });
    }
    this.#backup = backup;
    this.#write(lost.filter(({ text }) => text === null));
    return lost.map(({ key }) => key);
  }

  isUnwritten(key: string): boolean {
    return this.#unwritten.has(key);
  }

  /** Returns `undefined` if the value is missing or damaged. */
  get(key: string): unknown {
    return attempt(() =>
      JSON.parse(this.#unwritten.get(key)?.text ?? this.#storage().getItem(this.#prefix + key) ?? ''),
    );
  }

  keys(): string[] {
    const stored = (attempt(() => Object.keys(this.#storage())) ?? []).filter((key) => key.startsWith(this.#prefix));
    return [...new Set([...stored.map((key) => key.slice(this.#prefix.length)), ...this.#unwritten.keys()])];
  }

  set(key: string, value: unknown, isWork = false): void {
    this.#unwritten.set(key, { text: JSON.stringify(value), isWork });
    this.#write();
  }

  remove(key: string): void {
    this.#unwritten.delete(key);
    attempt(() => this.#storage().removeItem(this.#prefix + key));
    this.#write([{ key, text: null }]);
  }

  get #stamp(): number {
    return Number(this.get(STAMP)) || 0;
  }

  #write(removals: readonly Change[] = []): void {
    const changes = [...removals];
    let cause = '';
    for (const [key, { text }] of this.#unwritten) {
      try {
        this.#storage().setItem(this.#prefix + key, text);
        this.#unwritten.delete(key);
        changes.push({ key, text });
      } catch (error) {
        const isFull = (error as Error).name === 'QuotaExceededError';
        cause = isFull ? 'Its storage is full.' : 'It does not let this page store anything.';
      }
    }
    if (changes.length > 0) void this.#backUp(changes);
    if (this.#isFailing === (cause !== '')) return;
    this.#isFailing = cause !== '';
    this.#showProblem({
      topic: 'not-kept',
      title: NOT_KEPT,
      detail: `${cause} ${ADVICE}`,
      warning: true,
      resolved: !this.#isFailing,
    });
  }

  async #backUp(changes: readonly Change[]): Promise<void> {
    if (this.#backup === undefined) return;
    const stamp = Math.max(Date.now(), this.#stamp + 1);
    attempt(() => this.#storage().setItem(this.#prefix + STAMP, String(stamp)));
    const isFailing = await this.#backup.write(changes.map((change) => ({ ...change, stamp }))).then(
      () => false,
      // The warning that nothing is kept says more.
      () => !this.#isFailing,
    );
    if (isFailing !== this.#isBackupFailing) this.#showProblem({ ...NO_BACKUP, resolved: !isFailing });
    this.#isBackupFailing = isFailing;
  }
}

function attempt<T>(access: () => T): T | undefined {
  try {
    return access();
  } catch {
    return undefined;
  }
}
