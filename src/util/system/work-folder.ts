import { access, constants, mkdtemp, statfs } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** The magic numbers of tmpfs and ramfs (`man 2 statfs`). */
const IN_MEMORY = [0x01021994, 0x858458f6];

/** This folder survives a reboot, so it is never in memory (Filesystem Hierarchy Standard, 5.15). */
const ON_DISK = '/var/tmp';

/** Creates the folder in TMPDIR if that is writable, otherwise preferably on a disk. @throws a file system error */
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
