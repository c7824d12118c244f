// @module-tag slow
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { synod } from '#test/released/released.ts';
import { sample } from '#test/support/breadth.ts';
import { folderContents } from '#test/support/disks/folder-contents.ts';

let cwd = '';
beforeEach(() => void (cwd = mkdtempSync(join(tmpdir(), 'synod-outputs-'))));
afterEach(() => rmSync(cwd, { recursive: true, force: true }));
const run = (line: string) => synod(line.split(' '), { cwd });
/** Reads the output folder without the `.progress` journals, which grow with every job that shares them. */
const results = () =>
  Object.fromEntries(Object.entries(folderContents(join(cwd, 'out'))).filter(([name]) => !name.endsWith('.progress')));

const SHARING = [
  ['compare blocked --seed 1', '--until 2', '--until 3'],
  ['sweep loss-cost --vary loss=5% --protocols raft --seeds 1 --threads 1', '--until 2', '--until 3'],
  ['fuzz --runs 5 --plan basic --mutant quorum-of-one --threads 1', '--no-shrink', '--seed 1'],
  ['explore --protocol paxos --mutant quorum-of-one', '--nodes 2', '--nodes 3'],
];

test.each(sample(SHARING, 0, 2))(
  "%s keeps another job's files in the output folder, and recognises the files that it wrote itself",
  async (job, one, other) => {
    const { code } = await run(`${job} ${one} --out out`);
    const first = results();
    const second = await run(`${job} ${other} --out out`);
    expect(second).toMatchObject({ code, errors: expect.stringContaining('holds another result and was kept') });
    const both = results();
    expect(both).toMatchObject(first);
    expect(Object.keys(both)).toContainEqual(expect.stringMatching(/\.2\.synod$/));
    expect((await run(`${job} ${one} --out out`)).errors).not.toContain('another result');
    expect(results()).toEqual(both);
  },
);

const ATLAS = 'atlas --protocols raft-basic --graphs d4,d5 --seeds 1 --threads 1';

test('shards of an atlas share its folder at once, and any other atlas is refused', async () => {
  await Promise.all([1, 2].map((i) => run(`${ATLAS} --shard ${i}/2 --out out`)));
  const before = folderContents(join(cwd, 'out'));
  expect(JSON.parse(before['atlas.json'])).toMatchObject({ shard: null, complete: true, cells: { length: 2 } });
  expect(Object.keys(before)).toHaveLength(4);
  writeFileSync(join(cwd, 'other.json'), (await run(`${ATLAS} --seed 50 --json`)).output);
  for (const line of [`${ATLAS} --seed 50`, 'atlas --merge other.json']) {
    expect(await run(`${line} --out out`)).toMatchObject({
      code: 2,
      errors: expect.stringContaining('is of another atlas: its seed is 1, not 50'),
    });
    expect(folderContents(join(cwd, 'out'))).toEqual(before);
  }
});

test('of two atlases that start in one folder at once, one is refused', async () => {
  const ended = await Promise.all([1, 50].map((seed) => run(`${ATLAS} --seed ${seed} --out out`)));
  expect(ended.map(({ code }) => code).sort()).toEqual([0, 2]);
});

test('an atlas refuses a folder with leftover runs but no atlas.json', async () => {
  mkdirSync(join(cwd, 'out', 'runs'), { recursive: true });
  writeFileSync(join(cwd, 'out', 'runs', 'raft-basic-d4.synod'), 'old');
  expect(await run(`${ATLAS} --out out`)).toMatchObject({ code: 2, errors: expect.stringContaining('another atlas') });
  expect(Object.values(results())).toEqual(['old']);
});
