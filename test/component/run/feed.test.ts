import { describe, expect, it, vi } from 'vitest';
import type { FrameOptions } from '../support/feed-scene.ts';
import { waitForReplies } from '../support/harness.ts';
import { feedScene } from '../support/feed-scene.ts';

const SECOND = 1_000_000;

describe('feed', () => {
  it('the feed applies frames to the world and adds a log row for every event', async () => {
    const { feed, bridge, commit, played } = await feedScene();
    played(20 * SECOND);
    commit();
    expect(feed.state.world!.seq).toBe(bridge.cluster.scheduler.log.seq);
    expect(feed.state.rows.length).toBe(feed.state.world!.seq);
    expect(feed.state.world!.chosen.size).toBeGreaterThan(0);
    expect(feed.state.now).toBe(20 * SECOND);
    expect([...feed.state.world!.nodes.values()].every(({ view }) => view !== null)).toBe(true);
  });

  it('the feed commits and acknowledges several frames together', async () => {
    const { feed, bridge, commit, played, commits } = await feedScene();
    const before = commits.length;
    for (let i = 0; i < 3; i++) played(SECOND);
    commit();
    expect(commits.length - before).toBe(1);
    expect(bridge.acknowledged).toEqual([4]);
    expect(feed.state.now).toBe(3 * SECOND);
  });

  it('the feed acknowledges every other frame', async () => {
    const { bridge, commit, played } = await feedScene();
    for (let i = 0; i < 5; i++) {
      played(SECOND);
      commit();
    }
    expect(bridge.acknowledged).toEqual([2, 4, 6]);
  });

  it('the feed keeps the packet in a delivery row after the world has dropped it', async () => {
    const { feed, commit, played } = await feedScene();
    played(10 * SECOND);
    commit();
    const rows = Array.from({ length: feed.state.rows.length }, (_, i) => feed.state.rows.at(i)!);
    const delivered = rows.filter(({ event }) => event.type === 'deliver');
    expect(delivered.length).toBeGreaterThan(10);
    expect(delivered.every(({ packet }) => packet !== null)).toBe(true);
  });

  it('the feed keeps lost packets briefly, so that the stage can draw them', async () => {
    const { feed, bridge, commit, played, clock } = await feedScene();
    await bridge.request('session:command', { type: 'network', settings: { loss: { probability: 1 } } });
    played(8 * SECOND);
    commit();
    expect(feed.state.losses.length).toBeGreaterThan(0);
    expect(feed.state.losses.every(({ progress }) => progress >= 0 && progress <= 1)).toBe(true);
    await bridge.request('session:command', { type: 'network', settings: { loss: { probability: 0 } } });
    clock.ms += 2000;
    played(SECOND / 1000);
    commit();
    expect(feed.state.losses).toEqual([]);
  });

  it('the feed continues from the world in a snapshot', async () => {
    const { feed, bridge, commit, played, sent } = await feedScene();
    bridge.cluster.runUntil(15 * SECOND);
    bridge.frame();
    bridge.cluster.runUntil(16 * SECOND);
    sent(bridge.frame(true));
    played(SECOND);
    commit();
    expect(feed.state.world!.seq).toBe(bridge.cluster.scheduler.log.seq);
  });

  it('the feed recovers from missing events by requesting a snapshot', async () => {
    const { feed, bridge, commit, played, problems } = await feedScene();
    played(5 * SECOND);
    commit();
    bridge.cluster.runUntil(7 * SECOND);
    bridge.frame();
    played(SECOND);
    commit();
    expect(bridge.requests.filter(({ channel }) => channel === 'session:attach')).toHaveLength(2);
    await waitForReplies();
    played(SECOND);
    commit();
    expect(feed.state.world!.seq).toBe(bridge.cluster.scheduler.log.seq);
    expect(problems).toEqual([]);
  });

  const bad: [string, FrameOptions][] = [
    ['no frame at all', { replace: 'nonsense' }],
    ['events that are no bytes', { change: (frame) => ({ ...frame, events: { ...frame.events, bytes: 'x' } }) }],
    ['a speed out of range', { change: (frame) => ({ ...frame, playback: { playing: true, speed: 1000 } }) }],
    ['time that is no number', { change: (frame) => ({ ...frame, now: Number.NaN }) }],
    [
      'bytes that are no events',
      { change: (frame) => ({ ...frame, events: { ...frame.events, bytes: new Uint8Array(40).fill(250) } }) },
    ],
  ];
  it.each(bad)('the feed rejects %s, and recovers', async (_name, options) => {
    const { feed, bridge, commit, played, badFrame, problems } = await feedScene();
    played(5 * SECOND);
    commit();
    badFrame(options);
    commit();
    await waitForReplies();
    played(SECOND);
    commit();
    expect(feed.state.world!.seq).toBe(bridge.cluster.scheduler.log.seq);
    expect(problems).toEqual([]);
  });

  it('the feed adds no second row for an event that arrives twice', async () => {
    const { feed, bridge, commit, played, sent } = await feedScene();
    bridge.cluster.runUntil(6 * SECOND);
    const before = structuredClone(feed.state.world!);
    const frame = bridge.frame();
    sent(frame);
    commit();
    sent({ ...frame, frame: frame.frame + 1, world: before });
    played(SECOND);
    commit();
    expect(feed.state.rows.length).toBe(feed.state.world!.seq);
  });

  it('the feed drops frames of the previous run after a new run starts', async () => {
    const { feed, bridge, commit, played, sent } = await feedScene();
    played(9 * SECOND);
    commit();
    const old = bridge.frame();
    await bridge.request('session:new', { nodes: 3, seed: 9 });
    sent(old);
    commit();
    expect(feed.state.session!.run).toBe(2);
    expect(feed.state.world!.nodes.size).toBe(3);
    expect(feed.state.rows.length).toBe(0);
    played(SECOND);
    commit();
    expect(feed.state.world!.seq).toBe(bridge.cluster.scheduler.log.seq);
  });

  it('the feed buffers frames that arrive before their session message', async () => {
    const { feed, bridge, commit, sent } = await feedScene();
    const muted = vi.spyOn(bridge, 'emit').mockImplementation(() => {});
    await bridge.request('session:new', { nodes: 3, seed: 9 });
    muted.mockRestore();
    bridge.cluster.runUntil(SECOND);
    sent(bridge.frame());
    commit();
    expect(feed.state.world!.nodes.size).toBe(5);
    bridge.emit('session', await bridge.service.info());
    commit();
    expect(feed.state.world!.nodes.size).toBe(3);
    expect(feed.state.world!.seq).toBe(bridge.cluster.scheduler.log.seq);
  });

  it('the feed inserts rows of earlier events in order', async () => {
    const { feed, bridge, commit, played, sent } = await feedScene();
    bridge.cluster.runUntil(10 * SECOND);
    const { seq } = bridge.cluster.scheduler.log;
    // The window attaches mid-run: it gets a world but no events.
    const frame = bridge.frame();
    sent({
      ...frame,
      world: bridge.worldNow,
      events: { ...frame.events, firstSeq: seq, count: 0, bytes: new Uint8Array() },
    });
    commit();
    played(SECOND);
    commit();
    const newer = feed.state.rows.length;
    const answer = await bridge.request('timeline:seek', { run: 1, seq, before: 100, after: 0 });
    if (answer.ok) feed.backfill(answer.value);
    const { rows } = feed.state;
    expect(rows.length).toBe(newer + 100);
    const seqs = Array.from({ length: rows.length }, (_, i) => rows.at(rows.start + i)!.event.seq);
    expect(seqs).toEqual(Array.from(seqs, (_, i) => seq - 100 + i));
  });

  it('the feed reports a problem when there is no run to attach to', async () => {
    const { problems } = await feedScene({ refuse: 'no run is going on' });
    expect(problems).toHaveLength(1);
    expect(problems[0]!.detail).toBe('No run is going on. Start a new run.');
  });

  it('a stopped feed ignores frames', async () => {
    const { feed, commit, played } = await feedScene();
    feed.stop();
    played(SECOND);
    commit();
    expect(feed.state.now).toBe(0);
  });
});
