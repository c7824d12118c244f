import { parse } from 'csv-parse/sync';
import { describe, expect, test } from 'vitest';
import { sweepCommand } from '#features/experiments/cli/sweep/options.ts';
import { sweepText } from '#features/experiments/cli/sweep/report.ts';
import { columnNamed, sweepColumns } from '#features/experiments/compare/columns.ts';
import { sweepSvg } from '#features/experiments/sweep/chart/svg.ts';
import { sweepCsv } from '#features/experiments/sweep/csv.ts';
import { experiments } from '#scenario/experiments.ts';
import { sweepIn } from '#features/experiments/sweep/read.ts';
import { notesOf } from '#features/experiments/sweep/text.ts';
import { protocolOf, protocols } from '#protocols/kits.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { eventsOf } from '#test/support/events.ts';
import { swept } from '#test/support/swept.ts';
import { SLOW } from '#test/support/tiers.ts';

const S = 1_000_000;
const file = (more: object) => JSON.stringify({ synod: 1, title: 'T', protocol: 'paxos', ...more });
const proposal = (node: number, at = '0 s', more = {}) => ({ at, type: 'propose', node, ...more });
const medians = (results, id: string) => results.report(columnNamed(id)).points.map((one) => one.statistics?.median);

describe('a sweep whose runs end too soon', async () => {
  const results = await swept(file({ commands: [proposal(1)], until: '10 s' }), {
    vary: { loss: ['50%', '100%'] },
    seeds: 20,
  });
  const runs = Array.from({ length: 20 }, (_, i) => {
    const cluster = new InlineCluster({ ...results.sweep.cells[0].start.header, seed: i + 1 });
    cluster.runUntil(10 * S);
    return eventsOf(cluster.scheduler.log);
  });
  const unanswered = runs.filter((events) => !events.some(({ type }) => type === 'reply')).length;

  test('the median and the worst are bounds, in the table, the charts and the CSV', () => {
    const report = results.report(columnNamed('latency'));
    expect(sweepText([report])).toMatch(
      new RegExp(`50 % +over 10 s .* over 10 s .* ${unanswered} of 20 answered no write \\(seed \\d+\\)\n`),
    );
    for (const kind of ['lines', 'heat-map']) expect(sweepSvg(report, kind)).toContain('>over 10 s<');
    expect(report.points[0].statistics.steps.at(-1).share).toBe((20 - unanswered) / 20);
    expect(parse(sweepCsv(results, [columnNamed('latency')]), { columns: true })[0]).toMatchObject({
      median: '10000000',
      missing: '0',
      unanswered: String(unanswered),
      bounds: expect.stringMatching(/median p75 max$/),
    });
  });

  test('a figure per decision is not taken from the lucky runs', () => {
    const report = results.report(columnNamed('ballots'));
    expect(sweepText([report])).toMatch(/50 % +no answer .*\n.*100 % +no answer /);
    expect(sweepSvg(report, 'heat-map').match(/>no answer</g)).toHaveLength(2);
  });

  test('the share of runs that decided is one figure for all seeds', () => {
    const [some, none] = results.report(columnNamed('decisions')).points.map(({ statistics }) => statistics.mean);
    expect([some > 0 && some < 1, none]).toEqual([true, 0]);
    expect(medians(results, 'decided')).toEqual([some, 0]);
  });
});

test.each(['rounds', 'Ballots', 'ballots per decision'])('the measure %s counts ballots', (measure) => {
  expect(sweepIn(file({ sweep: { vary: { loss: [0] }, measure } }), 'a.yaml').measure).toBe('ballots');
  expect(sweepCommand.read(['a.yaml', '--measure', measure]).measure).toBe('ballots');
});

test.each(protocols.map(({ name }) => name))('a sweep names each measure that %s lacks', async (protocol) => {
  const results = await swept(file({ protocol, nodes: 3, client: {} }), {
    vary: { loss: [0] },
    seeds: 1,
    until: 30 * S,
  });
  // A short run without faults has neither of these.
  for (const column of sweepColumns.filter(({ id }) => id !== 'failover' && id !== 'latency-p99')) {
    const report = results.report(column);
    expect(notesOf(report).join().includes(`no value for “${column.title}”`), column.id).toBe(
      report.points[0].statistics === null,
    );
  }
});

const red = proposal(2, '1 s', { value: 'red', slot: 4 });
const blue = proposal(5, '2 s', { value: 'blue' });

test.each([
  [2, [], [proposal(1), proposal(2)]],
  [1, [red, blue], [red]],
  [2, [red, blue], [red, blue]],
  [3, [red, blue], [red, proposal(1, '1 s', { slot: 4 }), blue]],
])('%i proposers for the commands %j equal the written scenario', (count, commands, written) => {
  const scriptOf = (own, vary) => sweepIn(file({ commands: own }), 'a.yaml', { vary }).cells[0].start.header.script;
  expect(scriptOf(commands, { proposers: [count] })).toEqual(scriptOf(written, { loss: [0] }));
});

test.each([
  [{ nodes: 4, acceptors: [1, 2, 3] }, 'Rival proposers 2: only 1 node can propose'],
  [{ commands: [proposal(1), { when: 'red chosen', type: 'propose', node: 2 }] }, 'waits for a condition'],
  [{ protocol: 'twophase' }, 'there is no setting "proposers"'],
])('rivals are refused in %j', (more, message) => {
  expect(() => sweepIn(file(more), 'a.yaml', { vary: { proposers: [2] } })).toThrow(message);
});

test('three nodes decide only while they are a majority', async () => {
  expect(medians(await swept(experiments.minority, { seeds: 2 }), 'decided')).toEqual([1, 1, 0, 0]);
});

test('the ballots of one decision are the distinct prepares that were sent', async () => {
  const results = await swept(file({ until: '20 s' }), { vary: { proposers: [1, 3] }, seeds: 1 });
  const prepares = results.sweep.cells.map(({ start: { header } }) => {
    const cluster = new InlineCluster(header);
    cluster.runUntil(20 * S);
    const sent = eventsOf(cluster.scheduler.log).filter(
      ({ type, kind }) => type === 'send' && protocolOf(header).messages[kind].name === 'prepare',
    );
    return new Set(sent.map(({ node, body }) => `${node} ${body}`)).size;
  });
  expect([prepares[0], prepares[1] >= 3]).toEqual([1, true]);
  expect(medians(results, 'ballots')).toEqual(prepares);
});

test('a rival costs more ballots than moderate loss, and heavy loss adds more', SLOW, async () => {
  const ballots = medians(await swept(experiments['rivals-and-loss']), 'ballots');
  const [none, moderate, heavy] = [0, 3, 6].map((first) => ballots.slice(first, first + 3));
  expect([none[0], moderate[0]]).toEqual([1, 1]);
  for (const [one, two, three] of [none, moderate, heavy]) expect([one < two, two < three]).toEqual([true, true]);
  for (const rivals of [0, 1, 2]) expect(heavy[rivals]).toBeGreaterThan(none[rivals]);
});

test('a slow member costs time only if it proposes, or the quorum needs it', async () => {
  const times = medians(await swept(experiments['slow-member'], { seeds: 2 }), 'latency');
  // Two round trips take at most 4 × 60 ms, and through the slow member at least 2 × 540 ms.
  expect(Math.max(...times.slice(0, 2))).toBeLessThanOrEqual(240_000);
  expect(Math.min(...times.slice(2))).toBeGreaterThanOrEqual(1_080_000);
});
