/** The folder in which file dialogs start. Since Electron 43, the system no longer remembers it. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

export class LastFolder {
  readonly #file: string;
  #folder = '';

  /** @param file keeps the folder between launches */
  constructor(file: string) {
    this.#file = file;
    try {
      this.#folder = readFileSync(file, 'utf8');
    } catch {
      // No dialog has been used yet.
    }
  }

  /** `null` if there is none, or it no longer exists. */
  get path(): string | null {
    return existsSync(this.#folder) ? this.#folder : null;
  }

  /** Remembers the folder of a dialog's result. @returns the result; `null` if the user cancelled */
  remember(chosen: string | undefined): string | null {
    if (!chosen) return null;
    this.#folder = dirname(chosen);
    try {
      writeFileSync(this.#file, this.#folder);
    } catch {
      // A full or read-only disk: the folder is remembered until the app quits.
    }
    return chosen;
  }
}
