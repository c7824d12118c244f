/** The commands that the user has allowed, each in one folder. Only a native dialog or `--program` adds one. */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import * as z from 'zod';
import { CommandError } from '#cluster/commands/command-error.ts';
import type { KnownProgram } from '../window/contract.ts';
import type { AllowedLaunch } from '#cluster/threads/messages.ts';
import { saveText } from '#util/system/write-file.ts';

const REMEMBERED_MAX = 30;

const fileSchema = z.array(z.object({ id: z.string(), command: z.string(), folder: z.string() }));

export class Consents {
  readonly #file: string;
  readonly #report: (error: unknown) => void;
  #known: readonly KnownProgram[] | null = null;
  #saved = Promise.resolve();

  /** @param report called if the file cannot be written; the change then lasts until the app quits */
  constructor(file: string, report: (error: unknown) => void) {
    this.#file = file;
    this.#report = report;
  }

  /** Returns the allowed programs, most recent first. */
  list(): readonly KnownProgram[] {
    return (this.#known ??= read(this.#file));
  }

  find({ command, cwd }: AllowedLaunch): KnownProgram | undefined {
    return this.list().find((one) => one.command === command && one.folder === cwd);
  }

  launchOf(id: string): AllowedLaunch {
    const known = this.list().find((one) => one.id === id);
    if (known === undefined) throw new CommandError('this program is not in the list; choose its file again');
    return { command: known.command, cwd: known.folder };
  }

  async add(launch: AllowedLaunch): Promise<KnownProgram> {
    const known = this.find(launch) ?? { id: randomUUID(), command: launch.command, folder: launch.cwd };
    await this.#set([known, ...this.list().filter((one) => one !== known)].slice(0, REMEMBERED_MAX));
    return known;
  }

  async forget(id: string): Promise<null> {
    const rest = this.list().filter((one) => one.id !== id);
    if (rest.length < this.list().length) await this.#set(rest);
    return null;
  }

  #set(known: readonly KnownProgram[]): Promise<void> {
    this.#known = known;
    const text = `${JSON.stringify(known, null, 2)}\n`;
    return (this.#saved = this.#saved.then(() => saveText(this.#file, text)).catch(this.#report));
  }
}

function read(file: string): KnownProgram[] {
  try {
    return fileSchema.parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    // A missing or damaged file allows nothing.
    return [];
  }
}
