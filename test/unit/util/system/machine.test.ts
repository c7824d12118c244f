import os from 'node:os';
import { expect, test } from 'vitest';
import { ownHost, ranOnThisMachine } from '#util/system/machine.ts';
import { ownIdentity } from '#util/system/process-identity.ts';
import { LINUX } from '#test/support/system.ts';
import { replace } from '#test/support/disks/windows.ts';

test('a machine knows its processes after it is renamed, and no others', () => {
  const before = ownIdentity();
  replace(os, 'hostname', () => 'renamed');
  expect(ownHost()).not.toBe(before.host);
  expect(ranOnThisMachine(before, Date.now())).toBe(true);
  for (const host of ['other', 'other#', 'other#0123'])
    expect(ranOnThisMachine({ pid: 1, start: '', host }, 0), host).toBe(false);
});

test.runIf(LINUX)('a process of a released version, which has no machine ID, is known by its boot', () => {
  expect(ranOnThisMachine({ ...ownIdentity(), host: 'former-name' }, Date.now())).toBe(true);
});

test.runIf(LINUX)('the machine ID identifies an earlier boot, but not a clone that runs at the same time', () => {
  const id = ownHost().split('#')[1];
  const owner = { pid: 1, start: 'another-boot/1', host: `other#${id}` };
  expect(ranOnThisMachine(owner, 0)).toBe(id !== '');
  expect(ranOnThisMachine(owner, Date.now())).toBe(false);
});
