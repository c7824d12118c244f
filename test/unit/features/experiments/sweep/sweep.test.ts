import { parse } from 'csv-parse/sync';
import { SaxesParser } from 'saxes';
import { describe, expect, test } from 'vitest';
import { columnNamed } from '#features/experiments/compare/columns.ts';
import { measureRun } from '#features/experiments/compare/run/repeat.ts';
import { protocols } from '#protocols/kits.ts';
import { parseScenario } from '#scenario/parse.ts';
import { scenarioRun } from '#scenario/start.ts';
import { chartKinds } from '#scenario/sweep.ts';
import { chartOption } from '#features/experiments/sweep/chart/option.ts';
import { sweepSvg } from '#features/experiments/sweep/chart/svg.ts';
import { sweepCsv } from '#features/experiments/sweep/csv.ts';
import { experiments } from '#scenario/experiments.ts';
import { gridOf } from '#features/experiments/sweep/grid.ts';
import { experimentIn, sweepIn } from '#features/experiments/sweep/read.ts';
import type { SweepResults } from '#features/experiments/sweep/results.ts';
import { variablesOf } from '#features/experiments/sweep/settings.ts';
import { notesOf, unfinishedText } from '#features/experiments/sweep/text.ts';
import { sweepScenario } from '#features/experiments/sweep/write.ts';
import { swept } from '#test/support/swept.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';

const file = (protocol: string, more = '') => `synod: 1\ntitle: A <b> & c\nprotocol: ${protocol}\n${more}\n`;
const headerOf = (text: string) => scenarioRun(parseScenario(text, 'a.yaml'), 1).header;
const split = (groups: string) => `commands: [{ at: 1 s, type: partition, groups: ${groups} }]`;

test.each([
  ['raft', '', { loss: ['5%'], latency: ['20ms'] }, 'network: { loss: 5 %, latency: 20 ms }'],
  ['zab', '', { latency: ['10-30ms'] }, 'network: { latency: { min: 10 ms, max: 30 ms } }'],
  ['raft', '', { 'election-timeout': ['10s'] }, 'config: { electionMin: 10 s, electionMax: 20 s }'],
  ['zab', '', { 'election-timeout': ['3s'] }, 'config: { syncLimit: 3 s }'],
  [
    'raft',
    '',
    { Slow: [{ name: 'x', electionMin: '9 s', electionMax: '9 s' }] },
    'config: { electionMin: 9 s, electionMax: 9 s }',
  ],
  ['raft', '', { 'config.preVote': ['off'], 'load.pause': ['1s'] }, 'config: { preVote: false, load: { pause: 1 s } }'],
  ['paxos', '', { retryAfter: ['1s'] }, 'config: { retryAfter: 1 s }'],
  ['paxos', '', { phase2: [2], nodes: [7] }, 'nodes: 7\nconfig: { quorum: { type: counted, phase1: 6, phase2: 2 } }'],
  ['multipaxos', '', { phase1: [2], phase2: [1] }, 'config: { quorum: { type: counted, phase1: 2, phase2: 1 } }'],
  ['raft', split('[[leader], [1, 2, 3, 4, 5]]'), { servers: [3] }, `nodes: 3\n${split('[[leader], [1, 2, 3]]')}`],
  [
    'raft',
    'regions: three-zones\nnonVoting: [n5]',
    { servers: [8], clients: [4] },
    'regions: three-zones\nnodes: 8\nclients: 4\nnonVoting: [n8]',
  ],
  ['twophase', split('[[1], [2, 3, 4, 5]]'), { servers: [6] }, `nodes: 6\n${split('[[1], [2, 3, 4, 5, 6]]')}`],
])("a sweep point equals the scenario's run with that setting: %s %s %j", (protocol, base, vary, written) => {
  expect(sweepIn(file(protocol, base), 'a.yaml', { vary }).cells[0].start.header).toEqual(
    headerOf(file(protocol, written)),
  );
});

test.each(protocols.map(({ name }) => name))('every setting of %s suggests values that can run', SLOW, (protocol) => {
  const header = headerOf(file(protocol));
  for (const { name, suggested } of variablesOf(header)) {
    const { cells } = gridOf(
      { title: '', starts: [{ title: '', header }], seed: 1, seeds: 1, until: 1 },
      { [name]: suggested },
    );
    expect(new Set(cells.map(({ start }) => JSON.stringify(start.header))).size, name).toBe(suggested.length);
  }
});

