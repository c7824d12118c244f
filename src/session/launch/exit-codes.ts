import type { Conclusion } from '#scenario/judge/verdict.ts';

export const EXIT_OK = 0;
export const EXIT_FAILED = 1;
export const EXIT_USAGE = 2;
export const EXIT_DIVERGED = 4;
export const EXIT_BROKEN = 5;
export const EXIT_VIOLATION = 6;
export const EXIT_UNKNOWN = 7;
export const EXIT_PROGRAM = 8;
export const EXIT_INTERRUPTED = 130;

const FAILURE_CODES = {
  violation: EXIT_VIOLATION,
  program: EXIT_PROGRAM,
  diverged: EXIT_DIVERGED,
  broken: EXIT_BROKEN,
};

export function exitCodeFor({ state, failure }: Conclusion): number {
  if (failure !== null) return FAILURE_CODES[failure];
  return state === 'passed' ? EXIT_OK : state === 'interrupted' ? EXIT_INTERRUPTED : EXIT_UNKNOWN;
}
