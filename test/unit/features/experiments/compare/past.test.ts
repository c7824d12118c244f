import { beforeEach, expect, test } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { createHeader } from '#cluster/setup/run.ts';
import type { ComparisonStatus, FromLive, LiveRequests, LiveRun } from '#features/experiments/compare/live.ts';
import { ComparedCluster } from '#features/experiments/compare/run/cluster.ts';
import { LiveComparison } from '#features/experiments/compare/run/live-comparison.ts';
import { replay } from '#cluster/inline/replay.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { SLOW } from '#test/support/tiers.ts';

const script = [{ at: 3_000_000, command: { type: 'crash', node: 4, point: 'now' } as const }];
const starts = ['paxos', 'raft', 'zab'].map((name) => ({
  title: name,
  header: { ...createHeader(protocolNamed(name), { nodes: 5, seed: 4 }), script },
  expected: null,
}));
const cutOff: Command = {
  type: 'partition',
  groups: [
    [1, 2, 16, 17],
    [3, 4, 5],
  ],
};

let wall: number;
let messages: FromLive[];
let live: LiveComparison;

beforeEach(() => {
  wall = 0;
  messages = [];
  live = new LiveComparison(
    1,
    starts,
    { playing: true, speed: 8 },
    (message) => messages.push(message),
    () => wall,
  );
  starts.forEach((_, cluster) => ask('attach', { cluster }));
});

function pass(ms: number): void {
  for (const end = wall + ms; wall < end; wall += 5) {
    const before = messages.length;
    live.turn();
    for (const message of messages.slice(before)) {
      if (message.type === 'frames')
        live.onMessage({
          type: 'acknowledge',
          frames: message.frames.map(({ cluster, frame }) => ({ cluster, frame: frame.frame })),
        });
    }
  }
}

function ask<T extends keyof LiveRequests>(type: T, argument: LiveRequests[T]['argument']): LiveRequests[T]['answer'] {
  live.onMessage({ type: 'request', id: 1, request: { type, argument } as never });
  const answer = messages.findLast((message) => message.type === 'answer' || message.type === 'refusal')!;
  if (answer.type === 'refusal') throw new Error(answer.error);
  return (answer as { readonly value: unknown }).value as LiveRequests[T]['answer'];
}

const runs = (): readonly LiveRun[] => ask('runs', null);

/** Returns the state that the window shows after 250 more ms. */
function shown(): {
  readonly news: ComparisonStatus;
  readonly worlds: readonly { readonly seq: number; readonly groups: readonly unknown[] }[];
} {
  pass(250);
  const news = messages.findLast((message) => message.type === 'news') as Extract<FromLive, { type: 'news' }>;
  const worlds = starts.map((_, cluster) => {
    const { frames } = messages.findLast((message) => message.type === 'frames') as Extract<
      FromLive,
      { type: 'frames' }
    >;
    return frames.find((one) => one.cluster === cluster)!.frame.world!;
  });
  return { news: news.news, worlds };
}

/** Runs new clusters straight to `at`, as a reference. */
function referenceClusters(
  at: number,
  commands: readonly { readonly at: number; readonly command: Command }[] = [],
): readonly ComparedCluster[] {
  return starts.map((start, i) => {
    const one = new ComparedCluster(start);
    for (const { at: given, command } of commands) {
      one.runUntil(given);
      one.cluster.command(
        i === 0
          ? ({
              ...command,
              groups: [
                [1, 2],
                [3, 4, 5],
              ],
            } as Command)
          : command,
      );
    }
    one.runUntil(at);
    return one;
  });
}

test('seeking shows all clusters at the same past time, and playback resumes from the end', () => {
  pass(1500);
  const { at } = ask('command', { cluster: 1, all: true, command: cutOff });
  pass(1500);
  const end = live.now;
  for (const moment of [5_000_000, at - 1, at, at + 2_345_678, 0]) {
    ask('seek', { at: moment });
    const { news, worlds } = shown();
    expect([news.at, news.end, news.playback.playing]).toEqual([moment, end, false]);
    const same = referenceClusters(moment, moment < at ? [] : [{ at, command: cutOff }]);
    expect(worlds.map(({ seq, groups }) => [seq, groups.length])).toEqual(
      same.map(({ measures: { world } }) => [world.seq, world.groups.length]),
    );
    expect(news.measured).toEqual(same.map((one) => one.measured()));
  }
  ask('seek', { at: null });
  expect(messages.findLast((message) => message.type === 'news')).toBeDefined();
  pass(250);
  expect(live.now).toBeGreaterThan(end);
  for (const one of runs()) expect(replay(one.run, one.end.at).digest).toBe(one.digest);
});

