import { describe, expect, test } from 'vitest';
import type { ComparisonStatus } from '#features/experiments/compare/live.ts';
import { columns } from '#features/experiments/compare/columns.ts';
import { readEvents } from '#cluster/events/packed-events.ts';
import { createWorld, applyEvent, applyView, type World } from '#cluster/world/world.ts';
import { createHeader } from '#cluster/setup/run.ts';
import type { Command } from '#cluster/commands/commands.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { absentVoters, leaderIn } from '#renderer/features/experiments/pane-header.ts';
import { tableCell } from '#renderer/features/experiments/table.ts';
import { latestVotes } from '#renderer/features/experiments/latest-votes.ts';
import { firstViolationIn, latestFaultText, headline, canDecideAt } from '#renderer/features/experiments/headline.ts';
import {
  gapLabel,
  spanStartFor,
  liveSpanStart,
  leaderTimelineOf,
  SPAN_US,
  ticksFrom,
} from '#renderer/features/experiments/leader-timeline.ts';

function worldOf(
  protocol: string,
  us: number,
  config: object = {},
  ...commands: readonly { readonly at: number; readonly command: Command }[]
): World {
  const header = createHeader(protocolNamed(protocol), { nodes: 5, seed: 11, config });
  const cluster = new InlineCluster(header, { observe: true });
  for (const { at, command } of commands) {
    cluster.runUntil(at);
    cluster.command(command);
  }
  cluster.runUntil(us);
  const world = createWorld(header);
  for (const event of readEvents(cluster.scheduler.log.since({ chunk: 0, offset: 0, seq: 0, at: 0 })!))
    applyEvent(world, event);
  for (const [node, view] of cluster.views) applyView(world, node, view);
  return world;
}

const alone: Command = { type: 'partition', groups: [[1], [2], [3], [4], [5, 16, 17]] };

test('a cluster’s header says who is cut off or down, and that its leader is stuck', () => {
  const whole = worldOf('raft', 12_000_000);
  const { node, text } = leaderIn(whole);
  expect([text, absentVoters(whole)]).toEqual(['leads', null]);
  const after = (command: Command) => worldOf('raft', 12_100_000, {}, { at: 12_000_000, command });
  const parted = after({ type: 'partition', groups: [[node!], whole.groups[0]!.filter((one) => one !== node)] });
  expect(leaderIn(parted)).toEqual({ node, text: 'cannot reach a majority' });
  expect(absentVoters(parted)).toEqual({ nodes: [node], text: `n${node} cut off` });
  expect(absentVoters(after(alone))!.text).toBe('no quorum');
  expect(absentVoters(after({ type: 'crash', node: 2, point: 'now' }))!.text).toBe('n2 down');
});

test.each([
  ['the start-up', { firstAnswer: null }, Infinity, 'no reply yet'],
  ['an ordinary wait before a fault', {}, 3_000_000, '–'],
  ['a wait after a fault', {}, 1_000_000, '2.4 s'],
  ['a timeout on a lossy network', { timedOut: 1 }, Infinity, '2.4 s'],
])('the table’s outage for %s', (_, own, faultAt, text) => {
  const service = { firstAnswer: 1, outage: { from: 9, us: 2_400_000 }, failover: null, timedOut: 0, ...own };
  expect(
    tableCell(
      columns.find(({ id }) => id === 'outage')!,
      { service } as never,
      faultAt,
    ).text,
  ).toBe(text);
});

describe('votes of the latest ballot', () => {
  test.each([
    ['paxos', /^ballot /],
    ['multipaxos', /^ballot /],
    ['raft', /^term /],
  ])("the latest votes of %s are reported in the protocol's own terms", (protocol, rank) => {
    const votes = latestVotes(worldOf(protocol, 20_000_000))!;
    expect(votes).toMatchObject({ voters: [1, 2, 3, 4, 5], needed: 3 });
    expect(votes.given.length).toBeGreaterThan(0);
    expect(votes.stage).toBe(votes.given.length < 3 ? 'accepted' : 'chosen');
    expect(votes.rank).toMatch(rank);
  });

  test('a candidate without a majority has promises, and no entry yet', () => {
    const votes = latestVotes(worldOf('raft', 30_000_000, { preVote: false }, { at: 10_000_000, command: alone }))!;
    expect(votes).toMatchObject({ stage: 'promised', slot: 0, needed: 3 });
    expect(votes.given).toHaveLength(1);
  });

  test('two-phase commit reports no ballot votes', () =>
    expect(latestVotes(worldOf('twophase', 20_000_000))).toBeNull());
});

