/**
 * The programs that the user has allowed: a command in one folder, with the files that it had then. Only a native dialog
 * or `--program` allows one.
 */
import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import * as z from 'zod';
import { CommandError } from '#cluster/commands/command-error.ts';
import type { KnownProgram } from '../window/contract.ts';
import type { AllowedLaunch } from '#cluster/threads/messages.ts';
import { saveText } from '#util/system/write-file.ts';
import { fingerprintOf } from './fingerprint.ts';
import { isSameCommand } from '#util/system/home-folder.ts';

const REMEMBERED_MAX = 30;
const SCENARIOS_MAX = 100;

const consentSchema = z.object({
  id: z.string(),
  command: z.string(),
  folder: z.string(),
  /** The fingerprint of the allowed files. Without one, as up to 1.4.0, the program is listed but asks again. */
  files: z.string().nullable().default(null),
  /** The scenarios that were allowed to start it. */
  scenarios: z.array(z.string()).default([]),
});
type Consent = z.output<typeof consentSchema>;

/** A program as it is now, and what wants to start it. */
export interface ConsentRequest {
  readonly launch: AllowedLaunch;
  readonly files: string | null;
  /** Identifies the scenario, by its path and text. */
  readonly scenario?: string | undefined;
}

/** `changed`: other files were allowed under this command. `unknown`: any other reason to ask. */
export type ConsentState = 'allowed' | 'changed' | 'unknown';

export class Consents {
  readonly #file: string;
  readonly #report: (error: unknown) => void;
  #known: readonly Consent[] | null = null;
  #saved = Promise.resolve();

  /** @param report called if the file cannot be written; the change then lasts until the app quits */
  constructor(file: string, report: (error: unknown) => void) {
    this.#file = file;
    this.#report = report;
  }

  /** Returns the allowed programs, most recent first. */
  list(): readonly KnownProgram[] {
    return this.#all.map(({ id, command, folder }) => ({ id, command, folder }));
  }

  find({ command, cwd }: AllowedLaunch): Consent | undefined {
    return this.#all.find((one) => isSameCommand(one.command, command) && one.folder === cwd);
  }

  async requestFor(launch: AllowedLaunch, scenario?: string): Promise<ConsentRequest> {
    return { launch, files: await fingerprintOf(launch, this.#file), scenario };
  }

  stateOf({ launch, files, scenario }: ConsentRequest): ConsentState {
    const known = this.find(launch);
    if (known === undefined || known.files === null || files === null) return 'unknown';
    if (known.files !== files) return 'changed';
    return scenario === undefined || known.scenarios.includes(scenario) ? 'allowed' : 'unknown';
  }

  launchOf(id: string): AllowedLaunch {
    const known = this.list().find((one) => one.id === id);
    if (known === undefined) throw new CommandError('this program is not in the list; choose its file again');
    return { command: known.command, cwd: known.folder };
  }

  /** Remembers what the user has allowed. Consent to other files under this command ends. */
  async add({ launch, files, scenario }: ConsentRequest): Promise<KnownProgram> {
    const before = this.find(launch);
    const known = { id: before?.id ?? randomUUID(), command: launch.command, folder: launch.cwd };
    const earlier = before?.files === files ? before.scenarios : [];
    const scenarios = [...new Set([scenario ?? [], earlier].flat())].slice(0, SCENARIOS_MAX);
    const others = this.#all.filter((one) => one !== before);
    await this.#set([{ ...known, files, scenarios }, ...others].slice(0, REMEMBERED_MAX));
    return known;
  }

  async forget(id: string): Promise<null> {
    const rest = this.#all.filter((one) => one.id !== id);
    if (rest.length < this.#all.length) await this.#set(rest);
    return null;
  }

  get #all(): readonly Consent[] {
    return (this.#known ??= read(this.#file));
  }

  #set(known: readonly Consent[]): Promise<void> {
    this.#known = known;
    const text = `${JSON.stringify(known, null, 2)}\n`;
    return (this.#saved = this.#saved.then(() => saveText(this.#file, text)).catch(this.#report));
  }
}

function read(file: string): Consent[] {
  try {
    return z.array(consentSchema).parse(JSON.parse(readFileSync(file, 'utf8')));
  } catch {
    // A missing or damaged file allows nothing.
    return [];
  }
}
