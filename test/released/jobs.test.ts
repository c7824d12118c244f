import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import manifest from '../../package.json' with { type: 'json' };
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { sample } from '../support/breadth.ts';
import { folderContents } from '../support/disks/folder-contents.ts';
import { ENGINE_5, jsonLines, synod, withoutConclusion } from './released.ts';
import { SLOW, slowUnless } from '../support/tiers.ts';

const ATLAS = 'atlas --protocols raft-basic --graphs d4,d5 --seeds 1 --threads 1';
const SWEEP = 'sweep loss-cost --vary loss=5% --protocols raft --seeds 2 --until 3 --threads 1';
/**
 * The released files `*-shard-*.json` and `progress` were made by these commands, run with `--shard I/2 --json --resume
 * progress`.
 */
const JOBS = [
  ['fuzz', 'fuzz --runs 6 --threads 1'],
  ['compare', 'compare blocked --seeds 2 --until 3 --threads 1'],
  ['atlas', ATLAS],
];

let cwd = '';
beforeEach(() => {
  cwd = mkdtempSync(join(tmpdir(), 'synod-released-'));
  cpSync(join(ENGINE_5, 'jobs'), cwd, { recursive: true });
  for (const name of ['sweep-shard-1.json', 'sweep-shard-2.json', 'sweep-merged.csv'])
    cpSync(join(ENGINE_5, name), join(cwd, name));
});
afterEach(() => rmSync(cwd, { recursive: true, force: true }));

const run = (line: string) => synod(line.split(' '), { cwd });
const read = (name: string) => readFileSync(join(cwd, name), 'utf8');
/** Results name the version that wrote them. */
const asReleased = (text: string) =>
  text.replace(new RegExp(`("app": ?"|"Synod )${manifest.version}`), (_, key) => `${key}0.1.0`);
/** Parses a shard's last line, ignoring timings and the engine version, which the released fuzzer did not print. */
const resultIn = (text: string) => ({
  ...jsonLines(asReleased(text)).at(-1),
  seconds: 0,
  perSecond: 0,
  resumed: 0,
  engine: 0,
  conclusion: 0,
});

for (const [command, format, expected] of [
  ['sweep', '--csv', 'sweep-merged.csv'],
  ['compare', '--csv', 'compare-merged.csv'],
  ['fuzz', '--json', 'fuzz-merged.json'],
  ['atlas', '--json', 'poster/atlas.json'],
])
  it(`${command} shards merge to the released result`, slowUnless(command !== 'sweep'), async () => {
    const merged = await run(`${command} --merge ${command}-shard-2.json ${command}-shard-1.json ${format}`);
    // The comparison's file has a "never", which the release did not judge.
    expect([merged.code, asReleased(withoutConclusion(merged.output))]).toEqual([
      command === 'compare' ? 7 : 0,
      read(expected),
    ]);
  });

it.each(JOBS)('%s reuses a resume folder and runs the missing shard with engine 5', SLOW, async (command, job) => {
  rmSync(join(cwd, 'progress', `${command}-2-of-2.progress`));
  const [resumed, played] = await Promise.all([1, 2].map((i) => run(`${job} --shard ${i}/2 --json --resume progress`)));
  expect(resumed.errors).toContain('Resumed: took 1 result');
  expect(played.errors).toContain('progress was begun with engine 5');
  expect(resultIn(resumed.output)).toEqual(resultIn(read(`${command}-shard-1.json`)));
  // A comparison's new results have more fields, which change the checksum.
  const added = ['protocol', 'figures', 'cost', 'serverLatency', 'asked', 'campaigns', 'judged'];
  const withoutAdded = (text: string) => {
    if (command !== 'compare') return text;
    const { checksum: _, ...shard } = jsonLines(text).at(-1)!;
    for (const measured of shard.results.flatMap((result) => result.measured)) {
      for (const field of added) delete measured[field];
      for (const field of ['waiting', 'startUpEnd']) delete measured.service[field];
    }
    return JSON.stringify(shard);
  };
  expect(resultIn(withoutAdded(played.output))).toEqual(resultIn(withoutAdded(read(`${command}-shard-2.json`))));
  writeFileSync(join(cwd, 'new.json'), played.output);
  expect(await run(`${command} --merge ${command}-shard-1.json new.json`)).toMatchObject({
    code: command === 'compare' ? 7 : 0,
    errors: '',
  });
});

it('a finding in a resume folder of engine 5 is saved as a run of engine 5', SLOW, async () => {
  const { output } = await run(
    'fuzz --runs 40 --threads 1 --mutant quorum-of-one --no-shrink --resume progress --out found --json',
  );
  const { plan, violation } = jsonLines(output).at(-1)!;
  expect([plan, JSON.parse(read(violation.file)).header.engine]).toEqual(['deep', 5]);
});

it('a sweep folder reuses its results, and keeps its runs', SLOW, async () => {
  const before = folderContents(join(cwd, 'sweep'));
  const { output, errors } = await run(`${SWEEP} --out sweep --csv`);
  expect(errors).toContain('Resumed: took 2 results');
  expect(output).toBe(read('sweep.csv'));
  expect(folderContents(join(cwd, 'sweep'))).toEqual(before);
});

it('a sweep says how many of its runs have the figures of an earlier version', SLOW, async () => {
  const errorsOf = async (more: string) => (await run(`${SWEEP.replace('--seeds 2', more)} --csv`)).errors;
  expect(await errorsOf('--seeds 2 --out sweep')).toContain('These runs were measured by Synod 1.2 or earlier');
  expect(await errorsOf('--seeds 3 --resume sweep')).toContain('2 of 3 runs were measured by Synod 1.2 or earlier');
  expect(await errorsOf('--seeds 2')).not.toContain('measured by');
  expect((await run('compare --merge compare-shard-1.json compare-shard-2.json')).output).toContain('Synod 1.2');
});

it('a half-finished atlas is completed with the same cells and runs as in the release', SLOW, async () => {
  expect((await run(`${ATLAS} --out half-atlas`)).code).toBe(0);
  const [made, released] = ['half-atlas', 'poster'].map((name) => folderContents(join(cwd, name)));
  for (const name of Object.keys(made)) made[name] = asReleased(made[name]);
  expect(made).toEqual({ ...released, 'atlas-directed.svg': expect.any(String) });
});

it.each(sample(JOBS, 0, 1))('%s refuses shards and journals of two engines', SLOW, async (command, job) => {
  writeFileSync(join(cwd, 'new.json'), (await run(`${job} --shard 2/2 --json --resume new`)).output);
  expect(await run(`${command} --merge ${command}-shard-1.json new.json`)).toMatchObject({
    code: 2,
    errors: expect.stringContaining(`its engine is ${ENGINE_VERSION}, not 5`),
  });
  cpSync(join(cwd, 'new'), join(cwd, 'progress'), { recursive: true });
  const before = folderContents(cwd);
  expect(await run(`${job} --resume progress`)).toMatchObject({
    code: 2,
    errors: expect.stringContaining('They cannot be mixed'),
  });
  expect(folderContents(cwd)).toEqual(before);
});
