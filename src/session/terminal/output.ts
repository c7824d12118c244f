import { once } from 'node:events';
import { fstatSync, writeFileSync } from 'node:fs';
import { systemCode, systemFault } from '#util/system/system-errors.ts';
import { EXIT_FAILED, EXIT_INTERRUPTED, EXIT_OK, EXIT_UNKNOWN } from '../launch/exit-codes.ts';
import { printable } from '#util/printable.ts';

/** Error codes of a closed pipe (`synod run | head`) or terminal. */
const CLOSED = new Set(['EPIPE', 'EIO', 'ECONNRESET']);

/** The exit code to use after standard output has closed or failed; null until then. */
let ended: number | null = null;
const listeners = new Set<() => void>();

export function write(text: string): void {
  if (ended === null) process.stdout.write(printable(text));
}

export function warn(text: string): void {
  process.stderr.write(`synod: warning: ${printable(text)}\n`);
}

export async function drained(): Promise<void> {
  if (ended !== null || !process.stdout.writableNeedDrain) return;
  const over = new AbortController();
  const end = (): void => over.abort();
  listeners.add(end);
  await once(process.stdout, 'drain', { signal: over.signal }).catch(() => {});
  listeners.delete(end);
}

/** Calls the listener once when standard output closes or fails, so that an endless run can stop. */
export function onOutputEnd(listener: () => void): void {
  if (ended === null) listeners.add(listener);
  else listener();
}

/** Installs the error handlers of the standard streams. Call before any output. */
export function watchOutput(): void {
  const isFile = isOutputFile();
  if (isFile) process.stdout._write = writeWhole;
  process.stdout.on('error', (error: Error) => {
    if (ended !== null) return;
    ended = !isFile && CLOSED.has(systemCode(error)) ? EXIT_OK : EXIT_FAILED;
    if (ended === EXIT_FAILED) {
      const { reason, remedy } = systemFault(error, 'write');
      process.stderr.write(`synod: standard output cannot be written: ${reason}. ${remedy}\n`);
      // The error of the last write can arrive after the command has returned.
      process.exitCode ||= EXIT_FAILED;
    }
    for (const listener of [...listeners]) listener();
  });
  // There is nowhere left to report a failure of standard error.
  process.stderr.on('error', () => {});
}

function isOutputFile(): boolean {
  try {
    return fstatSync(process.stdout.fd).isFile();
  } catch {
    // A windowed program on Windows may have no standard output.
    return false;
  }
}

/** Node's own stream drops the rest of a write that fills the disk, and reports nothing. */
function writeWhole(chunk: Uint8Array, _encoding: string, done: (error?: Error) => void): void {
  try {
    writeFileSync(process.stdout.fd, chunk);
  } catch (error) {
    return done(error as Error);
  }
  done();
}

export function isOutputClosed(): boolean {
  return ended !== null;
}

/**
 * Returns the code to exit with. Closed output never hides a failure.
 * @param owesVerdict whether 0 would claim that a check has passed, although closing the output cut it short
 */
export function exitCode(code: number, owesVerdict: boolean): number {
  if (ended === null || (code !== EXIT_OK && code !== EXIT_INTERRUPTED)) return code;
  return code === EXIT_INTERRUPTED && ended === EXIT_OK && owesVerdict ? EXIT_UNKNOWN : ended;
}
