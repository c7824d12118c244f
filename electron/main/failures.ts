import { appendFileSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { app, dialog, type BrowserWindow } from 'electron';
import { systemCode, systemFault } from '#util/system/system-errors.ts';
import { SystemFailure } from '#util/system-failure.ts';
import { LIVE_PAGE_COMMAND } from '#util/system/computer-failures.ts';
import { ownExitCode } from './launch/exit-code.ts';

export const EXIT_FAILED = 1;
export const EXIT_USAGE = 2;

const RELOADS_MAX = 3;
const LOG_RETRY_MS = 1000;
/** The most characters that wait for the log's disk. */
const UNWRITTEN_MAX = 1_000_000;

/** Set to `off` to suppress message boxes, for tests and servers. */
const DIALOGS_VARIABLE = 'SYNOD_DIALOGS';

/** Whether the app is quitting. A logout also ends Chromium's child processes, which must not count as a crash. */
let quitting = false;
let unwritten = '';
let logRetry: NodeJS.Timeout | undefined;

export function isUnattended(): boolean {
  return process.env[DIALOGS_VARIABLE] === 'off';
}

export function errorLogPath(): string {
  return join(app.getPath('userData'), 'logs', 'errors.log');
}

/** Writes an error to standard error and to the log file. @returns the log file's path. */
export function logError(error: unknown): string {
  const text = error instanceof Error ? (error.stack ?? error.message) : String(error);
  process.stderr.write(`${text}\n`);
  unwritten = `${unwritten}${new Date().toISOString()} ${app.getVersion()} ${text}\n`.slice(-UNWRITTEN_MAX);
  writeLog();
  return errorLogPath();
}

/** A failure of the computer is no bug, so its stack would say nothing. */
export function logFailure({ message }: SystemFailure): void {
  logError(message);
}

function writeLog(): void {
  clearTimeout(logRetry);
  try {
    mkdirSync(join(errorLogPath(), '..'), { recursive: true });
    appendFileSync(errorLogPath(), unwritten);
    unwritten = '';
  } catch {
    // The disk is full or read-only, which may be the very error to log.
    logRetry = setTimeout(writeLog, LOG_RETRY_MS).unref();
  }
}

/**
 * Shows an error box and resolves when it closes. Must not block: a second instance kills a first that does not
 * respond.
 */
async function showError(title: string, detail: string): Promise<void> {
  if (isUnattended()) return;
  await app.whenReady();
  await dialog.showMessageBox({ type: 'error', title: 'Synod', message: title, detail, buttons: ['Close'] });
}

export function exitWithError(title: string, detail: string, code: number): void {
  void showError(title, detail).finally(() => app.exit(ownExitCode(code)));
}

/** Exits on any uncaught error, because the app's state can no longer be trusted. */
export function exitOnUncaughtErrors(windows: () => readonly BrowserWindow[]): void {
  let failed = false;
  const fail = (error: unknown): void => {
    const file = logError(error);
    if (failed) return;
    failed = true;
    // Stop accepting requests. The session's journal stays on disk.
    for (const event of ['window-all-closed', 'second-instance', 'open-file', 'activate'])
      app.removeAllListeners(event);
    app.on('window-all-closed', () => {});
    for (const window of windows()) window.destroy();
    exitWithError('Synod must close', failureText(error, file), EXIT_FAILED);
  };
  process.on('uncaughtException', fail);
  process.on('unhandledRejection', fail);
  // Writes to a closed terminal fail, which is no reason to exit.
  for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});
}

/** Returns the message for an unexpected error, with advice for the user. */
export function failureText(error: unknown, file: string): string {
  if (error instanceof SystemFailure) return error.message;
  if (systemCode(error) !== '') {
    const { reason, remedy } = systemFault(error, 'write');
    const path = (error as NodeJS.ErrnoException).path;
    return `${path === undefined ? 'A file' : `“${path}”`} could not be used: ${reason}. ${remedy}`;
  }
  const message = error instanceof Error ? error.message : String(error);
  return (
    `Synod hit an internal error: ${message}\n\nStart it again to recover your run. ` +
    `If it happens again, please report it and attach this file:\n${file}`
  );
}

/** Reloads the page if its process dies (out of memory, say). The run is unaffected. */
export function reloadAfterCrash(window: BrowserWindow): void {
  let crashes = 0;
  window.webContents.on('render-process-gone', (_event, details) => {
    if (details.reason === 'clean-exit' || quitting || window.isDestroyed()) return;
    logError(new Error(`the window's process ended: ${details.reason} (${details.exitCode})`));
    if (++crashes > RELOADS_MAX) {
      exitWithError(
        'Synod must close',
        'The window crashed several times. Start Synod again to recover your run. If the cluster has many nodes, try fewer. ' +
          `The live page is the same window in a browser: ${LIVE_PAGE_COMMAND}`,
        EXIT_FAILED,
      );
      return;
    }
    void showError('The window crashed', 'The cluster is still running, and the window will reopen.');
    // Newer Chromium versions crash if the page reloads inside this event.
    setImmediate(() => {
      if (!window.isDestroyed()) window.webContents.reload();
    });
  });
}

/** Logs crashes of Chromium's child processes for bug reports. Chromium restarts them itself. */
export function logChildProcessCrashes(): void {
  app.once('before-quit', () => (quitting = true));
  app.on('child-process-gone', (_event, { type, reason, exitCode, name }) => {
    if (reason !== 'clean-exit' && !quitting)
      logError(new Error(`the process “${name ?? type}” ended: ${reason} (${exitCode})`));
  });
}
