import { HistoryFileError } from '#cluster/checks/linearizability/read-file.ts';
import { UsageError } from '#session/terminal/options/values.ts';
import { problemsText, RunFileError } from '#cluster/run-file/error.ts';
import { WriteError } from '#util/system/write-file.ts';
import { ScenarioError } from '#scenario/parse.ts';
import { Refusal } from '#util/refusal.ts';
import { WrongFileKind } from '#session/terminal/files/file-kind.ts';
import { SynodError } from './error.ts';
import { computerFailure } from '#util/system/computer-failures.ts';

/**
 * Turns a refusal or a system failure into a `SynodError`. Bugs and the caller's own errors stay as they are.
 * @param where the call that failed, for errors that name no file
 */
export function publicError(error: unknown, where: string): unknown {
  if (isFileError(error)) return new SynodError(error.message, error.problems);
  const failure = error instanceof WriteError && error.isSystem ? error : computerFailure(error);
  if (failure !== null)
    return new SynodError(`${where}: ${failure.message.replace('--host inline', "host: 'inline'")}`, undefined, true);
  if (!(error instanceof Refusal || error instanceof WriteError)) return error;
  // A message that suggests a command line keeps its flags.
  const namesOptions = error instanceof UsageError && !(error instanceof WrongFileKind);
  return new SynodError(`${where}: ${namesOptions ? withOptionNames(error.message) : error.message}`);
}

/**
 * For input that was given as an object, whose lines the caller has never seen.
 * @param wrapper matches the part of a field's path that the caller did not write
 */
export function withoutLines(error: unknown, name: string, wrapper = /^/): unknown {
  if (!isFileError(error)) return error;
  const problems = error.problems.map(({ field, message }) => ({
    line: null,
    field: field.replace(wrapper, ''),
    message,
  }));
  return new SynodError(problemsText(name, problems), problems);
}

function isFileError(error: unknown) {
  return error instanceof ScenarioError || error instanceof RunFileError || error instanceof HistoryFileError;
}

/** Translates the syntax of the command line: `--first-name` into `firstName`, and the operand `FILE`. */
function withOptionNames(message: string): string {
  return message
    .replace(/(?<= )FILE(?=:)/, 'a scenario')
    .replace(/(?<=^| )--([a-z-]+)/g, (_, flag: string) =>
      flag.replace(/-(.)/g, (_dash, letter: string) => letter.toUpperCase()),
    );
}