test('the past plays on with its commands, pauses at a question, and then becomes the present', () => {
  pass(300);
  const { at } = ask('command', { cluster: 1, all: true, command: cutOff });
  pass(500);
  const before = (ask('playback', { playing: false }), runs());
  const end = live.now;
  ask('stops', [5_000_000]);
  ask('seek', { at: 1_000_000 });
  ask('playback', { playing: true });
  pass(1000);
  expect(messages.findLast(({ type }) => type === 'news')).toMatchObject({
    news: { at: 5_000_000, end, playback: { playing: false } },
  });
  expect(starts.map((_, cluster) => ask('shown', { cluster }).digest)).toEqual(
    referenceClusters(5_000_000, [{ at, command: cutOff }]).map(({ cluster }) => cluster.digest),
  );
  expect(runs()).toEqual(before);
  ask('playback', { playing: true });
  pass(500);
  expect(live.now).toBeGreaterThan(end);
  expect(ask('shown', { cluster: 1 })).toEqual(runs()[1]);
});

test('a command in the past forks all clusters, and undo restores the previous future', () => {
  pass(2000);
  const before = (ask('playback', { playing: false }), runs());
  ask('seek', { at: 6_000_000 });
  const { at, fromPast } = ask('command', { cluster: 1, all: true, command: cutOff });
  expect([at, live.now, fromPast]).toEqual([6_000_000, 6_000_000, true]);
  ask('playback', { playing: true });
  pass(500);
  expect(live.now).toBeGreaterThan(9_000_000);
  const other = runs();
  for (const one of other) {
    expect(one.run.journal.filter(({ scripted }) => scripted === undefined)).toMatchObject([
      { at, command: { type: 'partition' } },
    ]);
    expect(replay(one.run, one.end.at).digest).toBe(one.digest);
  }
  expect(ask('undo', { redo: false })).toEqual(cutOff);
  expect(runs()).toEqual(before);
  expect(shown().news).toMatchObject({ at: 6_000_000, end: before[0]!.end.at, undo: null, redo: cutOff });
  expect(ask('undo', { redo: true })).toEqual(cutOff);
  expect(runs()).toEqual(other);
});

test('undo reverts only the last command, in every cluster that it affected', () => {
  pass(500);
  ask('playback', { playing: false });
  ask('command', { cluster: 1, all: true, command: cutOff });
  ask('command', { cluster: 2, all: false, command: { type: 'crash', node: 1, point: 'now' } });
  const { at } = ask('command', { cluster: 2, all: true, command: { type: 'crash', node: 2, point: 'now' } });
  const commands = (): readonly string[] =>
    runs().map(({ run }) =>
      run.journal.flatMap(({ command, scripted }) => (scripted === undefined ? [command.type] : [])).join(' '),
    );
  expect(commands()).toEqual(['partition crash', 'partition crash', 'partition crash crash']);
  ask('undo', { redo: false });
  expect(commands()).toEqual(['partition', 'partition', 'partition crash']);
  ask('undo', { redo: false });
  expect(commands()).toEqual(['partition', 'partition', 'partition']);
  expect(live.now).toBe(at);
});

test('stepping back and then forward returns to the same event', () => {
  pass(500);
  ask('step', { which: 'next' });
  const events = (): readonly number[] => shown().news.measured.map((one) => one.events);
  const last = events();
  ask('step', { which: 'back' });
  const before = events();
  expect(before).not.toEqual(last);
  ask('step', { which: 'next' });
  expect(events()).toEqual(last);
  expect(shown().news).toMatchObject({ at: live.now, end: live.now });
});

test('seeking in a long comparison restores the exact state', SLOW, () => {
  ask('playback', { speed: 64 });
  pass(2500);
  ask('playback', { playing: false });
  const moment = 123_456_789;
  expect(live.now).toBeGreaterThan(moment);
  ask('seek', { at: moment });
  expect(shown().news.measured).toEqual(referenceClusters(moment).map((one) => one.measured()));
});

test('a status update says which seek it reflects', () => {
  expect(shown().news.seeks).toBe(0);
  expect([ask('seek', { at: 0 }), ask('seek', { at: 1000 })]).toEqual([1, 2]);
  expect(shown().news).toMatchObject({ seeks: 2, at: 1000 });
});
