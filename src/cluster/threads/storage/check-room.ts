import { randomBytes, randomUUID } from 'node:crypto';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { storageFailure } from '#util/system/computer-failures.ts';

const TRIAL_BYTES = 128 * 1024;

/** Tries a real write, since the free space shows neither a quota nor a failing disk. @throws SystemFailure */
export async function checkRoom(folder: string): Promise<void> {
  const path = join(folder, `.trial-${randomUUID()}`);
  try {
    await mkdir(folder, { recursive: true });
    // A file system that compresses needs no room for zeros.
    await writeFile(path, randomBytes(TRIAL_BYTES));
  } catch (error) {
    throw storageFailure(error, folder);
  } finally {
    await rm(path, { force: true }).catch(() => {});
  }
}
