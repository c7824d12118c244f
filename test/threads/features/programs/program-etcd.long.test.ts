import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, beforeAll, expect, test } from 'vitest';
import { buildEtcdNode } from '#test/etcd/build.ts';
import { follow, GO_PARTS } from '#test/manual/follow.ts';
import { jsonLines, synod } from '#test/released/released.ts';
import { FAULTLESS, programsIn, runUnderFaults } from '#test/support/programs/lock-step-run.ts';

let command: string;

beforeAll(async () => {
  command = JSON.stringify(await buildEtcdNode());
});

test.each([3, 5])("etcd's Raft on %i nodes is exact and linearizable under faults, and reports one leader", (nodes) => {
  const programs = programsIn('.', command);
  for (let seed = 1; seed <= 2; seed++) {
    const run = runUnderFaults(programs, seed, nodes);
    expect(run, `seed ${seed}`).toMatchObject({ ...FAULTLESS, crowns: 1 });
    expect(run.share).toBeGreaterThan(0.5);
    expect(run.committed).toBeGreaterThan(100);
  }
});

test("etcd's Raft gives the same run in new processes and in reset ones", () => {
  const programs = programsIn('.', command);
  expect(runUnderFaults(programs, 7).digest).toBe(runUnderFaults(programs, 7).digest);
});

test("the fuzzer raises no alarm about etcd's Raft with snapshots and ReadIndex reads", async () => {
  const { code, output } = await synod(['fuzz', '--program', command, '--runs', '30', '--threads', '1', '--json']);
  expect(jsonLines(output).at(-1)).toMatchObject({ violation: null, runs: 30, warned: 0, liveness: { met: 30 } });
  expect(code).toBe(0);
});

test("a program that serves stale reads on top of etcd's Raft is reported as not linearizable", () => {
  const run = runUnderFaults(programsIn('.', `${command} --stale-reads`), 1);
  expect(run).toMatchObject({ isLinearizable: false, errors: [] });
});

test(`${GO_PARTS.library.name} shows what its commands print`, async () => {
  const problems = await follow(GO_PARTS.library, {
    prepare(folder) {
      copyFileSync(JSON.parse(command), join(folder, 'etcd-node'));
    },
  });
  assert(problems.length === 0, problems.join('\n'));
});
