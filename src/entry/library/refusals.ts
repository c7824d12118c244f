import { HistoryFileError } from '#cluster/checks/linearizability/read-file.ts';
import { UsageError } from '#session/terminal/options/values.ts';
import { problemsText, RunFileError } from '#cluster/run-file/error.ts';
import { WriteError } from '#util/system/write-file.ts';
import { ScenarioError } from '#scenario/parse.ts';
import { Refusal } from '#util/refusal.ts';
import { SystemFailure } from '#util/system-failure.ts';
import { SynodError } from './error.ts';
import { computerFailure } from '#util/system/computer-failures.ts';

/**
 * Turns a refusal or a system failure into a `SynodError`. Bugs and the caller's own errors stay as they are.
 * @param where the call that failed, for errors that name no file
 */
export function publicError(error: unknown, where: string): unknown {
  if (isFileError(error)) return new SynodError(error.message, error.problems);
  const failure = error instanceof WriteError && error.isSystem ? error : computerFailure(error);
  if (failure !== null) {
    const own = failure instanceof SystemFailure ? failure.text.forLibrary : undefined;
    return new SynodError(`${where}: ${own ?? failure.message}`, undefined, true);
  }
  if (!(error instanceof Refusal || error instanceof WriteError)) return error;
  return new SynodError(
    `${where}: ${error instanceof UsageError ? error.text(optionName, 'a scenario') : error.message}`,
  );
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

/** `first-name` is the option `firstName`. */
function optionName(flag: string): string {
  return flag.replace(/-(.)/g, (_dash, letter: string) => letter.toUpperCase());
}
