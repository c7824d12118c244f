import { FuseV1Options, getCurrentFuseWire } from '@electron/fuses';
import { describe, expect, it } from 'vitest';
import { distribution, releaseProgram } from './distribution.ts';

// An enabled fuse is the character '1'.
const ON = 0x31;

const CLOSED = [
  FuseV1Options.RunAsNode,
  FuseV1Options.EnableNodeOptionsEnvironmentVariable,
  FuseV1Options.GrantFileProtocolExtraPrivileges,
  FuseV1Options.LoadBrowserProcessSpecificV8Snapshot,
];

async function fusesOf(program: string) {
  const wire = await getCurrentFuseWire(program);
  return (fuse: FuseV1Options) => Number(wire[fuse]) === ON;
}

describe('fuses', () => {
  it('are closed in the released program', async () => {
    const isOn = await fusesOf(releaseProgram);
    for (const fuse of CLOSED) expect(isOn(fuse), FuseV1Options[fuse]).toBe(false);
    expect(isOn(FuseV1Options.EnableNodeCliInspectArguments)).toBe(false);
    expect(isOn(FuseV1Options.OnlyLoadAppFromAsar)).toBe(true);
  });

  it('the fuses of the test build differ from the release only in allowing the debugger', async () => {
    const isOn = await fusesOf(distribution.testProgram);
    for (const fuse of CLOSED) expect(isOn(fuse), FuseV1Options[fuse]).toBe(false);
    expect(isOn(FuseV1Options.EnableNodeCliInspectArguments)).toBe(true);
    expect(isOn(FuseV1Options.OnlyLoadAppFromAsar)).toBe(true);
  });
});
