import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { compileCached } from '#util/system/code-cache.ts';

function cache() {
  const parent = mkdtempSync(join(tmpdir(), 'synod-code-'));
  onTestFinished(() => rmSync(parent, { recursive: true, force: true }));
  const [folder, file] = [join(parent, 'compiled'), join(parent, 'bundle.cjs')];
  mkdirSync(folder);
  /** @returns the bundle's result, and whether it came from the cache */
  const load = (word: string) => {
    writeFileSync(file, `#!/usr/bin/env node\nreturn '${word}';`);
    const { script, save } = compileCached(file, folder);
    save?.();
    return [script.runInThisContext()(), save === null];
  };
  return { folder, load };
}

it('a bundle is compiled once, and again when it changes', () => {
  const { load } = cache();
  expect([load('ä'), load('ä'), load('ö')]).toEqual([
    ['ä', false],
    ['ä', true],
    ['ö', false],
  ]);
});

it.each<[string, (entry: Buffer) => Buffer]>([
  ['empty', () => Buffer.alloc(0)],
  ['cut short', (entry) => entry.subarray(0, -8)],
  ['changed in one letter', (entry) => Buffer.from(entry.toString('latin1').replace('right', 'fight'), 'latin1')],
])('an entry that is %s is replaced', (_, damage) => {
  const { folder, load } = cache();
  load('right');
  const entry = join(folder, readdirSync(folder)[0]!);
  writeFileSync(entry, damage(readFileSync(entry)));
  expect([...load('right'), ...load('right')]).toEqual(['right', false, 'right', true]);
});

it('a folder that cannot be written costs only time', () => {
  const { folder, load } = cache();
  rmSync(folder, { recursive: true });
  writeFileSync(folder, '');
  expect([...load('a'), ...load('a')]).toEqual(['a', false, 'a', false]);
});

it('only three versions of a bundle are kept', () => {
  const { folder, load } = cache();
  for (const word of 'abcde') load(word);
  expect([readdirSync(folder).length, load('e')]).toEqual([3, ['e', true]]);
});
