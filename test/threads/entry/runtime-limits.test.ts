// @module-tag slow
/** The built command line on a computer that lacks something. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { outDir } from '#build/setup/paths.mjs';
import { breadth } from '#test/support/breadth.ts';
import { LINUX, POSIX } from '#test/support/system.ts';
import { scratch } from '#test/support/threads/thread-cluster.ts';

/** @param before a shell command that prepares the computer */
function synod(before: string, command: string) {
  const args = [process.execPath, join(outDir, 'cli', 'cli.cjs'), ...command.split(' ')];
  return spawnSync('sh', ['-c', `ulimit -c 0; ${before}; exec "$@"`, 'sh', ...args], { encoding: 'utf8' });
}

test.runIf(POSIX)("without LevelDB's binary, a run names a remedy that works", () => {
  const noBinary = 'export npm_config_arch=riscv64';
  const { status, stderr } = synod(noBinary, 'run --until 2');
  expect([status, stderr]).toEqual([1, expect.stringMatching(/^synod: LevelDB's binary .*--host inline.*\n$/)]);
  expect(stderr).not.toContain('memory');
  expect(synod(noBinary, 'run --until 2 --host inline').status).toBe(0);
});

test.runIf(LINUX)('the default run fits into 5 GB of address space', () => {
  expect(synod('ulimit -v 5000000', 'run --until 2')).toMatchObject({ status: 0, stderr: '' });
});

test.runIf(LINUX).each(breadth([2_500_000], [2_000_000, 2_500_000, 3_000_000]))(
  'a run whose threads do not fit into %i kB of address space names a remedy that works',
  (limit) => {
    const run = 'run raft --nodes 15 --until 2';
    expect(synod(`ulimit -v ${limit}`, run)).toMatchObject({
      status: 1,
      stderr: expect.stringMatching(/^synod: .*address space.*--host inline.*\n$/),
    });
    expect(synod(`ulimit -v ${limit}`, `${run} --host inline`).status).toBe(0);
  },
);

test.runIf(LINUX)("a command in Electron's main process leaves the priority of its threads alone", () => {
  const preload = join(scratch(), 'main-process.cjs');
  writeFileSync(preload, "process.type = 'browser'; require('node:os').setPriority = () => console.error('lowered');");
  expect(synod(`export NODE_OPTIONS='-r "${preload}"'`, 'run --until 2')).toMatchObject({ status: 0, stderr: '' });
});
