import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { endingText, runElectron, systemAdvice } from '#build/setup/electron-failure.mjs';
import { POSIX } from '#test/support/system.ts';
import { scratch } from '#test/support/threads/thread-cluster.ts';

/** Runs a shell script in Electron's place. */
function run(script: string, mode = 0o755): Promise<number> {
  const folder = scratch();
  const path = join(folder, 'electron');
  writeFileSync(path, `#!/bin/sh\nulimit -c 0\n${script}\n`, { mode });
  return runElectron({ path, folder, version: '45.0.0', source: 'official' }, [], { env: process.env });
}

describe.runIf(POSIX)('the end of Electron', () => {
  test.each([
    ['kill -s SEGV $$', 'crashed with the signal SIGSEGV'],
    ['kill -s KILL $$', 'was killed with the signal SIGKILL'],
    ['exit 1', 'crashed with exit code 1'],
    ['exit 127', 'crashed with exit code 127'],
  ])('%s is named, with the live page as the way round', async (script, what) => {
    await expect(run(script)).rejects.toMatchObject({
      message: expect.stringContaining(`Electron 45.0.0 ${what}.`),
      command: expect.stringContaining('synod export --format page --out synod.html'),
    });
  });

  test('a file that cannot be executed is named', async () => {
    await expect(run('', 0o644)).rejects.toThrow('cannot be started (EACCES)');
  });

  test.each([
    ['exit 0', 0],
    ['kill -s INT $$', 130],
    ['kill -s TERM $$', 143],
    ['exit $((SYNOD_EXIT_OFFSET + 2))', 2],
  ])('%s is no crash, and gives %i', async (script, code) => {
    expect(await run(script)).toBe(code);
  });
});

test('the advice for an Electron that cannot run fits the system', () => {
  const advice = (platform: NodeJS.Platform, kernel: string) => systemAdvice('electron', platform, kernel).join();
  expect(advice('linux', '6.1.0')).toContain('ldd');
  expect(advice('darwin', '21.6.0')).toContain('macOS 13');
  expect(advice('darwin', '22.1.0')).not.toMatch(/macOS 13|ldd/);
  expect(advice('win32', '10.0.22631')).toMatch(/^(?!.*ldd).*Event Viewer/);
  expect(endingText({ code: 3221225477 })).toBe('with exit code 0xC0000005');
});
