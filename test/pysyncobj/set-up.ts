import { copyFileSync, cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { outDir, root } from '#build/setup/paths.mjs';
import { unpackPackages } from '../support/debian-packages.ts';
import { EXAMPLES } from '../support/programs/program-bugs.ts';

const VERSION = '0.3.11';

/** Fetches Debian's PySyncObj. Returns a function that copies it into a folder, with the scripts and their helper. */
export async function fetchPySyncObj(): Promise<(folder: string) => void> {
  const unpacked = join(outDir, 'pysyncobj');
  await unpackPackages(['python3-pysyncobj'], unpacked);
  const library = join(unpacked, 'usr/lib/python3/dist-packages/pysyncobj');
  const version = readFileSync(join(library, 'version.py'), 'utf8');
  if (!version.includes(VERSION)) throw new Error(`The finding is about PySyncObj ${VERSION}, but apt has ${version}`);
  return (folder) => {
    cpSync(library, join(folder, 'pysyncobj'), { recursive: true });
    copyFileSync(join(root, EXAMPLES, 'python/synod.py'), join(folder, 'synod.py'));
    for (const name of ['wrapper.py', 'two_leaders.py'])
      copyFileSync(join(root, 'test/pysyncobj', name), join(folder, name));
  };
}
