import { isAscii } from 'node:buffer';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { bundle } from '#build/bundle.mjs';

test('a bundle is ASCII, and its text keeps its characters', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'synod-bundle-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [entry, file] = [join(folder, 'entry.ts'), join(folder, 'out', 'bundle.cjs')];
  writeFileSync(entry, "export const text = 'n1 → n2, 5 µs 🙂';");
  await bundle(entry, file);
  expect([isAscii(readFileSync(file)), createRequire(file)(file).text]).toEqual([true, 'n1 → n2, 5 µs 🙂']);
});
