import { mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { makeFolder } from '#util/system/make-folder.ts';
import { WriteError } from '#util/system/write-file.ts';
import { LINUX } from '#test/support/system.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-folder-'));
afterAll(() => rmSync(folder, { recursive: true }));

test('makeFolder creates missing parents and accepts an existing folder', async () => {
  const path = join(folder, 'a', 'b', 'c');
  await Promise.all([makeFolder(path), makeFolder(path)]);
  await makeFolder(path);
  expect(statSync(path).isDirectory()).toBe(true);
});

test.runIf(LINUX)('makeFolder rejects a folder in /proc', async () => {
  await expect(makeFolder('/proc/atlas/runs')).rejects.toThrow(WriteError);
  await expect(makeFolder('/proc/atlas/runs')).rejects.toThrow('no folder can be made there. Use another folder.');
});

test.each([
  [join(folder, 'file'), 'is a file, not a folder. Use another name.'],
  [join(folder, 'file', 'runs'), 'part of the path is a file, not a folder. Check the path.'],
])('makeFolder rejects %s', async (path, message) => {
  writeFileSync(join(folder, 'file'), '');
  await expect(makeFolder(path)).rejects.toThrow(WriteError);
  await expect(makeFolder(path)).rejects.toThrow(message);
});
