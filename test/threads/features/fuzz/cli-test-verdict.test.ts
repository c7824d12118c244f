// @module-tag slow
/** The exit code of `synod test` and its last line, for correct programs that leave something unchecked. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { outDir } from '#build/setup/paths.mjs';
import { removeData } from '#test/support/disks/live-folders.ts';
import { UNLABELLED } from '#test/support/programs/decree-edits.ts';
import { edited } from '#test/support/programs/program-bugs.ts';

const cwd = mkdtempSync(join(tmpdir(), 'synod-verdict-'));
for (const name of ['synod.mjs', 'synod-paxos.mjs', 'node.mjs', 'decree.mjs'])
  writeFileSync(join(cwd, name), edited(`javascript/${name}`, name === 'decree.mjs' ? UNLABELLED : []));
afterAll(() => removeData(cwd));

test.each([
  ['decree.mjs', '', 7, /^Incomplete: none of the five rules .* give --no-require-labels\.$/],
  ['decree.mjs', '--no-require-labels', 0, /^Passed: .* Accepted: none of the five rules/],
  ['node.mjs', '', 0, /^Passed: /],
  ['node.mjs', '--strict', 7, /^Incomplete: --strict accepts no warning\. Agreement was not checked/],
])('a test of %s with "%s" exits with %i', (file, flags, code, lastLine) => {
  // A single server that has no clients sends nothing that the network could lose.
  const words = `test --runs 20 --threads 1 --nodes ${file === 'decree.mjs' ? 3 : 1} ${flags}`.trim().split(' ');
  const { status, stdout } = spawnSync(
    process.execPath,
    [join(outDir, 'cli', 'cli.cjs'), ...words, '--program', `node ${file}`],
    { cwd, encoding: 'utf8' },
  );
  expect([status, stdout.trimEnd().split('\n').at(-1)]).toEqual([code, expect.stringMatching(lastLine)]);
});

test.each([
  ['', 7, /^Incomplete: none of the five rules .* give --no-require-labels\.$/],
  ['--no-require-labels', 0, /^Passed: .* Accepted: none of the five rules/],
])('a single run of a Paxos without labels, with "%s", exits with %i', (flags, code, lastLine) => {
  const words = `run --nodes 3 --seed 1 --until 20 --only checks ${flags}`.trim().split(' ');
  const args = [join(outDir, 'cli', 'cli.cjs'), ...words, '--program', 'node decree.mjs'];
  const { status, stdout } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  expect([status, stdout.trimEnd().split('\n').at(-1)]).toEqual([code, expect.stringMatching(lastLine)]);
});
