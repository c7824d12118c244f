/** Prepares a file for other people's eyes, before it goes into a page or a problem report. */
import { isFields } from '#cluster/run-file/checker.ts';
import { kindOf } from '#cluster/run-file/kind.ts';
import { withoutBom } from '#cluster/run-file/run-file.ts';
import { sealText } from '#cluster/run-file/sealed-text.ts';
import { withoutComment } from '#cluster/step-syntax/words.ts';
import { publicText } from '#scenario/writing/public-text.ts';
import { withoutHome } from '#util/system/home-folder.ts';
import type { SourceFile } from '../run/run-start.ts';
import type { Run } from '#cluster/setup/run.ts';
import { programOf } from '#protocols/program/config.ts';

/** The parts of a valid run file's JSON that can name the user. */
export interface RunJson {
  header: { config: { command?: string } };
  digest?: string | null;
  marks?: unknown;
  branches?: { digest?: string | null }[];
}

/**
 * Returns a valid file without its comments, its spoilers and the user's home folder.
 * @param isChallenge whether to replace its name, which its author may have chosen after the solution
 */
export function publicFile(file: SourceFile, isChallenge: boolean): SourceFile {
  const kind = kindOf(file.text);
  const isSaved = kind === 'run' || kind === 'comparison';
  const text = isSaved
    ? JSON.stringify(JSON.parse(withoutBom(file.text), publicField))
    : publicText(file.text, file.name);
  const name = isChallenge ? file.name.replace(/^.*?(?=(?:\.\w+)?$)/s, 'challenge') : withoutHome(file.name);
  return { ...file, name, text };
}

function publicField(key: string, value: unknown): unknown {
  if (!isFields(value)) return value;
  if (key === 'challenge' && typeof value.explanation === 'string')
    return { ...value, explanation: sealText(value.explanation) };
  if (key === 'written') {
    const unplayed = (value.unplayed as string | undefined)?.split('\n').map(withoutComment).join('\n');
    return { ...value, comments: undefined, draft: undefined, unplayed };
  }
  if (value.synod === 'run') editCommand(value as unknown as RunJson, withoutHome);
  return value;
}

/** Edits the command of a program's run in place. Files up to version 1.4 hold it as it was typed. */
export function editCommand(run: RunJson, edit: (command: string) => string): void {
  const { config } = run.header;
  if (config.command === undefined || edit(config.command) === config.command) return;
  config.command = edit(config.command);
  // A change of settings repeats the command in its event, so the digests of such a run would no longer match.
  if (!JSON.stringify(run).includes('"type":"configure"')) return;
  for (const branch of [run, ...(run.branches ?? [])]) branch.digest = null;
  delete run.marks;
}

/** Returns a run to be written as a scenario, with `~` for the home folder in its program's command. */
export function withPrivateCommand(run: Run): Run {
  const program = programOf(run.header);
  if (program === null) return run;
  return { ...run, header: { ...run.header, config: { ...program, command: withoutHome(program.command) } } };
}
