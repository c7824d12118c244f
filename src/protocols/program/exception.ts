/** Words the end of a program's process, beginning with its exception if it had one. */
import { capital } from '#util/format.ts';
import type { ProcessFailure, ProgramException } from '../kit/programs.ts';

/** The paths of Synod's own files in a user's project. */
export const HELPER = /(?:^|[\\/])(?:synod(?:[-_]paxos)?\.(?:py|mjs)$|labrpc[\\/])/;

/** The exception's place and code, indented to stand below its error. */
export function placeLines({ place, source }: ProgramException): string[] {
  return [`  ${place}`, ...(source === '' ? [] : [`    ${source}`])];
}

/** Words a failure without the stack trace of its exception. */
export function withoutTrace({ error, exception }: ProcessFailure): string {
  return exception ? [exception.error, ...placeLines(exception)].join('\n') : error;
}

export function withTrace(failure: ProcessFailure): string {
  return failure.exception ? `${withoutTrace(failure)}\n${capital(failure.error)}` : failure.error;
}

/** Returns a text that is equal for crashes with the same cause, although their messages name other nodes or values. */
export function failureKey({ error, exception }: ProcessFailure): string {
  return exception ? `${exception.error.split(':')[0]} ${exception.place}` : error.replace(/\bn\d+\b/g, 'n');
}

/**
 * Words a crash for the window.
 * @param outcome what came of it: `The program failed on n1`
 */
export function failureNotice(
  outcome: string,
  failure: ProcessFailure,
): { title: string; detail: string; more?: string } {
  const [{ exception }, more] = [failure, capital(failure.error)];
  if (!exception) return { title: outcome, detail: more };
  const { error, place, source } = exception;
  return { title: error, detail: `${place}${source && `:\n${source}`}\n${outcome}.`, more };
}

export const PROGRAM_HAS_ERROR = 'the program has an error.';
export const WHOLE_TRACE = 'For the whole stack trace, give synod run the option --stderr -';
