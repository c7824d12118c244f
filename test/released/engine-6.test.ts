/** Files made with engine 6 give the same results today. runs.test.ts replays its runs. */
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { sample } from '../support/breadth.ts';
import { inProcess } from './in-process.ts';
import { correctVoters, ENGINE_6, jsonLines, synod, withoutConclusion } from './released.ts';
import { SLOW, slowUnless } from '../support/tiers.ts';

const read = (name: string) => readFileSync(join(ENGINE_6, name), 'utf8');
const call = (line: string, cwd = ENGINE_6, ...more: string[]) => synod([...line.split(' '), ...more], { cwd });

function copy(): string {
  const folder = mkdtempSync(join(tmpdir(), 'synod-released-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  cpSync(ENGINE_6, folder, { recursive: true });
  return folder;
}

it.each(sample(['tcp-cut', 'given-multipaxos', 'pipelining', 'like-etcd'], 0, 1, 2))(
  'the scenario %s gives its released result',
  SLOW,
  async (name) => {
    const { code, output } = await inProcess('run', join(ENGINE_6, `${name}.yaml`));
    const [{ chosen, violation, expectations }] = jsonLines(read(`${name}.json`));
    correctVoters(name, chosen);
    expect([code, jsonLines(output).at(-1)]).toMatchObject([0, { chosen, violation, expectations }]);
  },
);

// ZooKeeper's election is imitated more closely than in engine 6, which shifts every later time.
it('the scenario power-cut meets its released expectations', SLOW, async () => {
  const { code, output } = await inProcess('run', join(ENGINE_6, 'power-cut.yaml'));
  const [{ violation, expectations }] = jsonLines(read('power-cut.json'));
  const states = expectations.map(({ text, state }) => ({ text, state }));
  expect([code, jsonLines(output).at(-1)]).toMatchObject([0, { violation, expectations: states }]);
});

for (const name of ['lesson-12', 'practice-paxos-seed-7', 'practice-multipaxos-seed-7', 'practice-raft-seed-7'])
  it(
    `a teacher’s copy of ${name} plays to its end`,
    slowUnless(name === 'lesson-12' || name.includes('-paxos')),
    async () => {
      const { code, output } = await inProcess('run', join(ENGINE_6, `${name}.yaml`));
      const steps = read(`${name}.yaml`).match(/^ {2}- say:/gm)!.length;
      expect([code, jsonLines(output).at(-1)]).toMatchObject([0, { steps, played: steps, problems: [] }]);
    },
  );

it.each([
  ['grade fewest-cuts.yaml solution.synod --json', 'solution.grade.txt'],
  ['sweep --merge sweep-shard-2.json sweep-shard-1.json --csv', 'sweep-merged.csv'],
  ['fuzz --merge fuzz-shard-2.json fuzz-shard-1.json --json', 'fuzz-merged.json'],
])('synod %s prints its released output', SLOW, async (line, expected) => {
  const { code, output } = await call(line);
  expect([code, withoutConclusion(output)]).toEqual([0, read(expected)]);
});

for (const [shard, notice] of [
  [1, 'Resumed: took 1 result'],
  [2, 'resume was begun with engine 6'],
] as const)
  it(`shard ${shard} of a half-finished resume folder gives its released result`, slowUnless(shard === 1), async () => {
    const cwd = copy();
    rmSync(join(cwd, 'resume', 'fuzz-2-of-2.progress'));
    const { output, errors } = await call(`fuzz --runs 4 --threads 1 --shard ${shard}/2 --resume resume --json`, cwd);
    const [{ seconds: _seconds, perSecond: _perSecond, ...released }] = jsonLines(read(`fuzz-shard-${shard}.json`));
    expect(errors).toContain(notice);
    expect(jsonLines(output).at(-1)).toMatchObject(released);
  });

it.each([
  ['node program/raft.mjs --bug', 6],
  ['node program/raft.mjs', 0],
])('the finding’s scenario with %s exits with %i', SLOW, async (program, code) => {
  const line = 'run finding/program-leadercompleteness-1.yaml --only checks --program';
  expect(await call(line, ENGINE_6, program)).toMatchObject({ code });
});
