import { afterEach, describe, expect, it } from 'vitest';
import { createWorld } from '#cluster/world/world.ts';
import { directionState, directionTexts, isDown, settingsOf } from '#view/model/network/links.ts';
import { linkAt } from '#renderer/stage/gestures/link-at.ts';
import { Announcer } from '#renderer/stage/announcements.ts';
import { clear, scene, settled } from '../support/mounting.ts';

afterEach(clear);

describe('a link under the pointer', () => {
  const places = { x: Float64Array.of(0, 100, 300, 200), y: Float64Array.of(0, 100, 100, 300), reach: () => 30 };

  it('the pointer hits the nearest link within reach, between the discs', async () => {
    const { run } = await scene({ nodes: 3 });
    const world = run.world!;
    expect(linkAt(world, places, { x: 200, y: 104 })).toEqual([1, 2]);
    expect(linkAt(world, places, { x: 200, y: 120 })).toBeNull();
    expect(linkAt(world, places, { x: 110, y: 100 })).toBeNull();
    expect(linkAt(world, places, { x: 152, y: 200 })).toEqual([1, 3]);
    world.groups = [[1, 2], [3]];
    expect(linkAt(world, places, { x: 152, y: 200 })).toBeNull();
  });
});

it('screen readers hear how a link changes, once', async () => {
  const { run } = await scene({ nodes: 3 });
  const announcer = new Announcer();
  announcer.changes(run.world!, 'instance');
  async function newsOf(settings: { loss: { probability: number } } | null): Promise<string[]> {
    await run.command({ type: 'link', from: 1, to: 2, settings });
    await settled();
    return announcer.changes(run.world!, 'instance');
  }
  expect(await newsOf({ loss: { probability: 0.3 } })).toEqual(['Link n1 → n2 loses 30 %.']);
  expect(await newsOf({ loss: { probability: 0.3 } })).toEqual([]);
  expect(await newsOf(null)).toEqual(['All links are normal again.']);
});

it('screen readers hear of a restart, but not of a first start', async () => {
  const { run } = await scene({ nodes: 3, us: 1000 });
  const announcer = new Announcer();
  announcer.changes(createWorld(run.session!.header), 'instance');
  expect(announcer.changes(run.world!, 'instance')).toEqual([]);
  await run.command({ type: 'crash', node: 1, point: 'now' });
  await settled();
  announcer.changes(run.world!, 'instance');
  const world = { ...run.world!, nodes: new Map(run.world!.nodes) };
  world.nodes.set(1, { ...world.nodes.get(1)!, up: true, incarnation: 2 });
  expect(announcer.changes(world, 'instance')).toEqual(['n1 restarted.']);
});

describe('a direction of a link', () => {
  it('a link direction is open, cut, or blocked by a partition', async () => {
    const on = await scene({ us: 1000 });
    await on.run.command({ type: 'cut', links: [{ from: 1, to: 2 }] });
    await on.run.command({
      type: 'partition',
      groups: [
        [1, 2, 3],
        [4, 5],
      ],
    });
    await settled();
    const state = (from: number, to: number) => directionState(on.run.world!, from, to, 1000);
    expect([state(1, 2), state(2, 1), state(1, 4)]).toEqual(['cut', 'open', 'parted']);
  });

  it('a link direction inherits the network settings until it is given its own', async () => {
    const on = await scene();
    await on.run.command({ type: 'link', from: 1, to: 2, settings: { loss: { probability: 0.25 } } });
    await settled();
    const world = on.run.world!;
    expect(settingsOf(world, 1, 2).loss).toEqual({ probability: 0.25 });
    expect(settingsOf(world, 2, 1)).toMatchObject(world.network);
    expect(directionTexts(world, 1, 2, 0)).toEqual(['loses 25 %', 'about 550 ms', 'own settings']);
  });

  it('a flapping link loses every packet that is sent while it is shown as down', async () => {
    const on = await scene({ us: 1000 });
    await on.run.command({ type: 'network', settings: { flapping: { down: 0.5, period: 2_000_000 } } });
    await settled();
    const world = on.run.world!;
    expect([500_000, 999_999, 1_000_000, 1_999_999, 2_000_000].map((at) => isDown(world, 1, 2, at))).toEqual([
      false,
      false,
      true,
      true,
      false,
    ]);
    expect(directionTexts(world, 1, 2, 1_500_000)).toEqual(['down now', 'loses nothing', 'about 550 ms', 'flapping']);
    on.bridge.play(30_000_000);
    await settled();
    const { rows } = on.run;
    const doomed = [];
    for (let i = rows.start; i < rows.end; i++) {
      const { event } = rows.at(i)!;
      if (event.type === 'send' && event.to !== event.node && isDown(world, event.node, event.to, event.at))
        doomed.push(event.packet);
    }
    const lost = new Set<number>();
    for (let i = rows.start; i < rows.end; i++) {
      const { event } = rows.at(i)!;
      if (event.type === 'lost' && event.cause === 'cut') lost.add(event.packet);
    }
    expect(doomed.length).toBeGreaterThan(5);
    expect(doomed.filter((packet) => !lost.has(packet))).toEqual([]);
  });
});

describe('the screen reader announcer', () => {
  it('the screen reader announcer reports cut links, healed links and held packets once', async () => {
    const on = await scene({ us: 1000 });
    const announcer = new Announcer();
    announcer.changes(on.run.world!, 'instance');
    await on.run.command({ type: 'cut', links: [{ from: 1, to: 2 }] });
    await settled();
    expect(announcer.changes(on.run.world!, 'instance')).toEqual(['1 link direction is cut.']);
    await on.run.command({ type: 'mend' });
    await on.run.command({ type: 'hold', on: true });
    await settled();
    expect(announcer.changes(on.run.world!, 'instance')).toEqual(['All cuts are healed.', 'Every packet is held.']);
    expect(announcer.changes(on.run.world!, 'instance')).toEqual([]);
  });
});
