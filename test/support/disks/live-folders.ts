/** Copies and removes folders that another process may be changing. */
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { STATE_MS } from '../timeouts.ts';

const PAUSE_MS = 20;

/**
 * Copies the files of a folder as they all were at one instant: between two reads that agree. A plain copy of a LevelDB
 * can miss records, because merely opening it moves them from one file to another.
 */
export async function copyAtOneInstant(folder: string, target: string): Promise<void> {
  for (const deadline = Date.now() + STATE_MS; Date.now() < deadline; await sleep(PAUSE_MS)) {
    const files = readFiles(folder);
    if (files === null || !isDeepStrictEqual(files, readFiles(folder))) continue;
    return files.forEach((bytes, name) => writeFileSync(join(target, name), bytes));
  }
  throw new Error(`${folder} keeps changing`);
}

/** Returns `null` if a file went away during the read, or is locked on Windows. */
function readFiles(folder: string): Map<string, Buffer> | null {
  const names = readdirSync(folder);
  try {
    return new Map(names.map((name) => [name, readFileSync(join(folder, name))]));
  } catch (error) {
    if (hasCode(error, 'ENOENT', 'EBUSY')) return null;
    throw error;
  }
}

/** Removes a folder in which ending processes may still create files, as those of Chromium do after the app's exit. */
export async function removeData(folder: string): Promise<void> {
  for (const deadline = Date.now() + STATE_MS; ; await sleep(PAUSE_MS)) {
    try {
      return rmSync(folder, { recursive: true, force: true });
    } catch (error) {
      if (!hasCode(error, 'ENOTEMPTY', 'EBUSY', 'EPERM') || Date.now() > deadline) throw error;
    }
  }
}

function hasCode(error: unknown, ...codes: string[]): boolean {
  return codes.includes((error as NodeJS.ErrnoException).code ?? '');
}
