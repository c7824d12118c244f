import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readlinkSync,
  rmdirSync,
  statSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { hostname } from 'node:os';
import { dirname, join } from 'node:path';
import type { ProcessIdentity } from '#util/process-identity.ts';
import { removeFolder } from '#util/system/busy-files.ts';
import { ranOnThisMachine } from '#util/system/machine.ts';
import { isRunning, ownIdentity } from '#util/system/process-identity.ts';
import { systemFault } from '#util/system/system-errors.ts';

const LOCK = 'SingletonLock';
const LOCK_OWNER = 'lock-owner.json';

/** Creates the folder if needed. @returns why it is unusable, with advice; empty if it is usable */
export function dataFolderProblem(folder: string): string {
  try {
    tryWriting(folder);
    return '';
  } catch (error) {
    const { reason, remedy } = systemFault(error, 'write');
    return `Synod keeps its data in ${folder}, which cannot be written: ${reason}. ${remedy} To choose a folder, use --user-data-dir DIR`;
  }
}

/** Not `recursive`, with which Node reports a read-only or full disk as a missing folder. */
function makeFolder(folder: string): void {
  const parent = dirname(folder);
  if (parent !== folder && !existsSync(parent)) makeFolder(parent);
  try {
    mkdirSync(folder);
  } catch (error) {
    if (!existsSync(folder) || !statSync(folder).isDirectory()) throw error;
  }
}

function tryWriting(folder: string): void {
  makeFolder(folder);
  // Try a real write: root passes permission checks even on a read-only disk.
  const probe = mkdtempSync(join(folder, 'try-'));
  try {
    rmdirSync(probe);
  } catch {
    // A file indexer may have the test folder open. The write succeeded, so the data folder is usable.
    removeFolder(probe).catch(() => {});
  }
}

/**
 * Explains why Chromium refused the single-instance lock; empty if another Synod holds it.
 * @param temporary the folder of Chromium's single-instance socket
 */
export function lockProblem(folder: string, temporary: string): string {
  if (process.platform === 'win32' || isLockedLocally(folder)) return '';
  return (
    `Synod cannot claim its data folder ${folder}. Check that the folder for temporary files, ${temporary}, ` +
    'exists and can be written (set by TMPDIR), and that the data folder is on a disk that supports symbolic links.'
  );
}

/**
 * Returns Chromium's data folder. Only one process can lock a folder, so while another machine uses the shared one,
 * this machine gets a subfolder.
 */
export function chromiumFolder(folder: string): string {
  const own = join(folder, 'machines', machineName());
  if (isLockedLocally(own)) return own;
  const host = lockOf(folder)?.host;
  if (host === undefined || host === hostname()) return folder;
  const owner = localOwnerOf(folder);
  if (owner === null) return own;
  try {
    // This machine was renamed. Chromium would take its stale lock for another machine's.
    if (!isRunning(owner)) unlinkSync(join(folder, LOCK));
    return folder;
  } catch {
    return own;
  }
}

/** Records which machine holds Chromium's lock, since the lock itself has only a host name. */
export function recordLockOwner(folder: string): void {
  try {
    writeFileSync(join(folder, LOCK_OWNER), JSON.stringify(ownIdentity()));
  } catch {
    // A full or read-only disk: after a crash and a rename, Chromium gets a subfolder.
  }
}

/** Returns the process that took Chromium's lock, if it is known to have run on this machine. */
function localOwnerOf(folder: string): ProcessIdentity | null {
  const lock = lockOf(folder);
  if (lock === null) return null;
  if (lock.host === hostname()) return { ...lock, start: '' };
  try {
    const file = join(folder, LOCK_OWNER);
    const owner = JSON.parse(readFileSync(file, 'utf8')) as ProcessIdentity;
    const isCurrent = owner.pid === lock.pid && owner.host.startsWith(`${lock.host}#`);
    return isCurrent && ranOnThisMachine(owner, statSync(file).mtimeMs) ? owner : null;
  } catch {
    return null;
  }
}

function isLockedLocally(folder: string): boolean {
  const owner = localOwnerOf(folder);
  return owner !== null && isRunning(owner);
}

/** Reads Chromium's single-instance lock, which is a symbolic link to `HOST-PID`. */
function lockOf(folder: string): { readonly host: string; readonly pid: number } | null {
  try {
    const [, host, pid] = /^(.*)-(\d+)$/.exec(readlinkSync(join(folder, LOCK))) ?? [];
    return host === undefined ? null : { host, pid: Number(pid) };
  } catch {
    return null;
  }
}

function machineName(): string {
  return hostname().replace(/[^\w.]/g, '_');
}

/** How long another machine's leftovers are kept, since we cannot tell whether they are in use. */
const REMOTE_LEFTOVER_MAX_AGE_MS = 30 * 24 * 3600 * 1000;

/** Returns `HOST~PID~TIME`, which is unique across machines that share the folder. */
export function launchName(): string {
  return [machineName(), process.pid, Date.now().toString(36)].join('~');
}

/** Removes node storage left by launches that did not clean up. @param runs holds one folder per run */
export async function removeLeftoverRuns(runs: string, report: (error: unknown) => void): Promise<void> {
  for (const name of await readdir(runs).catch(() => [])) {
    const path = join(runs, name);
    if (await isLeftOver(name, path)) await removeFolder(path).catch(report);
  }
}

async function isLeftOver(name: string, path: string): Promise<boolean> {
  const [host, pid, ...more] = name.split('~');
  // Folder names from version 0.1 have no host part.
  if (more.length !== 1) return true;
  if (host === machineName()) return Number(pid) !== process.pid && !isRunning({ pid: Number(pid), start: '' });
  const found = await stat(path).catch(() => null);
  return found !== null && Date.now() - found.mtimeMs > REMOTE_LEFTOVER_MAX_AGE_MS;
}
