import { beforeEach, expect, test } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { createHeader } from '#cluster/setup/run.ts';
import { leaderFault } from '#cluster/script/leader-faults.ts';
import { leaderOf } from '#cluster/world/leader.ts';
import type { ComparedCommandResult, FromLive, LiveRequests, LiveRun } from '#features/experiments/compare/live.ts';
import { LiveComparison } from '#features/experiments/compare/run/live-comparison.ts';
import { comparisonStartOf } from '#features/experiments/compare/run/start.ts';
import { replay } from '#cluster/inline/replay.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { comparisonText } from '#scenario/comparisons/comparison-text.ts';
import { parseComparison } from '#scenario/comparisons/comparison.ts';

const names = ['paxos', 'raft', 'multipaxos'];
const starts = names.map((name) => ({
  title: name,
  header: createHeader(protocolNamed(name), { nodes: 5, seed: 4 }),
  expected: null,
}));

let wall: number;
let messages: FromLive[];
let live: LiveComparison;

beforeEach(() => {
  wall = 0;
  messages = [];
  live = new LiveComparison(
    7,
    starts,
    { playing: true, speed: 4 },
    (message) => messages.push(message),
    () => wall,
  );
});

function pass(ms: number): void {
  for (const end = wall + ms; wall < end; wall += 5) live.turn();
}

function ask<T extends keyof LiveRequests>(type: T, argument: LiveRequests[T]['argument']): LiveRequests[T]['answer'] {
  live.onMessage({ type: 'request', id: 1, request: { type, argument } as never });
  const answer = messages.findLast((message) => message.type === 'answer' || message.type === 'refusal')!;
  if (answer.type === 'refusal') throw new Error(answer.error);
  return (answer as { readonly value: unknown }).value as LiveRequests[T]['answer'];
}

const runs = (): readonly LiveRun[] => ask('runs', null);
const commandsOf = ({ run }: LiveRun) => run.journal.map(({ at, command }) => ({ at, command }));

test('clusters advance at the same pace and report their progress', () => {
  pass(1000);
  expect(new Set(runs().map(({ end }) => end.at)).size).toBe(1);
  expect(live.now / 1_000_000).toBeCloseTo(4, 1);
  const news = messages.flatMap((message) => (message.type === 'news' ? [message.news] : []));
  expect(news.length).toBeGreaterThan(3);
  expect(news.at(-1)).toMatchObject({ comparison: 7, playback: { playing: true, speed: 4 } });
  expect(news.at(-1)!.measured).toHaveLength(3);
});

test('a fault hits all clusters at the same virtual time, and every run replays to its digest', () => {
  pass(1300);
  const followed: ComparedCommandResult = ask('command', {
    cluster: 1,
    all: true,
    command: {
      type: 'partition',
      groups: [
        [1, 2, 16],
        [3, 4, 5, 17],
      ],
    },
  });
  expect(followed.refused).toEqual([]);
  pass(700);
  for (const one of runs()) {
    expect(commandsOf(one)).toMatchObject([{ at: followed.at, command: { type: 'partition' } }]);
    expect(replay(one.run, one.end.at).digest).toBe(one.digest);
  }
  // Single-decree Paxos has no clients.
  expect(commandsOf(runs()[0]!)[0]!.command).toEqual({
    type: 'partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  });
});

test('a proposal is translated into a client request, and an untranslatable command is reported', () => {
  pass(100);
  expect(
    ask('command', { cluster: 0, all: true, command: { type: 'propose', node: 2, value: 'red' } }).refused,
  ).toEqual([]);
  expect(commandsOf(runs()[1]!)).toMatchObject([
    { command: { type: 'request', node: 16, request: { operation: { type: 'put', value: 'red' } } } },
  ]);
  const operate: Command = { type: 'request', node: 16, request: { type: 'operate', operation: 'get x' } };
  const { refused } = ask('command', { cluster: 1, all: true, command: operate });
  expect(refused).toHaveLength(1);
  expect(refused[0]).toMatch(/^paxos: this is for a client, and Single-decree Paxos has none/);
});

test('a command for one cluster affects only that one, and a refused command affects none', () => {
  pass(100);
  ask('command', { cluster: 2, all: false, command: { type: 'crash', node: 1, point: 'now' } });
  expect(() => ask('command', { cluster: 2, all: true, command: { type: 'crash', node: 1, point: 'now' } })).toThrow(
    /n1/,
  );
  expect(runs().map((one) => commandsOf(one).length)).toEqual([0, 0, 1]);
});

test('while paused, time advances only by single steps', () => {
  pass(100);
  ask('playback', { playing: false });
  const { now } = live;
  pass(500);
  expect(live.now).toBe(now);
  const events = runs().map(({ end }) => end.seq);
  ask('step', { which: 'next' });
  expect(live.now).toBeGreaterThan(now);
  expect(runs().some(({ end }, i) => end.seq > events[i]!)).toBe(true);
  pass(300);
  expect(live.idle).toBe(false);
});

test('an attached cluster sends a snapshot, then frames until too many are unacknowledged', () => {
  ask('attach', { cluster: 1 });
  pass(2000);
  const frames = messages.flatMap((message) => (message.type === 'frames' ? message.frames : []));
  expect(frames.map(({ cluster, frame }) => [cluster, frame.run, frame.world !== null])).toEqual([
    [1, 2, true],
    [1, 2, false],
    [1, 2, false],
    [1, 2, false],
  ]);
  live.onMessage({ type: 'acknowledge', frames: [{ cluster: 1, frame: 4 }] });
  pass(50);
  expect(messages.filter(({ type }) => type === 'frames').length).toBeGreaterThan(4);
});

test('a comparison exported as a scenario has the same headers and commands', () => {
  pass(500);
  ask('command', { cluster: 0, all: true, command: { type: 'propose', node: 3, value: 'red' } });
  ask('command', {
    cluster: 0,
    all: true,
    command: {
      type: 'partition',
      groups: [
        [1, 2],
        [3, 4, 5],
      ],
    },
  });
  ask('command', { cluster: 1, all: false, command: { type: 'crash', node: 1, point: 'now' } });
  pass(500);
  const before = runs();
  const text = comparisonText(
    'Cut',
    starts.map(({ title }, i) => ({ title, run: before[i]!.run })),
    before[0]!.end.at,
  );
  const again = comparisonStartOf(parseComparison(text, 'cut.yaml'), null, 0);
  expect(again).toMatchObject({ title: 'Cut', seed: 4, until: before[0]!.end.at });
  expect(again.starts.map(({ title }) => title)).toEqual(names);
  again.starts.forEach(({ header: { script = [], ...header } }, i) => {
    expect(header).toEqual(starts[i]!.header);
    expect(script).toEqual(commandsOf(before[i]!));
  });
});

test('a fault of the leader strikes the own leader of each cluster', () => {
  // With one seed, both would elect n5.
  ask('command', { cluster: 2, all: false, command: { type: 'crash', node: 5, point: 'now' } });
  ask('advance', { by: 15_000_000 });
  const leaders = () =>
    ask('worlds', null)
      .slice(1)
      .map((world) => leaderOf(world)?.node);
  const [node, other] = leaders();
  expect(other).not.toBe(node);
  ask('command', { cluster: 1, all: true, command: leaderFault('crash', node!, []) });
  expect(leaders()).toEqual([undefined, undefined]);
});
