/** The built command loads each command on demand, so only running it shows that its part of the bundle works. */
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { root } from '#build/setup/paths.mjs';
import { EXIT_OK, EXIT_VIOLATION } from '#session/launch/exit-codes.ts';
import { ENGINE_6, readJson, synod } from '#test/released/released.ts';
import { EXAMPLES } from '#test/support/programs/program-bugs.ts';

const cwd = mkdtempSync(join(tmpdir(), 'synod-commands-'));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));
for (const name of ['solution.synod', 'tcp-cut.synod']) copyFileSync(join(ENGINE_6, name), join(cwd, name));
for (const name of ['node.mjs', 'synod.mjs']) copyFileSync(join(EXAMPLES, 'javascript', name), join(cwd, name));

/** None may be slow: `npm test` runs every command. The window tests cover `app`. */
const CASES: readonly (readonly [line: string, code: number, output: RegExp])[] = [
  ['run majority --host inline', EXIT_OK, /expected n5 learns red: met/],
  ['replay tcp-cut.synod --host inline --only checks', EXIT_OK, /digest {3}d1bc6bccdfa2b555\n {2}exact {4}yes/],
  ['spec paxos --mutant quorum-of-one', EXIT_VIOLATION, /Agreement is broken/],
  ['check tcp-cut.synod', EXIT_OK, /^9 operations of 2 clients.*\nLinearizable/m],
  ['export solution.synod --format csv', EXIT_OK, /^seq,seconds,type,group,nodes,text\n0,0,start/m],
  ['compare blocked --seed 1', EXIT_OK, /^Two-phase commit +\d[^]*^Raft +\d/m],
  ['sweep loss-cost --vary loss=5% --protocols raft --seeds 1 --until 3 --threads 1', EXIT_OK, /Raft +5 % +[1-9]/],
  [
    'fuzz --runs 5 --plan basic --mutant quorum-of-one --no-shrink --threads 1',
    EXIT_VIOLATION,
    /^seed 1: Two values are chosen.*^The checks? that failed: Agreement/ms,
  ],
  ['explore --protocol paxos --nodes 2 --mutant quorum-of-one', EXIT_VIOLATION, /^The check that failed: Agreement/m],
  ['why solution.synod --slot 1', EXIT_OK, /^Yes: red or whatever/m],
  ['atlas --protocols raft-basic --graphs d4 --seeds 1 --threads 1', EXIT_OK, /Raft, basic +deadlock 1/],
  ['schema', EXIT_OK, /"title": "Synod scenario"/],
  ['library majority', EXIT_OK, /^title: A majority is enough/m],
  ['grade fewest-cuts solution.synod', EXIT_OK, /solution.synod +solved +8/],
  ['practice paxos --seed 7 --questions 1', EXIT_OK, /^title: Single-decree Paxos practice, seed 7/m],
  ['new mine --language javascript', EXIT_OK, /^Wrote 3 files to mine/m],
  [
    'test --nodes 1 --threads 1 --without loss,latency --out found --program "node node.mjs --bug"',
    EXIT_VIOLATION,
    /FAILED +crashes and restarts +Linearizability/,
  ],
  ['completion bash', EXIT_OK, /complete .* _synod synod/],
  ['help', EXIT_OK, /^Usage: synod [^]*^Exit codes/m],
];

test('every command has a case', () => {
  const names = readJson<string[]>(join(root, 'src', 'session', 'launch', 'command-names.json'));
  expect(CASES.map(([line]) => line.split(' ')[0]).sort()).toEqual(names.sort());
});

test.each(CASES)('synod %s exits with %i and prints its result', async (line, code, output) => {
  const args = line.match(/"[^"]*"|\S+/g)!.map((word) => word.replaceAll('"', ''));
  expect(await synod(args, { cwd })).toMatchObject({ code, output: expect.stringMatching(output) });
});
