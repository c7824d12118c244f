import { describe, expect, it } from 'vitest';
import { readEvents } from '#cluster/events/event-log.ts';
import {
  FRAMES_UNACKNOWLEDGED_MAX,
  FRAME_EVENTS_MAX,
  isFast,
  SNAPSHOT_TAIL_EVENTS,
  type Frame,
} from '#cluster/events/frames.ts';
import { applyEvent, applyView, createWorld, type World } from '#cluster/world/world.ts';
import { packedEventsSchema } from '#session/contract/contract.ts';
import { frameIntervalMs, FrameSource } from '#cluster/threads/frames.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import type { NodeView } from '#protocols/kit/protocol.ts';
import { LOG_START, eventsOf } from '#test/support/events.ts';
import { puppet, puppetHeader, puppetScript } from '#test/support/puppet.ts';
import { randomRun } from '#test/support/random/random-run.ts';
import { slowUnless } from '#test/support/tiers.ts';

const playback = { playing: true, speed: 1 } as const;

function source(nodes = 1) {
  const cluster = new InlineCluster(puppetHeader(nodes), { protocol: puppet });
  const frames = new FrameSource(cluster.scheduler, 7);
  return {
    cluster,
    frames,
    next: () => frames.next(cluster.now, playback),
    /** Logs `count` events: one request and its notes. */
    happen(count: number) {
      cluster.command({
        type: 'propose',
        node: 1,
        value: puppetScript(...Array.from({ length: count - 1 }, () => ['note', 'x'] as const)),
      });
      cluster.runUntil(cluster.now + 1);
    },
  };
}

function fold(world: World, frame: Frame): World {
  const now = frame.world === null ? world : frame.world;
  for (const event of readEvents(frame.events)) applyEvent(now, event);
  for (const { node, view } of frame.views) applyView(now, node, view);
  return now;
}

it('frames are due more often after a change and at high speed', () => {
  const after = (playing: boolean, speed: number, changed: boolean): number =>
    frameIntervalMs({ playing, speed }, changed);
  expect(after(true, 4, true)).toBeLessThan(after(true, 1, true));
  expect(after(true, 1, true)).toBeLessThan(after(true, 1, false));
  expect(after(false, 1, true)).toBe(after(true, 4, true));
  expect(after(false, 1, false)).toBe(Infinity);
});

it('a fast run updates views ten times a second, and at once when it slows down or pauses', () => {
  const { frames, next } = source();
  frames.attach();
  frames.stale.add(1);
  const at = (wall: number, speed: number, playing = true) => {
    const due = [...frames.viewsDue(wall, { playing, speed })];
    const { frame, viewsPending = false } = next()!;
    frames.acknowledge(frame);
    return { due, viewsPending };
  };
  const [shown, pending] = [
    { due: [1], viewsPending: false },
    { due: [], viewsPending: true },
  ];
  expect([at(0, 16), at(99, 16), at(100, 16), at(101, 2), at(102, 16), at(103, 16, false)]).toEqual([
    shown,
    pending,
    shown,
    shown,
    pending,
    shown,
  ]);
  frames.attach();
  expect(at(104, 16)).toEqual(shown);
});

describe('a frame', () => {
  it('a frame is made only for a watcher, and the first is a snapshot', () => {
    const { cluster, frames, next, happen } = source();
    happen(10);
    expect(next()).toBeNull();
    frames.attach();
    const frame = next()!;
    expect(frame).toMatchObject({ run: 7, frame: 1, now: cluster.now, playback });
    expect(frame.world).toEqual(createWorld(cluster.scheduler.header));
    expect([...readEvents(frame.events)]).toEqual(eventsOf(cluster.scheduler.log));
    expect(packedEventsSchema.safeParse(frame.events).success).toBe(true);
    happen(3);
    const second = next()!;
    expect([second.frame, second.world, second.events.count]).toEqual([2, null, 3]);
    expect(next()!.events.count).toBe(0);
  });

  it('a frame is withheld while too many are unacknowledged', () => {
    const { frames, next, happen } = source();
    frames.attach();
    for (let i = 0; i < FRAMES_UNACKNOWLEDGED_MAX; i++) expect(next()).not.toBeNull();
    happen(5);
    expect(next()).toBeNull();
    frames.acknowledge(99);
    frames.acknowledge(0);
    expect(next()).toBeNull();
    frames.acknowledge(2);
    frames.acknowledge(1);
    const frame = next()!;
    expect([frame.frame, frame.world]).toEqual([FRAMES_UNACKNOWLEDGED_MAX + 1, null]);
    expect(frame.events.count).toBeGreaterThanOrEqual(5);
    expect([next() === null, next()]).toEqual([false, null]);
    frames.attach();
    expect(next()!.world).not.toBeNull();
  });

  it('a frame with too many events becomes a snapshot with the latest ones', () => {
    const { cluster, frames, next, happen } = source();
    frames.attach();
    const world = fold(createWorld(cluster.scheduler.header), next()!);
    happen(FRAME_EVENTS_MAX + 500);
    const frame = next()!;
    expect(frame.world).not.toBeNull();
    expect(frame.events.count).toBe(SNAPSHOT_TAIL_EVENTS);
    expect(frame.world!.seq).toBe(cluster.scheduler.log.seq - SNAPSHOT_TAIL_EVENTS);
    expect(fold(world, frame).seq).toBe(cluster.scheduler.log.seq);
    happen(FRAME_EVENTS_MAX - 500);
    expect(next()!.world).toBeNull();
  });

  it('a frame has the views that changed; a snapshot has all', () => {
    const { frames, next } = source(3);
    const view = (status: string): NodeView => ({ roles: [], leading: false, status, slots: [] });
    const output = (node: number, one: NodeView | null) => ({
      node,
      bytes: new Uint8Array(),
      nextDue: 0,
      blockedUntil: 0,
      busy: false,
      view: one,
    });
    frames.attach();
    expect(next()!.views).toEqual([]);
    frames.take(output(1, view('a')));
    frames.take(output(2, view('b')));
    frames.take(output(1, view('c')));
    frames.take(output(3, null));
    expect(next()!.views).toEqual([
      { node: 1, view: view('c') },
      { node: 2, view: view('b') },
    ]);
    frames.take(output(2, view('d')));
    expect(next()!.views).toEqual([{ node: 2, view: view('d') }]);
    expect(next()!.views).toEqual([]);
    frames.attach();
    expect(
      next()!
        .views.map(({ node }) => node)
        .sort(),
    ).toEqual([1, 2]);
  });

  it('a frame has its own copy of the world, which the watcher may change', () => {
    const { cluster, frames, next, happen } = source();
    happen(3);
    frames.attach();
    const first = next()!;
    fold(first.world!, first);
    frames.attach();
    expect(next()!.world!.seq).toBe(cluster.scheduler.log.seq);
  });
});

