import { execFileSync } from 'node:child_process';
import {
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest';
import { systemFault } from '#util/system/system-errors.ts';
import { checkTarget, saveText, WriteError } from '#util/system/write-file.ts';
import { POSIX } from '#test/support/system.ts';

let folder: string;
const path = (name: string): string => join(folder, name);

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'synod-write-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
});

describe.runIf(POSIX)('saving to a symbolic link', () => {
  test('saving to a symbolic link keeps the link and writes its target', async () => {
    writeFileSync(path('real'), 'old');
    symlinkSync('real', path('link'));
    symlinkSync('link', path('link of a link'));
    await saveText(path('link of a link'), 'new');
    expect(readFileSync(path('real'), 'utf8')).toBe('new');
    expect(lstatSync(path('link')).isSymbolicLink()).toBe(true);
    expect(readdirSync(folder).sort()).toEqual(['link', 'link of a link', 'real']);
  });

  test('saving to a symbolic link creates a missing target', async () => {
    symlinkSync('later', path('link'));
    await saveText(path('link'), 'new');
    expect(readFileSync(path('later'), 'utf8')).toBe('new');
  });

  test('saving to a symbolic link fails if the links form a loop', async () => {
    symlinkSync('b', path('a'));
    symlinkSync('a', path('b'));
    await expect(saveText(path('a'), 'x')).rejects.toThrow('its symbolic links form a loop. Use another name.');
  });
});

test('a programming error during a save is not reported as a WriteError', async () => {
  const text = {
    [Symbol.toPrimitive]: () => {
      throw new TypeError('a bug');
    },
  } as unknown as string;
  const failure = await saveText(path('a'), text).catch((error: unknown) => error);
  expect(failure).toBeInstanceOf(Error);
  expect(failure).not.toBeInstanceOf(WriteError);
  expect(readdirSync(folder)).toEqual([]);
});

test('concurrent saves of one file are serialised, and the last one wins', async () => {
  const texts = Array.from({ length: 20 }, (_, index) => `${index}\n`.repeat(1000));
  await Promise.all(texts.map((text) => saveText(path('a'), text)));
  expect(readFileSync(path('a'), 'utf8')).toBe(texts.at(-1));
  expect(readdirSync(folder)).toEqual(['a']);
});

test.runIf(POSIX)('saving to a pipe or device is refused and leaves it intact', async () => {
  execFileSync('mkfifo', [path('pipe')]);
  symlinkSync('/dev/null', path('link'));
  for (const name of ['pipe', 'link']) {
    for (const attempt of [() => saveText(path(name), 'x'), () => checkTarget(path(name))]) {
      await expect(attempt()).rejects.toThrow(
        `“${name}” could not be saved in ${folder}: it is a pipe, a device or a socket.`,
      );
    }
  }
  expect(lstatSync(path('pipe')).isFIFO()).toBe(true);
  expect(lstatSync('/dev/null').isCharacterDevice()).toBe(true);
});

test('checkTarget detects an unwritable path and leaves no file behind', async () => {
  await checkTarget(path('new'));
  mkdirSync(path('taken'));
  await expect(checkTarget(path('taken'))).rejects.toThrow('it is a folder. Use another name.');
  await expect(checkTarget(path('nowhere/a'))).rejects.toThrow(
    'that folder does not exist. Create it, or use another folder.',
  );
  await expect(checkTarget(path('x'.repeat(300)))).rejects.toThrow(WriteError);
  expect(readdirSync(folder)).toEqual(['taken']);
});

describe('systemFault gives a reason and a remedy', () => {
  test.each([
    ['ENOSPC', 'write', 'the disk is full', 'Make room, or use another disk.'],
    ['EDQUOT', 'write', 'your disk quota is used up', 'Make room, or use another disk.'],
    ['EACCES', 'write', 'permission is denied', 'Use a folder of your own.'],
    ['EACCES', 'read', 'permission is denied', 'Ask its owner for permission, or copy it to a folder of your own.'],
    ['EROFS', 'write', 'that disk is read-only', 'Use another disk.'],
    ['ENOENT', 'write', 'that folder does not exist', 'Create it, or use another folder.'],
    ['ENOENT', 'read', 'there is no such file', 'Check the path.'],
    ['EISDIR', 'read', 'it is a folder', 'Name a file in it.'],
    ['EIO', 'read', 'the disk reports an error', 'Check the disk.'],
    ['EXYZ', 'write', 'EXYZ: bad luck', 'Use another folder.'],
    ['constructor', 'read', 'constructor: bad luck', 'Check the path.'],
  ] as const)('systemFault gives a reason and a remedy for %s on %s', (code, attempt, reason, remedy) => {
    expect(systemFault(Object.assign(new Error(`${code}: bad luck`), { code }), attempt)).toEqual({ reason, remedy });
  });
});