test('the headline says which clusters can decide', () => {
  const [a, b, c] = ['Raft', 'Paxos', 'ZAB'].map((title) => ({ title, able: true }));
  const stuck = (one = a) => ({ ...one!, able: false });
  expect(headline([a!, b!])).toBe('Both can decide.');
  expect(headline([a!, stuck(b), c!])).toBe('Raft and ZAB can decide. Paxos cannot.');
  expect(headline([a!, { ...stuck(b), leaderless: true }])).toBe('Raft can decide. Paxos needs a leader.');
  const electing = { ...stuck(c), leaderless: true };
  expect(headline([a!, stuck(b), electing])).toBe('Raft can decide. Paxos cannot. ZAB needs a leader.');
  expect(headline([stuck(b), electing])).toBe('Paxos cannot decide. ZAB needs a leader.');
  expect(headline([stuck(), stuck(b), stuck(c)])).toBe('None of them can decide.');
  const world = worldOf('paxos', 5_000_000);
  expect([canDecideAt(world, [], 5), canDecideAt({ ...world, groups: [[1], [2], [3, 4], [5]] }, [], 5)]).toEqual([
    true,
    false,
  ]);
  const gaps = [
    { from: 0, until: 9 },
    { from: 12, until: null },
  ];
  expect([0, 8, 9, 11, 12, 40].map((at) => canDecideAt(world, gaps, at))).toEqual([
    false,
    false,
    true,
    true,
    false,
    false,
  ]);
});

test('a violation in any cluster is reported with the title of that cluster', () => {
  const [fine, world] = [worldOf('raft', 1_000_000), worldOf('raft', 1_000_000)];
  world.violations = [{ check: 'Agreement', slot: 1, text: 'two values are chosen', events: [7], seq: 8, at: 9 }];
  expect([
    firstViolationIn([{ title: 'A', world: fine }]),
    firstViolationIn([
      { title: 'A', world: fine },
      { title: 'B', world },
    ]),
  ]).toEqual([null, { title: 'B', text: 'Two values are chosen.' }]);
});

test.each<[string, ComparisonStatus['faults'], string]>([
  ['nothing yet', [], 'Drag a node off its island: it is cut off in every cluster.'],
  [
    'a partition',
    [{ at: 1_000_000, command: { type: 'partition', groups: [[1, 2, 3, 16], [4], [5, 17]] } }],
    'n4 and n5 were cut off 5.4 s ago, in all three at once.',
  ],
  [
    'healed',
    [{ at: 6_390_000, command: { type: 'partition', groups: [[1, 2, 3, 4, 5, 16]] } }],
    'The partition was healed just now, in all three at once.',
  ],
  [
    'a crash',
    [{ at: 400_000, command: { type: 'crash', node: 2, point: 'now' } }],
    'Crash of n2 6 s ago, in all three at once.',
  ],
])('the latest action is described: %s', (_, faults, text) =>
  expect(latestFaultText({ at: 6_400_000, faults }, 3)).toBe(text),
);

test('the hint does not say "every cluster" when actions apply to only one cluster', () => {
  expect(latestFaultText({ at: 0, faults: [] }, 3, false)).toBe('Drag a node off its island to cut it off.');
});

test('the timeline marks the time whose decisions were forgotten, which is no outage', () => {
  const world = worldOf('raft', 20_000_000);
  expect(leaderTimelineOf(world, [], 20_000_000).forgotten).toBe(0);
  const [first, second] = world.chosen.values();
  world.chosen.delete(first!.slot);
  expect(leaderTimelineOf({ ...world, forgottenUpTo: first!.slot }, [], 20_000_000).forgotten).toBe(
    second!.at / SPAN_US,
  );
});

test.each([
  [false, 120, '2.1 s without a working leader'],
  [true, 120, '2.1 s without a working leader, so far'],
  [false, 60, '2.1 s'],
  [true, 60, '2.1 s, so far'],
  [false, 10, ''],
])('a gap (open: %s) in a timeline of %i letters says “%s”', (open, letters, label) => {
  expect(gapLabel({ us: 2_130_000, open, left: 0.1, right: 0.5 }, letters)).toBe(label);
});

test("the timeline interrupts a leader's span while it is cut off", () => {
  const world = worldOf('raft', 20_000_000);
  const [term] = world.terms;
  const line = leaderTimelineOf(
    world,
    [
      { from: 0, until: term!.from },
      { from: 10_000_000, until: 12_000_000 },
    ],
    20_000_000,
  );
  const led = line.reigns
    .filter(({ vain }) => !vain)
    .map(({ left, right }) => [left * SPAN_US, right * SPAN_US].map(Math.round));
  expect(led).toEqual([
    [term!.from, 10_000_000],
    [12_000_000, 20_000_000],
  ]);
  expect(line.gaps.map(({ us, open }) => [us, open])).toEqual([
    [term!.from, false],
    [2_000_000, false],
  ]);
  expect(line.decisions).toHaveLength(world.chosen.size);
  expect(ticksFrom(liveSpanStart(62_000_000)).map(({ text }) => text)).toEqual([
    '0:35.0',
    '0:40.0',
    '0:45.0',
    '0:50.0',
    '0:55.0',
    '1:00.0',
  ]);
});

test('the timelines scroll only to reveal a moment that is out of view', () => {
  const [s, end] = [1_000_000, 100_000_000];
  expect(spanStartFor(75 * s, 70 * s, end)).toBe(70 * s);
  expect(spanStartFor(20 * s, 70 * s, end)).toBe(5 * s);
  expect(spanStartFor(3 * s, 70 * s, end)).toBe(0);
  expect(spanStartFor(99 * s, 5 * s, end)).toBe(liveSpanStart(end));
});
