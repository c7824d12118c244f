/** Makes `node:fs/promises` refuse what Windows refuses, until the end of the test. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { onTestFinished } from 'vitest';

/** Replaces a property until the end of the test, also for modules that import it from Node by name. */
export function replace(owner: object, key: string, value: unknown): void {
  const original = Object.getOwnPropertyDescriptor(owner, key)!;
  Object.defineProperty(owner, key, { value, configurable: true });
  syncBuiltinESMExports();
  onTestFinished(() => {
    Object.defineProperty(owner, key, original);
    syncBuiltinESMExports();
  });
}

export function refuse(code: string, syscall: string): never {
  throw Object.assign(new Error(`${code}: ${syscall}`), { code, syscall });
}

/**
 * An open file cannot be renamed, replaced or deleted, and neither can its folder. A read-only file cannot be replaced,
 * and a folder cannot be synced. A virus scanner makes every rename and delete fail twice before it works.
 */
export function useWindowsFiles(): void {
  const { open, rename, rm, unlink } = fs.promises;
  const handles = new Map<fs.promises.FileHandle, string>();
  const attempts = new Map<string, number>();
  const statOf = (path: string) => fs.statSync(path, { throwIfNoEntry: false });
  const isOpen = (path: string) =>
    [...handles].some(([{ fd }, file]) => fd !== -1 && `${file}/`.startsWith(`${path}/`));
  const isBusy = (path: string): boolean => {
    attempts.set(path, (attempts.get(path) ?? 0) + 1);
    return fs.existsSync(path) && (isOpen(path) || attempts.get(path)! % 3 !== 0);
  };
  replace(process, 'platform', 'win32');
  replace(fs.promises, 'open', async (path: string, flags?: string, mode?: number) => {
    const handle = await open(path, flags, mode);
    if (statOf(path)?.isDirectory()) handle.sync = async () => refuse('EPERM', 'fsync');
    handles.set(handle, path);
    return handle;
  });
  replace(fs.promises, 'rename', async (from: string, to: string) => {
    const readOnly = ((statOf(to)?.mode ?? 0o200) & 0o200) === 0;
    return isBusy(from) || isOpen(to) || readOnly ? refuse('EPERM', 'rename') : rename(from, to);
  });
  replace(fs.promises, 'rm', async (path: string, options?: fs.RmOptions) =>
    isBusy(path) ? refuse('EBUSY', 'unlink') : rm(path, options),
  );
  replace(fs.promises, 'unlink', async (path: string) => (isBusy(path) ? refuse('EBUSY', 'unlink') : unlink(path)));
}
