import { expect, it } from 'vitest';
import {
  exampleOf,
  mainClass,
  cellKeysOf,
  type AtlasCell,
  type AtlasParameters,
} from '#features/experiments/atlas/atlas.ts';
import { exampleRun } from '#features/experiments/atlas/example.ts';
import { allRows, rowsNamed } from '#features/experiments/atlas/rows.ts';
import { startInline } from '#features/experiments/atlas/inline-host.ts';
import { posterOf } from '#features/experiments/cli/atlas/poster.ts';
import { parseRunFile, runFileText } from '#cluster/run-file/run-file.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { kits } from '#protocols/kits.ts';
import { ENGINE_VERSION } from '#protocols/kit/engine.ts';

const question: AtlasParameters = {
  rows: ['raft-basic', 'raft-checked'],
  graphs: ['1', '32', 'd4'],
  seed: 1,
  seeds: 3,
  engine: ENGINE_VERSION,
};
const cell = (row: string, graph: string, outcomes: string): AtlasCell => ({
  row,
  graph,
  outcomes,
  after: null,
  slowest: null,
});
const cells = [
  cell('raft-basic', '1', 'RUR'),
  cell('raft-checked', '1', 'RRR'),
  cell('raft-basic', '32', 'KUU'),
  cell('raft-checked', '32', 'KKK'),
  cell('raft-basic', 'd4', 'DDD'),
  cell('raft-checked', 'd4', 'RRK'),
];

it('every protocol with a leader and clients has a row', () => {
  const led = kits.filter(({ machine }) => machine.leaders && machine.clients > 0).map(({ machine }) => machine.name);
  expect([...new Set(allRows.map(({ protocol }) => protocol))]).toEqual(led);
  expect(rowsNamed(['raft-checked', 'multipaxos']).map(({ name }) => name)).toEqual([
    'multipaxos-classic',
    'multipaxos-checked',
    'raft-checked',
  ]);
  expect(() => rowsNamed(['paxos'])).toThrow(
    'there is no protocol with a leader called "paxos"; there are multipaxos, ',
  );
});

it('shards cover every cell exactly once', () => {
  const parts = [1, 2, 3, 4].flatMap((index) => cellKeysOf(question, { index, of: 4 }));
  expect(parts.length).toBe(6);
  expect(new Set(parts.map(({ row, graph }) => `${row} ${graph}`)).size).toBe(6);
});

it("a cell's class is the most frequent outcome, or the worse one on a tie", () => {
  expect(mainClass(cells[2]!).letter).toBe('U');
  expect(mainClass(cell('', '', 'KDKD')).letter).toBe('D');
});

it("a cell's example is the first run with the most frequent outcome", () => {
  expect(exampleOf(question, cells[2]!)).toEqual({
    row: 'raft-basic',
    graph: '32',
    class: 'unstable',
    engine: ENGINE_VERSION,
    seed: 2,
    file: 'runs/raft-basic-32.synod',
  });
});

it.each([
  { row: 'raft-basic', class: 'deadlock', graph: 'd4' },
  { row: 'multipaxos-checked', class: 'recovers', graph: '1' },
] as const)('an example run opens and replays exactly: $row', (one) => {
  const text = runFileText(exampleRun({ ...one, seed: 1, file: '' }, '1.0.0', startInline));
  const { run, end, digest, notes, readOnly } = parseRunFile(text, 'a.synod');
  const cluster = new InlineCluster(run.header);
  expect(finish(replayTo(cluster, run.journal, end))).toBeNull();
  expect([cluster.digest, readOnly, cluster.scheduler.violations]).toEqual([digest, '', []]);
  expect(notes?.[0]).toMatchObject({
    at: run.journal[0]!.at,
    text: expect.stringContaining(`as in graph ${one.graph} of the atlas`),
  });
});

it('the poster has a letter, a tooltip and a run for every cell', () => {
  const svg = posterOf(question, cells, 'Five servers', ['1', '32']);
  expect([...svg.matchAll(/<a href="runs\/([\w-]+\.synod)">/g)].map((match) => match[1])).toEqual([
    'raft-basic-1.synod',
    'raft-checked-1.synod',
    'raft-basic-32.synod',
    'raft-checked-32.synod',
  ]);
  expect(svg).toContain('<title>Raft, basic, graph 32: 1 × keeps deciding, 2 × unstable</title>');
  for (const title of [
    'The leader still reaches a majority',
    'Raft, PreVote + CheckQuorum',
    'Leaders change, and nothing is chosen.',
  ])
    expect(svg).toContain(title);
});
