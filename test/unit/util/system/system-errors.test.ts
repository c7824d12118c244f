import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { failureOf } from '#entry/cli/failure.ts';
import { readRunText } from '#session/files/run-file.ts';
import { systemFault } from '#util/system/system-errors.ts';
import { makeWorkFolder } from '#util/system/work-folder.ts';
import { saveText } from '#util/system/write-file.ts';
import { POSIX } from '#test/support/system.ts';

function scratch(): string {
  const folder = mkdtempSync(join(tmpdir(), 'synod-errors-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  writeFileSync(join(folder, 'file'), '');
  mkdirSync(join(folder, 'folder'));
  symlinkSync('circle', join(folder, 'circle'));
  return folder;
}

const messageOf = (work: Promise<unknown>): Promise<string> =>
  work.then(
    () => '',
    (error: Error) => error.message,
  );

test.runIf(POSIX).each([
  [
    'file/a',
    'part of the path is a file, not a folder. Check the path.',
    'part of the path is a file, not a folder. Check the path.',
  ],
  ['folder', 'it is a folder. Use another name.', 'it is a folder'],
  [
    'nowhere/a',
    'that folder does not exist. Create it, or use another folder.',
    'there is no such file. Check the path.',
  ],
  ['circle', 'its symbolic links form a loop. Use another name.', 'its symbolic links form a loop. Check the path.'],
  ['x'.repeat(300), 'the name is too long. Use a shorter name.', 'the name is too long. Check the path.'],
])('saving and reading %s fail with plain messages', async (name, writing, reading) => {
  const path = join(scratch(), name);
  expect(await messageOf(saveText(path, 'text'))).toContain(writing);
  expect(await messageOf(readRunText(path))).toContain(reading);
});

const common = [
  'ENOSPC',
  'EDQUOT',
  'EFBIG',
  'EACCES',
  'EPERM',
  'EROFS',
  'ENOENT',
  'ENOTDIR',
  'EISDIR',
  'ENAMETOOLONG',
  'ELOOP',
  'EMFILE',
  'ENFILE',
  'EBUSY',
  'ETXTBSY',
  'EIO',
  'ESTALE',
  'ETIMEDOUT',
];

test.each(common)('%s has a reason and a remedy, the same in the window and on the command line', (code) => {
  const error = Object.assign(new Error(`${code}: no luck, open '/a'`), { code, syscall: 'open', path: '/a' });
  for (const attempt of ['read', 'write'] as const) {
    const { reason, remedy } = systemFault(error, attempt);
    expect(reason).toMatch(/^[a-z][^.]* [^.]+$/);
    expect(remedy).toMatch(/^[A-Z].*\.$/);
    expect(reason + remedy).not.toContain(code);
  }
  const { reason, remedy } = systemFault(error, 'write');
  expect(failureOf(error, []).message).toBe(`/a: ${reason}. ${remedy}`);
});

test.runIf(POSIX)("node disks fall back to the system's temporary folder if the chosen one is missing", async () => {
  const folder = scratch();
  const chosen = await makeWorkFolder(join(folder, 'folder'), '/nowhere');
  expect(chosen.startsWith(join(folder, 'folder', 'synod-'))).toBe(true);
  const other = await makeWorkFolder(join(folder, 'nowhere'), join(folder, 'nowhere'));
  onTestFinished(() => rmSync(other, { recursive: true }));
  expect(other).toMatch(/^\/(var\/)?tmp\/synod-/);
});
