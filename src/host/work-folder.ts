/** A folder for the disks of nodes while a run has no data folder: on a real disk, if there is one. */
import { access, constants, mkdtemp, statfs } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Kinds of file systems that are in memory (`man 2 statfs`): on some machines the folder for temporary files is. */
const IN_MEMORY = [0x01021994, 0x858458f6];

/** Outlives a restart, and so is never in memory (Filesystem Hierarchy Standard, 5.15). */
const ON_DISK = '/var/tmp';

/**
 * Makes a folder of its own: where TMPDIR says, if that can be written, else on a disk.
 * @throws Error of the file system when there is no place for it.
 */
export async function makeWorkFolder(chosen = process.env.TMPDIR, usual = tmpdir()): Promise<string> {
  if (chosen !== undefined && (await isWritable(chosen))) return mkdtemp(join(chosen, 'synod-'));
  const places = [chosen === usual ? '/tmp' : usual, ON_DISK];
  const usable: string[] = [];
  for (const place of places) if (await isWritable(place)) usable.push(place);
  for (const place of usable) if (!(await isInMemory(place))) return mkdtemp(join(place, 'synod-'));
  return mkdtemp(join(usable[0] ?? usual, 'synod-'));
}

async function isWritable(place: string): Promise<boolean> {
  return access(place, constants.W_OK | constants.X_OK).then(
    () => true,
    () => false,
  );
}

async function isInMemory(place: string): Promise<boolean> {
  return statfs(place).then(
    ({ type }) => IN_MEMORY.includes(type),
    () => false,
  );
}
