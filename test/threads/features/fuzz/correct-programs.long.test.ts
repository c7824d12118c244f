import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '#build/setup/paths.mjs';
import { jsonLines, synod } from '#test/released/released.ts';
import { PYTHON } from '#test/support/system.ts';

test.each(['node kvraft.mjs snap=3 batch=2', `${PYTHON} multipaxos.py`, `${PYTHON} multipaxos.py holes`])(
  'the fuzzer raises no alarm about %s',
  async (program) => {
    const args = ['fuzz', '--program', program, '--runs', '15', '--threads', '1', '--json'];
    const { output } = await synod(args, { cwd: join(root, 'test/programs') });
    expect(jsonLines(output).at(-1)).toMatchObject({ violation: null, runs: 15, warned: 0, liveness: { met: 15 } });
  },
);
