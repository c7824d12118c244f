import { afterEach, expect, it } from 'vitest';
import { Announcer } from '#renderer/stage/announcements.ts';
import StageNews from '#renderer/stage/StageNews.vue';
import { advanceClock, clear, one, play, scene, settled, show, type TestScene } from '../support/mounting.ts';

afterEach(clear);

const SPLIT = {
  type: 'partition',
  groups: [
    [1, 2, 3],
    [4, 5],
  ],
} as const;
const status = (): string => one('[role="status"]').textContent;

async function heard(): Promise<string> {
  await settled();
  await advanceClock(1700);
  return status();
}

async function listening(us: number): Promise<TestScene> {
  const on = await scene({ seed: 7, us });
  show(StageNews);
  await heard();
  return on;
}

it('screen readers hear of decisions and partitions', async () => {
  const on = await listening(0);
  await play(on, 4_000_000);
  await on.run.command(SPLIT);
  expect(await heard()).toMatch(/Instance 1: \w+ is chosen\./);
  expect(status()).toContain('The network is partitioned. n1, n2 and n3: can choose; n4 and n5: cannot choose.');
});

it.each([
  [SPLIT, 'The network is partitioned.'],
  [{ type: 'cut', links: [{ from: 1, to: 2 }] }, '1 link direction is cut.'],
  [{ type: 'link', from: 1, to: 2, settings: { loss: { probability: 0.3 } } }, 'Link n1 → n2 loses 30 %.'],
  [{ type: 'hold', on: true }, 'Every packet is held.'],
  [{ type: 'crash', node: 1, point: 'now' }, 'n1 crashed.'],
])('a jump back over %j is not announced, and the way forward is', async (command, news) => {
  const on = await listening(1_000_000);
  const before = on.run.world!.seq;
  await on.run.command(command);
  await play(on, 1000);
  expect(await heard()).toContain(news);
  on.timeline.seek(before);
  expect(await heard()).toBe('');
  on.run.goLive();
  expect(await heard()).toContain(news);
});

it('a jump back over a heal does not announce a partition', async () => {
  const on = await listening(1_000_000);
  await on.run.command(SPLIT);
  await play(on, 100_000);
  await heard();
  const before = on.run.world!.seq;
  await on.run.command({ type: 'partition', groups: [[1, 2, 3, 4, 5]] });
  expect(await heard()).toContain('The partition is healed.');
  on.timeline.seek(before);
  expect(await heard()).toBe('');
});

it('the news of a run is gone before the first frame of the next', async () => {
  const on = await listening(1_000_000);
  await on.run.command(SPLIT);
  expect(await heard()).toContain('The network is partitioned.');
  const { session, frameRun } = on.run;
  on.run.begin({ ...session!, run: session!.run + 1, header: { ...session!.header, seed: 8 } });
  await settled();
  expect([on.run.frameRun, status()]).toEqual([frameRun, '']);
});

it('a decision that is already contradicted is announced with both values', async () => {
  const on = await scene({ seed: 7, us: 0 });
  const announcer = new Announcer();
  announcer.changes(on.run.world!, 'instance');
  await play(on, 4_000_000);
  const world = on.run.world!;
  const first = world.chosen.get(1)!;
  const chosen = new Map([[1, { ...first, conflict: { value: 'other', nodes: [5] } }]]);
  expect(announcer.changes({ ...world, chosen, chosenCount: 1 }, 'instance')).toEqual([
    `Nodes disagree: "${first.value}" is chosen, but "other" was learned without a quorum in instance 1.`,
  ]);
});
