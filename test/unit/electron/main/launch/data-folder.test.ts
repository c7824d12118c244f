import fs, {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import os, { hostname, tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import {
  chromiumFolder,
  dataFolderProblem,
  launchName,
  lockProblem,
  recordLockOwner,
  removeLeftoverRuns,
} from '#electron/main/launch/data-folder.ts';
import { POSIX } from '#test/support/system.ts';
import { refuse, replace } from '#test/support/disks/windows.ts';

/** Higher than any possible process ID. */
const GONE = 2 ** 22 + 1;

function scratch(): string {
  const folder = mkdtempSync(join(tmpdir(), 'synod-data-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

test('a data folder with any name is created, and an unusable one is reported with a remedy', () => {
  const folder = scratch();
  const strange = join(folder, 'C# – Übungen', '100 %');
  expect(dataFolderProblem(strange)).toBe('');
  expect(readdirSync(strange)).toEqual([]);
  writeFileSync(join(folder, 'file'), '');
  expect(dataFolderProblem(join(folder, 'file', 'data'))).toMatch(
    /cannot be written: part of the path is a file, not a folder\. .*--user-data-dir DIR$/,
  );
  if (existsSync('/sys/kernel'))
    expect(dataFolderProblem('/sys/synod')).toMatch(
      /^Synod keeps its data in \/sys\/synod, which cannot be written: .*\. .*--user-data-dir DIR$/,
    );
});

test('a data folder on a read-only disk is not called missing', () => {
  const folder = scratch();
  // As Node does.
  replace(fs, 'mkdirSync', (_path, options) => refuse(options?.recursive ? 'ENOENT' : 'EROFS', 'mkdir'));
  expect(dataFolderProblem(join(folder, 'new', 'data'))).toContain('that disk is read-only');
});

test.runIf(POSIX)('Chromium gets a subfolder while another machine locks the shared data folder', () => {
  const folder = scratch();
  const lock = (where: string, holder: string): void => {
    mkdirSync(where, { recursive: true });
    rmSync(join(where, 'SingletonLock'), { force: true });
    symlinkSync(holder, join(where, 'SingletonLock'));
  };
  expect(chromiumFolder(folder)).toBe(folder);
  lock(folder, `${hostname()}-${process.pid}`);
  expect(chromiumFolder(folder)).toBe(folder);
  expect(lockProblem(folder, '/tmp')).toBe('');
  lock(folder, `not-${hostname()}-77`);
  const own = chromiumFolder(folder);
  expect(own.startsWith(join(folder, 'machines'))).toBe(true);
  // A second launch finds the first one's folder, even if the other machine has released its lock meanwhile.
  lock(own, `${hostname()}-${process.pid}`);
  rmSync(join(folder, 'SingletonLock'));
  expect(chromiumFolder(folder)).toBe(own);
  lock(own, `${hostname()}-${GONE}`);
  expect(chromiumFolder(folder)).toBe(folder);
  expect(lockProblem(own, '/nowhere')).toContain('the folder for temporary files, /nowhere,');
});

test.runIf(POSIX)('a renamed machine keeps its Chromium folder, and removes its lock only after a crash', () => {
  const folder = scratch();
  symlinkSync(`${hostname()}-${process.pid}`, join(folder, 'SingletonLock'));
  recordLockOwner(folder);
  replace(os, 'hostname', () => 'renamed');
  expect(chromiumFolder(folder)).toBe(folder);
  expect(lockProblem(folder, '/tmp')).toBe('');
  replace(process, 'kill', () => refuse('ESRCH', 'kill'));
  expect(chromiumFolder(folder)).toBe(folder);
  expect(readdirSync(folder)).not.toContain('SingletonLock');
  symlinkSync(`elsewhere-${process.pid}`, join(folder, 'SingletonLock'));
  expect(chromiumFolder(folder)).toBe(join(folder, 'machines', 'renamed'));
});

test('leftovers are removed unless their launch may still be running', async () => {
  const folder = scratch();
  const [host, , time] = launchName().split('~') as [string, string, string];
  const names = {
    own: `${launchName()}-1`,
    gone: `${host}~${GONE}~${time}-1`,
    old: 'mj2k3l-1',
    there: `elsewhere~${GONE}~${time}-1`,
    long: `elsewhere~${GONE}~${time}-2`,
  };
  for (const name of Object.values(names)) mkdirSync(join(folder, name, 'n1'), { recursive: true });
  utimesSync(join(folder, names.long), 1, 1);
  await removeLeftoverRuns(folder, (error) => expect(error).toBeUndefined());
  expect(readdirSync(folder).sort()).toEqual([names.own, names.there].sort());
  await removeLeftoverRuns(join(folder, 'nowhere'), () => {});
});