const times = (count: number) => Array.from({ length: count }, (_, i) => `${i + 1}ms`);

test.each([
  [{ los: ['1%'] }, 'there is no setting "los" here. Did you mean loss?'],
  [{ quorum: [2] }, 'there is no setting "quorum" here'],
  [{ loss: ['10'] }, '"10" is not a share'],
  [{ latency: ['10'] }, '"10" is not a time with a unit'],
  [{ loss: ['10%', '0.1'] }, '10 % is listed twice'],
  [{ loss: [] }, 'needs 1 to 50 values, not 0'],
  [{ nodes: [5], servers: [7] }, 'servers is varied twice'],
  [{ servers: [3, 5] }, 'Nodes 3: the scenario names n5'],
  [{ electionMin: ['9s'] }, 'must not be below electionMin (9 s)'],
  [{ loss: [0], latency: [0], jitter: [0] }, 'one or two settings, not 3'],
  [{ latency: times(21), jitter: times(20) }, '420 points, and the limit is 400'],
  [{ latency: times(26) }, '260,000 runs, and the limit is 250,000'],
])('a sweep refuses %j', (vary, message) => {
  const text = file('raft', 'commands: [{ at: 1 s, type: crash, node: n5 }]');
  expect(() => sweepIn(text, 'a.yaml', { vary, seeds: 10_000 })).toThrow(message);
});

test('a mistake in a file is reported with its line', () => {
  expect(() => sweepIn(file('raft', 'sweep:\n  vary:\n    loss: [0]\n    lag: [1 s]'), 'a.yaml')).toThrow(
    /line 7.*"lag"/,
  );
});

for (const name of [
  'election-timeout',
  'loss-cost',
  'etcd-election-timeout',
  'distance-cost',
  'rolling-restart',
  'rivals-and-loss',
])
  test(`${name} is the same sweep after an export`, slowUnless(name === 'election-timeout'), () => {
    const start = experimentIn(experiments[name], name, null);
    expect(sweepIn(sweepScenario(start, start.sweep, start.until), name)).toEqual(sweepIn(experiments[name], name));
  });

test('a sweep warns if the varied setting has no effect', () => {
  const text = file('raft', 'commands: [{ at: 1 s, type: network, settings: { loss: 0 } }]');
  expect(
    sweepIn(text, 'a.yaml', { vary: { loss: ['5%'], preVote: ['off'] }, protocols: ['raft', 'zab'] }).warnings,
  ).toEqual([
    'The scenario sets loss at 1 s, which overrides the varied value.',
    'ZAB has no setting pre-vote, so its runs do not change with it.',
  ]);
});

test('a command overrides only the settings of the load that it names', () => {
  const text = file('raft', 'commands: [{ at: 1 s, type: configure, config: { load: { keys: 2 } } }]');
  expect(sweepIn(text, 'a.yaml', { vary: { 'load.sessions': ['3'] } }).warnings).toEqual([]);
  expect(sweepIn(text, 'a.yaml', { vary: { 'load.keys': ['3'] } }).warnings).toEqual([
    'The scenario sets load.keys at 1 s, which overrides the varied value.',
  ]);
});

test('the report says how often a fault hit the leader, and what skews the numbers', SLOW, async () => {
  const text = file('raft', 'nodes: 3\ncommands: [{ at: 15 s, type: crash, node: n3 }]');
  const results = await swept(text, { vary: { loss: [0] }, protocols: ['raft', 'zab'], seeds: 6, until: 16e6 });
  const report = results.report(columnNamed('failover'));
  // Only the crash of a leader starts a failover.
  const [raft, zab] = report.points.map(({ statistics }) => statistics.of);
  expect(raft).toBeLessThan(zab);
  expect(notesOf(report).slice(-3)).toEqual([
    `A fault of named servers hit the leader in ${raft} of 6 runs (Raft), ${zab} of 6 runs (ZAB).`,
    expect.stringMatching(/^ZAB: a crash closes/),
    expect.stringMatching(/^The transports differ/),
  ]);
  expect(parse(sweepCsv(results), { columns: true })[0].hit_leader).toBe(String(raft));
  expect(Number(unfinishedText(report.points[0]))).toBeCloseTo(
    results.report(columnNamed('unfinished')).points[0].statistics.mean,
    1,
  );
});

