import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ensureElectron } from '#build/setup/electron.mjs';
import { printStepsTo } from '#build/setup/steps.mjs';

const { download, fallback } = vi.hoisted(() => ({
  download: vi.fn<(details: { downloadOptions: { signal: AbortSignal } }) => Promise<never>>(),
  fallback: { fits: false, present: null as object | null },
}));
vi.mock('@electron/get', () => ({ downloadArtifact: download, ElectronDownloadCacheMode: {} }));
vi.mock('#build/setup/electron-fallback.mjs', () => ({
  fallbackFits: async () => fallback.fits,
  presentFallback: () => fallback.present,
  fetchFallback: () => Promise.reject(new Error('offline too')),
}));
// Hides the Electron in node_modules, which would make set-up skip the download.
vi.mock('#build/setup/electron-official.mjs', async (load) => ({
  ...(await load<object>()),
  officialVersion: () => '0.0.0',
}));

let cache = '';
let printed = '';
/** What stays on a terminal, where a carriage return starts its line again. */
const screen = () => printed.replaceAll(/[^\n]*\r.\[K/g, '');
beforeEach(() => {
  cache = mkdtempSync(join(tmpdir(), 'synod-cache-'));
  vi.stubEnv('SYNOD_CACHE_DIR', cache);
  vi.stubEnv('SYNOD_ELECTRON', '');
  vi.stubEnv('ELECTRON_OVERRIDE_DIST_PATH', '');
  vi.stubEnv('ELECTRON_MIRROR', '');
  printed = '';
  printStepsTo({ isTTY: true, write: (text: string) => (printed += text) } as never);
  download.mockReset().mockRejectedValue(new Error('offline'));
  Object.assign(fallback, { fits: false, present: null });
});
afterEach(() => {
  vi.useRealTimers();
  rmSync(cache, { recursive: true });
});

test.each([
  ['there is no fallback', false, 'The download failed: offline'],
  ['the fallback fails too', true, 'SYNOD_ELECTRON=official'],
])('a failed download is retried at once if %s', async (_when, fits, message) => {
  fallback.fits = fits;
  await expect(ensureElectron()).rejects.toThrow(message);
  await expect(ensureElectron()).rejects.toThrow(message);
  expect(download).toHaveBeenCalledTimes(2);
});

test('a failed download is not retried while a fallback is installed', async () => {
  await expect(ensureElectron()).rejects.toThrow('offline');
  fallback.present = { folder: () => cache, electronVersion: '1.0.0', name: 'a package' };
  expect(await ensureElectron()).toMatchObject({ source: 'fallback' });
  expect(download).toHaveBeenCalledTimes(1);
  expect(screen()).toContain('failed: offline.\nTo retry it now: SYNOD_ELECTRON=official npm start\n');
});

test('the reason stays on a terminal while the fallback is fetched', async () => {
  fallback.fits = true;
  await expect(ensureElectron('synod app')).rejects.toMatchObject({ command: 'synod app' });
  expect(screen()).toContain('failed: offline.\nTo retry it now: SYNOD_ELECTRON=official synod app\n');
});

test.each([
  [30, 'a fallback can take its place', true, {}],
  [280, 'there is no fallback', false, {}],
  [280, 'the official runtime is demanded', true, { SYNOD_ELECTRON: 'official' }],
  [280, 'it is a mirror', true, { ELECTRON_MIRROR: 'http://127.0.0.1/' }],
])('a silent server is waited for %i s, with progress, if %s', async (seconds, _when, fits, env) => {
  fallback.fits = fits;
  for (const [name, value] of Object.entries(env)) vi.stubEnv(name, value);
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  download.mockImplementation(async ({ downloadOptions: { signal } }) => {
    vi.advanceTimersByTime((seconds - 1) * 1000);
    if (signal.aborted) throw new Error('too early');
    vi.advanceTimersByTime(1000);
    throw new Error('aborted');
  });
  const error = await ensureElectron().catch((failure: Error) => failure);
  expect(printed).toContain(`waiting for the server, 9 of ${seconds} s`);
  expect(`${screen()}${error.message}`).toContain(`failed: the server did not answer for ${seconds} s`);
});
