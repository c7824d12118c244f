import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { setUpCompileCache } from '#electron/main/launch/compile-cache.ts';

let data = '';

beforeEach(() => {
  data = mkdtempSync(join(tmpdir(), 'synod-compiled-'));
  vi.stubEnv('NODE_COMPILE_CACHE', '');
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(data, { recursive: true, force: true });
});

test('the compile cache is kept for the same program and cleared for another', () => {
  const folder = join(data, 'compiled');
  const enable = vi.fn<(folder: string) => void>();
  setUpCompileCache(folder, 'here 1', enable);
  expect(enable).toHaveBeenCalledWith(folder);
  expect(process.env.NODE_COMPILE_CACHE).toBe(folder);
  writeFileSync(join(folder, 'script'), 'compiled');
  setUpCompileCache(folder, 'here 1', enable);
  expect(existsSync(join(folder, 'script'))).toBe(true);
  setUpCompileCache(folder, 'here 2', enable);
  expect(existsSync(join(folder, 'script'))).toBe(false);
});

test('startup continues without a cache if its folder cannot be created', () => {
  writeFileSync(join(data, 'file'), '');
  const enable = vi.fn<(folder: string) => void>();
  setUpCompileCache(join(data, 'file', 'compiled'), 'here 1', enable);
  expect(enable).not.toHaveBeenCalled();
  expect(process.env.NODE_COMPILE_CACHE).toBe('');
});