describe('a frame source', () => {
  it('a frame source without a watcher applies pending events to its world, and gives a late watcher a snapshot', () => {
    // The log keeps less than the whole run, but more than the largest backlog.
    const small = new InlineCluster(puppetHeader(1), { protocol: puppet, keepBytes: 512 * 1024 });
    const frames = new FrameSource(small.scheduler, 1);
    for (let i = 0; i < 200; i++) {
      const word = puppetScript(...Array.from({ length: 500 }, () => ['note', ''] as const));
      small.command({ type: 'propose', node: 1, value: word });
      small.runUntil(small.now + 1);
      frames.next(small.now, playback);
    }
    expect(small.scheduler.log.since(LOG_START)).toBeNull();
    frames.attach();
    const frame = frames.next(small.now, playback)!;
    expect(frame.world!.seq + frame.events.count).toBe(small.scheduler.log.seq);
    expect(frame.events.count).toBeLessThanOrEqual(SNAPSHOT_TAIL_EVENTS);
  });

  it('a frame source throws if the log dropped events before a frame was requested', () => {
    const small = new InlineCluster(puppetHeader(1), { protocol: puppet, keepBytes: 1 });
    const frames = new FrameSource(small.scheduler, 1);
    frames.attach();
    for (let i = 0; i < 40; i++) {
      small.command({ type: 'propose', node: 1, value: puppetScript(['note', 'x'.repeat(20_000)]) });
      small.runUntil(small.now + 1);
    }
    expect(() => frames.next(small.now, playback)).toThrow(
      'the event log discarded events before they were sent in a frame',
    );
  });
});

describe('applying frames', () => {
  for (const [first, last] of [
    [1, 2],
    [3, 40],
  ] as const) {
    it(`a slow or absent watcher gets the same world: seeds ${first}-${last}`, slowUnless(first === 1), () => {
      const kinds = new Set<string>();
      for (let seed = first; seed <= last; seed++) {
        const { header, script, until } = randomRun(seed, 20, { protocol: 'mixed' });
        const cluster = new InlineCluster({ ...header, script });
        const frames = new FrameSource(cluster.scheduler, 1);
        const random = createRandom(seed, 3);
        let world = createWorld(header);
        const unacknowledged: number[] = [];
        const take = () => {
          const frame = frames.next(cluster.now, playback);
          if (frame === null) return false;
          kinds.add(frame.world === null ? 'frame' : 'snapshot');
          world = fold(world, structuredClone(frame));
          unacknowledged.push(frame.frame);
          return true;
        };
        while (cluster.now < until) {
          cluster.runUntil(Math.min(until, cluster.now + nextInteger(random, 1, 400_000)));
          if (nextInteger(random, 0, 40) === 0) frames.attach();
          if (!take()) kinds.add('none');
          while (unacknowledged.length > 0 && nextInteger(random, 0, 2) > 0)
            frames.acknowledge(unacknowledged.shift()!);
        }
        frames.attach();
        take();
        const whole = createWorld(header);
        for (const event of eventsOf(cluster.scheduler.log)) applyEvent(whole, event);
        expect(world, `seed ${seed}`).toEqual(whole);
      }
      expect(kinds).toEqual(new Set(['frame', 'snapshot', 'none']));
    });
  }
});

it('packets glide up to twice the usual speed, above which a run is fast', () => {
  expect(([1, 2, 4, 'max'] as const).map((speed) => isFast({ playing: true, speed }))).toEqual([
    false,
    false,
    true,
    true,
  ]);
});
