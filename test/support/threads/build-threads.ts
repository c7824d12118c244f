import { join } from 'node:path';
import { build, CLI_TARGETS } from '#build/build.mjs';
import { bundle } from '#build/bundle.mjs';
import { root } from '#build/setup/paths.mjs';
import { testEntries, testEntry } from './workers.ts';

export default async function setup(): Promise<void> {
  await build([...CLI_TARGETS, 'replayer', 'compare', 'library']);
  for (const entry of testEntries) {
    await bundle(join(root, 'test', 'support', 'threads', `${entry}.ts`), testEntry(entry));
  }
}
