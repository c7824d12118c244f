/** Tells failures of the computer from mistakes of the user, and words them. */
import { SystemFailure } from '../system-failure.ts';
import { systemCode, systemFault, type FileOperation } from './system-errors.ts';

/** LevelDB, Go and a thread that cannot start give only the system's text, without a code. */
const TEXTS = {
  ENOSPC: /no space left|not enough space on the disk/i,
  EDQUOT: /quota exceeded/i,
  EFBIG: /file too large|file size limit exceeded|SIGXFSZ/i,
  EIO: /input\/output error|i\/o (device )?error/i,
  ESTALE: /stale (NFS )?file handle/i,
  EMFILE: /too many open files|\bEMFILE\b/i,
  ENFILE: /\bENFILE\b/,
  ENOMEM: /cannot allocate memory|\bENOMEM\b/i,
  EAGAIN: /\bEAGAIN\b/,
};
const NOT_OF_DISK = ['EMFILE', 'ENFILE', 'ENOMEM', 'EAGAIN'];
const TRY_AGAIN = 'Close other programs to free memory, and try again. If it happens again, please report it.';

/** Writes the window as a page for a browser, which needs neither Electron nor LevelDB. */
export const LIVE_PAGE_COMMAND = 'synod export --format page --out synod.html';

/** Returns the code of the failure that a text mentions, or the empty text. */
export function failureCodeIn(text: string): string {
  return Object.entries(TEXTS).find(([, pattern]) => pattern.test(text))?.[0] ?? '';
}

/**
 * Returns `null` for any other error, such as a wrong path.
 * @param what a clause that says what failed, or the empty text
 */
export function computerFailure(
  error: unknown,
  what = '',
  attempt: FileOperation = 'write',
  path?: string,
): SystemFailure | null {
  return error instanceof SystemFailure ? error : failureWithCode(systemCode(error), what, attempt, path);
}

export function failureWithCode(
  code: string,
  what: string,
  attempt: FileOperation = 'write',
  path?: string,
): SystemFailure | null {
  if (!Object.hasOwn(TEXTS, code)) return null;
  const { reason, remedy } = systemFault(Object.assign(new Error(code), { code }), attempt);
  const isDisk = path !== undefined && !NOT_OF_DISK.includes(code);
  return new SystemFailure({ reason: what === '' ? reason : `${what}: ${reason}`, remedy, ...(isDisk && { path }) });
}

/** For an error in one of Synod's own folders, which is never the user's mistake. */
export function storageFailure(error: unknown, folder: string): SystemFailure {
  const what = `the nodes' files cannot be kept in ${folder}`;
  const known =
    computerFailure(error, what, 'write', folder) ??
    failureWithCode(failureCodeIn(String(error)), what, 'write', folder);
  const reason = `${what}: ${systemFault(error, 'write').reason}`;
  return known ?? new SystemFailure({ reason, remedy: 'Check that folder and its disk.', path: folder });
}

/**
 * @param thread such as `the thread of n1`
 * @param cause its error, its exit code, or what it did: `did not start within 20 s`
 */
export function threadFailure(thread: string, cause: Error | number | string): SystemFailure {
  const failure = (did: string) => new SystemFailure({ reason: `${thread} ${did}`, remedy: TRY_AGAIN });
  if (typeof cause === 'string') return failure(cause);
  if (typeof cause === 'number') return failure(`ended by itself, with code ${cause}`);
  if (isOutOfMemory(cause)) return failure('ran out of memory');
  return (
    computerFailure(cause, `${thread} failed`) ??
    failureWithCode(failureCodeIn(cause.message), `${thread} failed`) ??
    failure(`failed: ${cause.message}`)
  );
}

/** Whether the computer ended a thread with this error. Any other uncaught error is a bug. */
export function isThreadFailure(error: Error): boolean {
  // When a starting thread cannot open a package.json, only Node's message has the cause.
  const lacksFiles = failureCodeIn(error.message) === 'EMFILE';
  return lacksFiles || systemCode(error).startsWith('ERR_WORKER_') || computerFailure(error) !== null;
}

/** A thread's memory has a fixed limit, so work that exceeds it twice would do so however long it waited. */
export function isOutOfMemory(cause: unknown): boolean {
  return systemCode(cause) === 'ERR_WORKER_OUT_OF_MEMORY';
}

/** The error of a thread that has stopped responding. */
export function silenceError(seconds: number): Error {
  return Object.assign(new Error(`it has not responded for ${seconds} s`), { code: 'ERR_WORKER_SILENT' });
}
