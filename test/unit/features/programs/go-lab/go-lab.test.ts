import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { readArguments } from '#entry/cli/arguments.ts';
import { buildGoLab } from '#features/programs/go-lab/build.ts';
import { runnableCommand } from '#features/programs/go-lab/executable.ts';
import { commandOf, goLabOf } from '#protocols/program/go-lab/command.ts';
import { layoutOf } from '#features/programs/go-lab/layout.ts';
import { labOverlay, moduleOverlay } from '#features/programs/go-lab/overlay.ts';
import { goLabCommand } from '#session/launch/options.mjs';
import { writeLab } from '#test/support/programs/go-lab.ts';

let folder: string;
beforeEach(() => void (folder = realpathSync(mkdtempSync(join(tmpdir(), 'synod-lab-')))));
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

test.each(['app', 'run', 'test', 'fuzz'])('synod %s takes --go-lab in place of --program', (name) => {
  expect(readArguments([name, '--go-lab', 'lab'])).toEqual(readArguments([name, '--program', 'go-lab lab']));
  expect(() => readArguments([name, '--go-lab', 'lab', '--program', 'x'])).toThrow('does not go with --program');
});

test.each(['.', 'my lab', `it's "$(mine)"`, 'a --wall-clock'])(
  'the folder %s reaches the build, and no shell',
  (name) => {
    expect(goLabOf(goLabCommand(name))).toMatchObject({ folder: name, wantsWallClock: false, takesSnapshots: true });
    const command = `${goLabCommand(name)} --wall-clock --no-snapshots`;
    expect(commandOf(goLabOf(command)!)).toBe(command);
    expect(runnableCommand(`${goLabCommand(name)} --no-snapshots`, folder)).toMatch(
      /go-lab.[\da-f]{16}\S* --no-snapshots$/,
    );
  },
);

test.each([
  [2020, { prefix: '..', raft: 'raft', persister: 'raft', usesCondInstall: false }],
  [2021, { prefix: 'renamed/src', raft: 'raft', persister: 'raft', usesCondInstall: true }],
  [2022, { prefix: '6.824', raft: 'raft', persister: 'raft', usesCondInstall: true }],
  [2023, { prefix: '6.5840', raft: 'raft', persister: 'raft', usesCondInstall: false }],
  [2025, { prefix: '6.5840', raft: 'raft1', persister: 'tester1', usesCondInstall: false }],
] as const)("the layout of %i is recognised from the top, from src and from Raft's folder", (year, layout) => {
  writeLab(folder, year, 'elects');
  for (const path of ['.', 'src', `src/${layout.raft}`])
    expect(layoutOf(join(folder, path))).toMatchObject({ ...layout, year, root: join(folder, 'src') });
});

test("the overlay hides the tester, and keeps the Persister, a student's config.go and their language version", () => {
  writeLab(folder, 2025, 'elects');
  const overlay = { ...labOverlay(layoutOf(folder), ''), ...moduleOverlay(layoutOf(folder), 26) };
  const names = ['raft1/server.go', 'labrpc/labrpc.go', 'raft1/config.go', 'tester1/persister.go', 'go.mod'];
  expect(names.map((name) => overlay[join(folder, 'src', name)])).toEqual([
    'package raft',
    null,
    undefined,
    undefined,
    'module "6.5840"\n\ngo 1.22\n',
  ]);
});

test('a wrong folder, an unknown layout, a skeleton and a missing Go each get their own message', async () => {
  const build = (name: string) => buildGoLab(goLabOf(`go-lab ${name}`)!, { cwd: folder });
  vi.stubEnv('PATH', folder);
  await expect(build('typo')).rejects.toThrow('typo does not exist');
  await expect(build('.')).rejects.toThrow('is unknown: no Go package');
  writeLab(join(folder, 'old'), 2023, 'elects', ['LAB/labrpc', 'labrpc']);
  await expect(build('old')).rejects.toThrow('from 2020 on');
  writeLab(join(folder, 'new'), 2023, 'replicates', [
    'return 1, r.leads',
    '\nvar a int\nvar b bool\n// Later.\nreturn a, b',
  ]);
  await expect(build('new')).rejects.toThrow('raft.go is still the skeleton');
  await expect(build('.')).rejects.toThrow('has several Rafts');
  writeLab(join(folder, 'good'), 2023, 'elects');
  await expect(build('good')).rejects.toThrow('Go was not found on the PATH');
});
