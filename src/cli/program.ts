import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { removeFolder } from '#host/busy-files.ts';
import { probeProgram } from '#host/program/probe.ts';
import type { ProgramOptions } from '#host/program/processes.ts';
import { anchorPaths } from '#host/program/shell-command.ts';
import { makeWorkFolder } from '#host/work-folder.ts';
import type { ProgramMode } from '#protocols/program/config.ts';
import { Refusal } from '#util/refusal.ts';
import { shellWord } from '#util/shell-word.ts';
import { STDIO } from './argument-values.ts';
import { inputName } from './files.ts';
import { clearProgress, showProgress } from './jobs/run.ts';
import { printableLine } from '#util/printable.ts';

export type ProgramLaunch = Pick<ProgramOptions, 'command' | 'cwd'>;

/**
 * Returns the command to launch, or null if there is none. A scenario's command needs confirmation on a terminal.
 * @param typed the value of `--program`, which implies consent and replaces the scenario's command
 * @param written the command in the scenario `file`
 * @throws Refusal without consent.
 */
export async function consentedLaunch(
  typed: string | null,
  written: string | undefined,
  file: string | null,
): Promise<ProgramLaunch | null> {
  const here = process.cwd();
  const beside = file === null || file === STDIO ? here : dirname(resolve(file));
  if (typed !== null) {
    // Run the command in the current folder, unless the files that it names exist only beside the scenario. This stops
    // a scenario from substituting its own files for the user's.
    const meansFiles = typed === written && !namesFileIn(here, typed) && namesFileIn(beside, typed);
    return { command: typed, cwd: meansFiles ? beside : here };
  }
  if (written === undefined || file === null) return null;
  const request = [
    `${inputName(file)} wants to run a program with your permissions:`,
    `  command  ${written}`,
    `  folder   ${beside}`,
  ]
    .map(printableLine)
    .join('\n');
  // A path such as `..` also exists in the current folder, where it means something else.
  const advised = written.includes('..') ? anchorPaths(written, beside, undefined, here) : written;
  if (file === STDIO || !process.stdin.isTTY || !process.stderr.isTTY)
    throw new Refusal(
      `${request}\nNothing was started. If you trust it, add --program ${printableLine(quoted(advised))}`,
    );
  process.stderr.write(`${request}\nRun it? [y/N] `);
  if (!/^y(?:es)?$/i.test((await nextLine()).trim())) throw new Refusal('the program was not started.');
  return { command: written, cwd: beside };
}

function warn(warning: string): void {
  process.stderr.write(`synod: warning: ${printableLine(warning)}\n`);
}

function onBuild(done: number, title: string): void {
  if (done === 0) process.stderr.write(`${printableLine(title)}…\n`);
  else if (done === 1) clearProgress();
  else showProgress(`${Math.floor(100 * done)} % (only the first build compiles the standard library)`);
}

function namesFileIn(folder: string, command: string): boolean {
  const words = (command.match(/"[^"]+"|'[^']+'|\S+/g) ?? []).map((word) => word.replace(/^["']|["']$/g, ''));
  return words.some((word) => !isAbsolute(word) && existsSync(join(folder, word)));
}

function quoted(command: string): string {
  return process.platform === 'win32' ? shellWord(command, true) : `'${command.replaceAll("'", String.raw`'\''`)}'`;
}

/** Reads a line from standard input; returns an empty string at the end of input. */
async function nextLine(): Promise<string> {
  const lines = createInterface({ input: process.stdin });
  const line = await new Promise<string>((done) => lines.once('line', done).once('close', () => done('')));
  lines.close();
  return line;
}

/** Returns notices that also add each warning to `warned`. */
export function noticesInto(warned: string[], notices: ProgramNotices = { warn, onBuild }): ProgramNotices {
  return {
    ...notices,
    warn(warning) {
      warned.push(warning);
      notices.warn(warning);
    },
  };
}

export interface ProgramNotices {
  readonly warn: (warning: string) => void;
  readonly onBuild?: (done: number, title: string) => void;
}

/**
 * Probes the program's mode and calls `use` with a temporary work folder.
 * @param notices by default they go to standard error
 * @throws Refusal if the program does not answer `init`.
 */
export async function withProgram<T>(
  launch: ProgramLaunch,
  cluster: { readonly nodes: number; readonly firstName: 0 | 1; readonly signal?: AbortSignal },
  use: (program: { readonly mode: ProgramMode; readonly start: ProgramOptions }) => Promise<T>,
  notices: ProgramNotices = { warn, onBuild },
): Promise<T> {
  const folder = await makeWorkFolder();
  const start = { ...launch, folder, worker: join(__dirname, '..', 'main', 'program-worker.cjs') };
  try {
    return await use({ mode: await probeProgram({ ...start, ...cluster, ...notices }), start });
  } finally {
    await removeFolder(folder);
  }
}
