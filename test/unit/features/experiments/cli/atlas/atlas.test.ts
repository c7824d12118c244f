// @module-tag slow
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, test, vi } from 'vitest';
import { cellKeysOf, type AtlasCell, type AtlasParameters } from '#features/experiments/atlas/atlas.ts';
import { atlasJob, atlasPlan } from '#features/experiments/atlas/job.ts';
import { UsageError } from '#session/terminal/options/values.ts';
import { helpText, readArguments } from '#entry/cli/arguments.ts';
import { atlas, mergeAtlas } from '#features/experiments/cli/atlas/atlas.ts';
import { startInline } from '#features/experiments/atlas/inline-host.ts';
import {
  atlasShards,
  atlasSummary,
  describeAtlas,
  mergedAtlas,
  type AtlasSummary,
} from '#features/experiments/cli/atlas/report.ts';
import { parseShard, wholeJob } from '#session/terminal/jobs/shards.ts';
import { finish } from '#cluster/inline/replay.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';
import { runInline } from '#test/support/inline-jobs.ts';

/** Runs jobs inline, because the worker bundles may not be built. */
vi.mock('#session/jobs/run-job.ts', () => ({
  runJob: (plan, { onNews, signal }) => runInline(plan, onNews, signal),
}));

const read = (...args: string[]) => readArguments(['atlas', ...args]);

const readAtlas = (text: string, name: string) => parseShard(atlasShards, text, name, '--merge').content;

function merged(parts: readonly { file: string; summary: AtlasSummary }[]): AtlasSummary {
  const files = parts.map(({ file, summary }) => parseShard(atlasShards, JSON.stringify(summary), file, '--merge'));
  return mergedAtlas(wholeJob(atlasShards, files).map(({ content }) => content));
}

test('atlas parses its options and lists them in its help', () => {
  const usual = read();
  expect(usual).toMatchObject({ type: 'atlas', question: { seed: 1, seeds: 10 }, shard: null, out: null, json: false });
  const { question } = usual as { question: AtlasParameters };
  expect(question.graphs.length).toBe(126);
  expect(question.rows).toContain('raft-basic');
  expect(
    read(
      '--protocols',
      'raft-checked, multipaxos-classic',
      '--graphs',
      'd4,7',
      '--seeds',
      '3',
      '--seed',
      '5',
      '--shard',
      '2/3',
    ),
  ).toMatchObject({
    question: {
      rows: ['multipaxos-classic', 'raft-checked'],
      graphs: ['7', 'd4'],
      seed: 5,
      seeds: 3,
      engine: ENGINE_VERSION,
    },
    shard: { index: 2, of: 3 },
  });
  expect(read('--merge', 'a.json', 'b.json', '--out', 'all')).toMatchObject({
    type: 'atlas-merge',
    files: ['a.json', 'b.json'],
    out: 'all',
    json: false,
  });
  for (const name of ['protocols', 'graphs', 'seeds', 'seed', 'out', 'shard', 'threads', 'merge', 'json'])
    expect(helpText('atlas')).toMatch(new RegExp(`--${name}[ \\n]`));
});

test.each([
  [['--protocols', 'paxos'], '--protocols must be one of multipaxos'],
  [['--graphs', '91'], '--graphs: there is none called "91"; there are 1 to d36'],
  [['--seeds', '0'], '--seeds must be a whole number from 1'],
  [['--seed', '4294967295', '--seeds', '2'], 'there are no 2 seeds from 4294967295'],
  [['--shard', '3/2'], '--shard must be I/N'],
  [['--shard', '1/9', '--graphs', '1', '--protocols', 'raft'], '--shard: 3 cells cannot be split into 9 parts'],
  [['a.json'], 'synod atlas takes no file, not a.json; --merge does'],
  [['--merge'], '--merge needs the results of the shards'],
  [['--merge', 'a.json', '--seeds', '3'], '--seeds does not go with --merge'],
  [['--out', ''], '--out must be the name of a folder'],
])('the command line %j is refused', (args, message) => {
  expect(() => read(...args)).toThrow(UsageError);
  expect(() => read(...args)).toThrow(message);
});

