/** Reads the localStorage of a Chromium profile other than the one in use. */
import { cp, mkdtemp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { removeFolder } from '#util/system/busy-files.ts';

/** Returns the items of `origin`. @param database the profile's LevelDB folder, which is left unchanged */
export async function readLocalStorage(database: string, origin: string): Promise<Map<string, string>> {
  // Opening a database writes to it, and another machine may have this one open.
  const copy = await mkdtemp(join(tmpdir(), 'synod-storage-'));
  try {
    await cp(database, copy, { recursive: true, filter: (path) => basename(path) !== 'LOCK' });
    const level = new ClassicLevel<Buffer, Buffer>(copy, { keyEncoding: 'buffer', valueEncoding: 'buffer' });
    await level.open();
    const prefix = Buffer.from(`_${origin}\0`);
    const items = await level
      .iterator({ gt: prefix, lt: Buffer.from(`_${origin}\x01`) })
      .all()
      .finally(() => level.close());
    return new Map(items.map(([key, value]) => [decode(key.subarray(prefix.length)), decode(value)]));
  } finally {
    await removeFolder(copy);
  }
}

/** The first byte of a stored string names its encoding. */
function decode(bytes: Buffer): string {
  return bytes.toString(bytes[0] === 0 ? 'utf16le' : 'latin1', 1);
}
