/** Keeps a run or comparison open while the window shows a dialog about it, such as a half-written note. */
import type { Tasks } from '../tasks.ts';

export class DialogHold {
  readonly #tasks: Tasks;
  readonly #waiting: (() => void)[] = [];
  #isHeld = false;

  constructor(tasks: Tasks) {
    this.#tasks = tasks;
  }

  get isHeld(): boolean {
    return this.#isHeld;
  }

  set(isHeld: boolean): null {
    this.#isHeld = isHeld;
    if (!isHeld) for (const resume of this.#waiting.splice(0)) resume();
    return null;
  }

  /** Resolves when the dialog has closed. @throws TaskCancelledError if the user cancels, or Synod closes. */
  async released(): Promise<void> {
    if (!this.#isHeld) return;
    await this.#tasks.run(
      'Opening after this dialog closes',
      ({ signal }) =>
        new Promise<void>((resolve, reject) => {
          this.#waiting.push(resolve);
          signal.addEventListener('abort', () => reject(signal.reason));
        }),
    );
  }
}
