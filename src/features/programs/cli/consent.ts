import { createInterface } from 'node:readline';
import { anchorPaths } from '../processes/shell-command.ts';
import { Refusal } from '#util/refusal.ts';
import { shellWord } from '#util/shell-word.ts';
import { printableLine } from '#util/printable.ts';
import { STDIO } from '#session/terminal/options/values.ts';
import { inputName } from '#session/terminal/files/input.ts';
import { typedLaunch, folderOf, type ProgramLaunch } from './launch.ts';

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
  if (typed !== null) return typedLaunch(typed, written, file);
  if (written === undefined || file === null) return null;
  const beside = folderOf(file);
  const request = [
    `${inputName(file)} wants to run a program with your permissions:`,
    `  command  ${written}`,
    `  folder   ${beside}`,
  ]
    .map(printableLine)
    .join('\n');
  // A path such as `..` also exists in the current folder, where it means something else.
  const advised = written.includes('..') ? anchorPaths(written, beside, undefined, process.cwd()) : written;
  if (file === STDIO || !process.stdin.isTTY || !process.stderr.isTTY)
    throw new Refusal(
      `${request}\nNothing was started. If you trust it, add --program ${printableLine(quoted(advised))}`,
    );
  process.stderr.write(`${request}\nRun it? [y/N] `);
  if (!/^y(?:es)?$/i.test((await nextLine()).trim())) throw new Refusal('the program was not started.');
  return { command: written, cwd: beside };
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
