import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runGo } from '#features/programs/go-lab/toolchain.ts';
import { MemoryKills } from '#util/system/memory-kills.ts';
import { POSIX } from '#test/support/system.ts';

test.runIf(POSIX).each([
  ['yes', 'the system killed Go for lack of memory'],
  ['unknown', 'cannot tell'],
] as const)('a killed Go is no compile error if the counters of kills say %s', async (answer, message) => {
  const cwd = mkdtempSync(join(tmpdir(), 'synod-go-'));
  const explains = vi.spyOn(MemoryKills.prototype, 'explains').mockReturnValue(answer);
  onTestFinished(() => {
    explains.mockRestore();
    rmSync(cwd, { recursive: true });
  });
  writeFileSync(join(cwd, 'go'), '#!/bin/sh\nkill -s KILL $$\n', { mode: 0o755 });
  await expect(runGo(['build'], { cwd, env: { PATH: cwd } })).rejects.toThrow(message);
  expect(explains).toHaveBeenCalledWith({ code: null, signal: 'SIGKILL', stderr: '' });
});
