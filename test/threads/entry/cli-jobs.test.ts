// @module-tag slow
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { jsonLines, synod } from '#test/released/released.ts';
import { sample } from '#test/support/breadth.ts';

const cwd = mkdtempSync(join(tmpdir(), 'synod-jobs-'));
afterAll(() => rmSync(cwd, { recursive: true, force: true }));
const run = (line: string) => synod(line.split(' '), { cwd });
const summary = ({ code, output }) => ({ code, ...jsonLines(output).at(-1), seconds: 0, perSecond: 0, resumed: 0 });

const JOBS = [
  ['sweep', 'blocked --vary loss=0%,20% --vary servers=3,4 --seeds 3'],
  ['compare', 'blocked --seeds 7'],
  ['fuzz', '--runs 220 --plan basic --mutant disk-lost-at-restart --no-shrink'],
  ['atlas', '--protocols raft --graphs 32,d4 --seeds 1'],
];

test.each(sample(JOBS, 0))(
  '%s gives the same result after sharding, a damaged journal and a merge',
  async (command, options) => {
    const job = `${command} ${options} --json`;
    const shard = (index: number) => run(`${job} --shard ${index}/2 --threads 1 --resume progress`);
    const whole = await run(`${job} --threads 2`);
    writeFileSync(join(cwd, '2.json'), (await shard(2)).output);
    await shard(1);
    const journal = join(cwd, 'progress', `${command}-1-of-2.progress`);
    const [header, first, second, third] = readFileSync(journal, 'utf8').split('\n');
    writeFileSync(journal, `${header}\n${first}\n${second.replace('"result"', '"rezult"')}\n${third.slice(0, 60)}`);
    const resumed = await shard(1);
    expect(resumed.errors).toContain('Resumed: took 1 result from');
    writeFileSync(join(cwd, '1.json'), resumed.output);

    const merged = await run(`${command} --merge 2.json 1.json --json`);
    expect(summary(merged)).toEqual({ ...summary(whole), complete: true });
    // The fuzzer also prints how long it took.
    if (command !== 'fuzz') expect(merged.output).toBe(whole.output);
    expect(await run(`${command} --merge 2.json 2.json`)).toMatchObject({
      code: 2,
      errors: expect.stringContaining('shard 2/2 is given twice: 2.json, 2.json; shard 1/2 is missing'),
    });
  },
);

test('a sweep reports violations, and saves a run that has one', async () => {
  writeFileSync(
    join(cwd, 'split.yaml'),
    `synod: 1
title: Split
protocol: paxos
until: 10 s
commands:
  - { at: 0 s, type: partition, groups: [[1, 2], [3, 4, 5]] }
  - { at: 1 s, type: propose, node: n1, value: red }
  - { at: 1 s, type: propose, node: n5, value: blue }
`,
  );
  const { code, output, errors } = await run(
    'sweep split.yaml --vary quorum=2,3 --seeds 2 --threads 1 --out runs --svg -',
  );
  expect(code).toBe(6);
  for (const text of [output, errors]) expect(text).toContain('2 of 4 runs violated a check.');
  expect((await run('replay runs/1-single-decree-paxos-quorum-size-2-violation.synod')).code).toBe(6);
  // A chart that cannot be written is refused before anything runs.
  expect(await run('sweep split.yaml --vary quorum=2,3 --svg missing/chart.svg')).toMatchObject({
    output: '',
    errors: expect.stringContaining('chart.svg'),
  });
});

test.each(sample(JOBS, 1))(
  '%s: two jobs that share a resume folder at once keep their own results',
  async (command, options) => {
    const jobs = [5, 500].map((seed) => `${command} ${options} --seed ${seed} --threads 1 --json`);
    const shared = () => Promise.all(jobs.map((job) => run(`${job} --resume shared`)));
    const together = await shared();
    const resumed = await shared();
    for (const { errors } of resumed) expect(errors).toContain('Resumed: took');
    expect(resumed.map(summary)).toEqual(together.map(summary));
    expect(summary(resumed[1])).toEqual(summary(await run(jobs[1])));
    expect(summary(resumed[0])).not.toEqual(summary(resumed[1]));
  },
);