describe('atlas shards', () => {
  const question: AtlasParameters = {
    rows: ['multipaxos-classic', 'raft-checked'],
    graphs: ['14', '31', 'd4'],
    seed: 3,
    seeds: 2,
    engine: ENGINE_VERSION,
  };
  const folder = mkdtempSync(join(tmpdir(), 'synod-atlas-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  function played(shard?: { index: number; of: number }): AtlasCell[] {
    const plan = atlasPlan(question, cellKeysOf(question, shard).reverse());
    const cells = [];
    for (let piece = plan.next(); piece !== null; piece = plan.next()) cells.push(finish(atlasJob(piece, startInline)));
    return cells;
  }
  const whole = atlasSummary(question, played(), null);
  const shards = [1, 2, 3, 4].map((index) => ({
    file: `${index}.json`,
    summary: atlasSummary(question, played({ index, of: 4 }), { index, of: 4 }),
  }));
  const quietly = async (run: () => Promise<number>): Promise<string> => {
    const printed = vi.spyOn(process.stdout, 'write').mockReturnValue(true);
    try {
      await run();
      return printed.mock.calls.map(([text]) => String(text)).join('');
    } finally {
      printed.mockRestore();
    }
  };

  test('shards merged in reverse order equal the unsharded result', () => {
    expect(whole.complete).toBe(true);
    expect(whole.cells.find(({ row, graph }) => row === 'raft-checked' && graph === '31')?.outcomes).toBe('HH');
    expect(merged([...shards].reverse())).toEqual(whole);
  });

  test.each([2, 3, 5, 6])('%i merged shards equal the unsharded result', (of) => {
    const parts = Array.from({ length: of }, (_, i) => ({ index: i + 1, of }));
    expect(
      merged(
        parts.map((shard) => ({ file: `${shard.index}.json`, summary: atlasSummary(question, played(shard), shard) })),
      ),
    ).toEqual(whole);
  });

  test('a summary survives a JSON round trip', () => {
    expect(readAtlas(`${JSON.stringify(whole)}\n`, 'a.json')).toEqual(whole);
  });

  test('merging rejects missing, conflicting, mismatched and malformed shards', () => {
    expect(() => merged(shards.slice(1))).toThrow('2 cells are missing, such as multipaxos-classic with graph 14');
    expect(() => merged(shards.slice(1))).toThrow('shard 1/4 is missing');
    const warned = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    expect(merged([...shards, shards[1]!])).toEqual(whole);
    expect(warned.mock.calls).toEqual([[expect.stringContaining('shard 2/4 is given twice')]]);
    warned.mockRestore();
    const changed = { file: 'c.json', summary: structuredClone(shards[1]!.summary) };
    changed.summary.cells[0]!.slowest = 99;
    expect(() => merged([...shards, changed])).toThrow(/given twice.*2.json and c.json disagree/);
    const other = { file: 'b.json', summary: { ...whole, seed: 4 } };
    expect(() => merged([shards[0]!, other])).toThrow('b.json does not belong with 1.json: its seed is 4, not 3');
    expect(() => readAtlas('zap', 'a.json')).toThrow('the last line of a.json is not JSON');
    expect(() => readAtlas('{"runs":1}', 'a.json')).toThrow('a.json is not a result of synod atlas --json');
    expect(() => readAtlas(JSON.stringify({ ...whole, engine: 3 }), 'a.json')).toThrow('a.json was made with engine 3');
  });

  test('merging writes the poster and its runs, and a rerun reuses the saved result', async () => {
    const files = shards.map(({ file, summary }) => {
      writeFileSync(join(folder, file), `${JSON.stringify(summary)}\n`);
      return join(folder, file);
    });
    const out = join(folder, 'all');
    await quietly(() => mergeAtlas({ type: 'atlas-merge', files, out, threads: 1, json: true }));
    const saved = readFileSync(join(out, 'atlas.json'), 'utf8');
    expect(JSON.parse(saved)).toEqual(whole);
    expect(readdirSync(out).sort()).toEqual(['atlas-directed.svg', 'atlas.json', 'atlas.svg', 'runs']);
    expect(readdirSync(join(out, 'runs'))).toHaveLength(whole.cells.length);
    const again = { type: 'atlas', question, shard: null, resume: null, out, threads: 1, json: true } as const;
    expect(await quietly(() => atlas(again))).toBe(saved);
    await expect(atlas({ ...again, question: { ...question, seeds: 5 } })).rejects.toThrow(
      'is of another atlas: its number of seeds is 2, not 5',
    );
    writeFileSync(join(out, 'atlas.json'), 'zap');
    await expect(atlas(again)).rejects.toThrow(/atlas.json is not JSON.*Choose another folder/);
  });

  test('the text summary counts cells, runs and outcomes', () => {
    expect(describeAtlas(whole, 'all')).toContain('6 cells, 12 runs. Number of graphs by their most common outcome:');
    expect(describeAtlas(whole, 'all')).toMatch(
      /Raft, PreVote \+ CheckQuorum {2}recovers 2, only after healing 1\n.*The poster is in all, with a run for each cell\./,
    );
    expect(describeAtlas(shards[0]!.summary, null)).toContain('2 cells of 6, 4 runs');
  });
});