describe('sweep results', async () => {
  const crash = 'commands: [{ at: 20 s, type: crash, node: leader }]';
  const results = await swept(file('raft', crash), { vary: { loss: ['10%', '100%'] }, seeds: 5 });
  const direct = [1, 2, 3, 4, 5].map((seed) =>
    measureRun({ header: headerOf(file('raft', `${crash}\nnetwork: { loss: 10 % }`)) }, seed, 60e6),
  );

  test.each([
    ['decisions', 0],
    ['leaderless', 4],
  ])('statistics and chart marks for %s agree with single runs', (id, worst) => {
    const report = results.report(columnNamed(id));
    const values = direct.map((one) => one[id]).sort((a, b) => a - b);
    expect(report.points[0].statistics).toMatchObject({
      min: values[0],
      p25: values[1],
      median: values[2],
      p75: values[3],
      worst: { value: values[worst] },
    });
    for (const [kind, dimension] of [
      ['distribution', 0],
      ['lines', 1],
      ['heat-map', 2],
    ]) {
      const { series } = chartOption(report, kind, { ink: String, width: 800, top: 0, bottom: 0 });
      const marks = series.flatMap(({ data }) => data).filter(({ mark }) => mark?.point === 0);
      expect(marks).not.toEqual([]);
      for (const { value, mark } of marks) expect(value[dimension]).toBe(direct[mark.seed - 1][id]);
    }
  });

  test('sweep results count runs without a value, lower bounds and skipped commands', () => {
    const rows = parse(sweepCsv(results), { columns: true }).filter(({ loss }) => loss === '1');
    expect(rows.find(({ measure }) => measure === 'messages')).toMatchObject({
      missing: '5',
      median: '',
      skipped: '5',
    });
    expect(results.report(columnNamed('outage')).points[1]).toMatchObject({
      open: { runs: 5 },
      statistics: { typical: { open: true } },
    });
  });

  test.each(chartKinds)('the %s chart is well-formed SVG with the title and the notes', (kind) => {
    const report = results.report(columnNamed('latency'));
    const [parser, texts, svg] = [new SaxesParser(), [], sweepSvg(report, kind)];
    parser.on('text', (text) => texts.push(text));
    parser.write(svg).close();
    expect(texts).toEqual(expect.arrayContaining(['A <b> & c', '10 %', ...notesOf(report)]));
    expect(svg).not.toContain('NaN');
  });
});

test('the bundled experiments show the effects that they describe', SLOW, async () => {
  const medians = (results: SweepResults, id: string) =>
    results.report(columnNamed(id)).points.map(({ statistics }) => statistics.median);
  const timeouts = await swept(experiments['election-timeout'], {
    vary: { 'election-timeout': ['45ms', '150ms', '1s'] },
    seeds: 3,
  });
  const [short, middle, long] = medians(timeouts, 'failover');
  expect(middle).toBeLessThan(Math.min(short, long));
  const decisions = medians(
    await swept(experiments['loss-cost'], { vary: { loss: [0, '5%'] }, seeds: 1, until: 4e6 }),
    'decisions',
  );
  for (const i of [0, 2, 4]) expect(decisions[i + 1]).toBeLessThan(0.9 * decisions[i]);
});

test('a short election timeout gives a faster failover and more needless elections', SLOW, async () => {
  const results = await swept(experiments['etcd-election-timeout'], {
    vary: { 'election-timeout': ['250ms', '4s'] },
    seeds: 1,
  });
  const report = results.report(columnNamed('failover'), columnNamed(results.sweep.beside));
  const [failover, needless] = [report, report.beside].map(({ points }) => points.map((one) => one.statistics.median));
  expect(failover[0]).toBeLessThan(failover[1] / 4);
  expect(needless[0]).toBeGreaterThanOrEqual(3);
  expect(needless[1]).toBe(0);
  const svg = sweepSvg(report, 'lines');
  new SaxesParser().write(svg).close();
  expect(svg).toMatch(/Failover.*Needless elections/s);
});
