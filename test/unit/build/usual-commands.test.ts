// @module-tag slow
import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { root } from '#build/setup/paths.mjs';
import { breadth } from '#test/support/breadth.ts';

function run(...args: string[]) {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

it('tsc -b checks src and electron from the root', () => {
  // The native compiler reads the same configuration in a fraction of the time.
  const { status, output } = run(
    `node_modules/${breadth('typescript-native', 'typescript')}/bin/tsc`,
    '-b',
    '--force',
    '--listFiles',
  );
  expect([status, output.match(/.*error TS.*/g)]).toEqual([0, null]);
  for (const file of ['src/entry/cli/index.ts', 'electron/preload/index.ts']) expect(output).toContain(file);
});

it.each([
  ['build/build.mjs window', 1, 'window is no target'],
  ['build/check.mjs lint --fix', 2, 'take no arguments'],
  ['build/dev.mjs --headless', 2, 'npm start -- --headless'],
])('%s is refused', (command, status, reason) => {
  expect(run(...command.split(' '))).toEqual({ status, output: expect.stringContaining(reason) });
});
