import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { readRunOrScenario } from '#session/run/runs.ts';
import { diskAccess } from '#electron/main/files/disk-access.ts';
import { createApp } from '#entry/window/app.ts';
import { testHost } from '../cluster.ts';

const folder = mkdtempSync(join(tmpdir(), 'synod-warnings-'));
afterAll(() => rmSync(folder, { recursive: true }));

const { openers } = createApp(testHost(folder, {} as never)).files;

test.each([
  ['scenario', 'protocol: paxos'],
  ['lesson', 'protocol: paxos\nsteps: { say: Look. }'],
  ['challenge', 'protocol: paxos\nuntil: 1 s\nchallenge: { goal: n1 crashes, moves: crash, par: 1 }'],
  ['comparison', 'compare: [raft, zab]'],
  ['sweep', 'protocol: raft\nsweep: { vary: { loss: 1 % } }'],
])('the window gets one warning about a # in the title of a %s', async (kind, rest) => {
  const path = join(folder, `${kind}.yaml`);
  writeFileSync(path, `synod: 1\ntitle: Lab #3\n${rest}\n`);
  expect(await readRunOrScenario(openers, diskAccess({} as never), path, 1)).toMatchObject({
    start: { remarks: [expect.stringContaining('line 2: "#3" was read as a comment')] },
  });
});
