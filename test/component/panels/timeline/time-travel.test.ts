import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import LogPanel from '#renderer/panels/log/LogPanel.vue';
import NodePanel from '#renderer/panels/side/NodePanel.vue';
import TimelineStrip from '#renderer/panels/timeline/TimelineStrip.vue';
import { useActions } from '#renderer/actions/actions.ts';
import { applyEvent, applyView, createWorld, type World } from '#cluster/world/world.ts';
import { readEvents } from '#cluster/events/event-log.ts';
import { isStep } from '#cluster/events/events.ts';
import { pastOf } from '#renderer/run/past.ts';
import { eventually } from '#test/support/eventually.ts';
import {
  clear,
  one,
  pick,
  play,
  press,
  scene,
  settled,
  show,
  advanceClock,
  flushThrottled,
  type TestScene,
} from '../../support/mounting.ts';
import { clusterAt, eventsOf } from '#test/support/past.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;
let on: TestScene;

/** Returns the world after the first `seq` events, rebuilt from the start. */
function worldAt({ bridge }: TestScene, seq: number): World {
  const world = createWorld(bridge.cluster.scheduler.header);
  for (const event of readEvents(eventsOf(bridge.cluster))) if (event.seq < seq) applyEvent(world, event);
  for (const [node, view] of clusterAt({ run: bridge.cluster.run() }, seq).views) applyView(world, node, view);
  return world;
}

function seekRequests({ bridge }: TestScene): number[] {
  return bridge.requests
    .filter(({ channel }) => channel === 'timeline:seek' || channel === 'timeline:events')
    .map(({ argument }) => (argument as { seq: number }).seq);
}

beforeEach(async () => {
  on = await scene({ us: 20 * SECOND });
});
afterEach(clear);

describe('a past moment', () => {
  it('a past moment shows the world as it was, including packets in flight', async () => {
    const seq = 300;
    on.timeline.seek(seq);
    await settled();
    expect(on.run.past!.seq).toBe(seq);
    expect(on.run.world).toEqual(worldAt(on, seq));
    expect(on.run.now()).toBe(on.run.past!.at);
    expect(on.run.frameNow).toBe(on.run.past!.at);
    expect(on.run.world!.packets.size).toBeGreaterThan(0);
  });

  it('seeking to the past pauses the run, and going live resumes it', async () => {
    expect(on.run.playing).toBe(true);
    on.timeline.seek(200);
    await settled();
    expect(on.run.playing).toBe(false);
    expect(on.bridge.playback.playing).toBe(false);
    on.timeline.goLive();
    await settled();
    expect(on.run.past).toBeNull();
    expect(on.run.playing).toBe(true);
    expect(on.run.world!.seq).toBe(on.bridge.cluster.scheduler.log.seq);
  });

  it('the user can go live while a past moment is still loading', async () => {
    on.timeline.seek(200);
    expect(on.run.past).toBeNull();
    expect(useActions().bind('go-live').blocked).toBeNull();
    useActions().perform('go-live');
    await advanceClock(100);
    expect(on.run.past).toBeNull();
    expect(on.run.playing).toBe(true);
  });

  it('a past moment can be forked while it is still loading', async () => {
    const requested = vi.spyOn(on.bridge, 'request');
    on.timeline.seek(200);
    useActions().perform('fork');
    await settled();
    expect(requested).toHaveBeenCalledWith('branch:fork', expect.objectContaining({ seq: 200 }));
    expect(on.run.past).toBeNull();
  });

  it('time travel resumes playback on going live even if the pause was confirmed before the seek', async () => {
    const { bridge } = on;
    const ask = bridge.request.bind(bridge);
    vi.spyOn(bridge, 'request').mockImplementation(async (channel, argument) => {
      const answer = await ask(channel, argument);
      if (channel === 'timeline:seek') await settled();
      return answer;
    });
    on.timeline.seek(200);
    await advanceClock(100);
    expect(on.run.past).not.toBeNull();
    on.timeline.goLive();
    await settled();
    expect(on.run.playing).toBe(true);
  });

  it('going live leaves a paused run paused', async () => {
    await on.run.setPlayback({ playing: false });
    on.timeline.seek(200);
    await settled();
    on.timeline.goLive();
    await settled();
    expect(on.run.playing).toBe(false);
  });

  it('playing from a past moment replays up to the present', async () => {
    const { total } = on.timeline;
    on.timeline.seek(total - 30);
    await settled();
    const { at } = on.run.past!;
    useActions().perform('play-pause');
    await advanceClock(100);
    expect(on.run.past!.at).toBeGreaterThan(at);
    useActions().perform('play-pause');
    await settled();
    expect([on.timeline.replaying, on.run.playing]).toEqual([false, false]);
    await on.run.setPlayback({ speed: 'max' });
    useActions().perform('play-pause');
    await eventually(() => expect(on.run.past).toBeNull());
    // The run was playing before the seek.
    expect(on.run.playing).toBe(true);
  });

  it('a past moment stays on screen while the live run advances', async () => {
    on.timeline.seek(200);
    await settled();
    const { world } = on.run;
    await play(on, SECOND);
    expect(on.run.world).toBe(world);
    expect(on.run.liveSeq).toBe(on.bridge.cluster.scheduler.log.seq);
  });

  it("a past moment shows each node's memory and disk at that time", async () => {
    on.selection.selectNode(2);
    show(NodePanel);
    on.timeline.seek(250);
    await settled();
    expect(await on.run.inspect(2)).toEqual(clusterAt({ run: on.bridge.cluster.run() }, 250).inspect(2));
  });

  it(
    'a past moment shows the packet lost in its last event, and does not show the loss again when more log rows load',
    SLOW,
    async () => {
      await on.run.command({ type: 'network', settings: { loss: { probability: 0.5 } } });
      await play(on, 20 * SECOND);
      const lost = [...readEvents(eventsOf(on.bridge.cluster))].find(({ type }) => type === 'lost')!;
      on.timeline.seek(lost.seq + 1);
      await settled();
      expect(on.run.losses).toHaveLength(1);
      const { losses } = on.run;
      await advanceClock(250);
      expect(on.run.rows.length).toBeGreaterThan(120);
      expect(on.run.losses).toBe(losses);
    },
  );
});

describe('seeking', () => {
  it('nearby moments are built from a kept world, and equal those that come with their own', SLOW, async () => {
    await play(on, 60 * SECOND);
    const fetchedWorlds = () => on.bridge.requests.filter(({ channel }) => channel === 'timeline:seek').length;
    const last = Math.min(2000, on.timeline.total - 1);
    expect(last).toBeGreaterThan(900);
    on.timeline.seek(last);
    await advanceClock(250);
    for (let seq = last - 1; seq > 0; seq -= 83) {
      const before = fetchedWorlds();
      on.timeline.seek(seq);
      await settled();
      expect(fetchedWorlds()).toBe(before);
      const whole = await on.bridge.request('timeline:seek', { run: on.run.session.run, seq, before: 0, after: 0 });
      expect(on.run.world).toEqual(pastOf(whole.value, 0, null).world);
    }
  });

  it('a new run does not use the kept worlds of the last', async () => {
    on.timeline.seek(100);
    await settled();
    await on.run.newRun({ nodes: 3, seed: 9 });
    await play(on, SECOND);
    on.timeline.seek(10);
    await settled();
    expect(on.run.past.world.founders).toEqual([1, 2, 3]);
  });

  it('seeking sends one request at a time, and skips to the latest target', async () => {
    let release = (): void => {};
    on.bridge.delays.set('timeline:seek', new Promise((done) => (release = done)));
    for (const seq of [100, 110, 120, 130, 140]) on.timeline.seek(seq);
    expect(seekRequests(on)).toEqual([100]);
    expect(on.timeline.position).toBe(140);
    on.bridge.delays.delete('timeline:seek');
    release();
    await settled();
    expect(seekRequests(on)).toEqual([100, 140]);
    expect(on.run.past!.seq).toBe(140);
  });

  it('seeking ignores a reply that arrives after the user has gone live', async () => {
    let release = (): void => {};
    on.bridge.delays.set('timeline:seek', new Promise((done) => (release = done)));
    on.timeline.seek(100);
    on.timeline.goLive();
    release();
    await settled();
    expect(on.run.past).toBeNull();
  });

  it('seeking ignores a reply for a previous run', async () => {
    let release = (): void => {};
    on.bridge.delays.set('timeline:seek', new Promise((done) => (release = done)));
    on.timeline.seek(100);
    await on.run.newRun({ nodes: 3, seed: 9 });
    on.bridge.delays.delete('timeline:seek');
    await play(on, SECOND);
    on.timeline.seek(10);
    await settled();
    expect(on.run.past!.seq).toBe(10);
    release();
    await settled();
    expect(on.run.past!.seq).toBe(10);
    expect(on.run.nodes).toHaveLength(3);
  });

  it('seeking shows an error for a moment that does not exist', async () => {
    on.bridge.emit('timeline', { ...news(on), seq: 1_000_000 });
    on.timeline.seek(999_999);
    await settled();
    expect(on.run.past).toBeNull();
    expect(on.timeline.seekTarget).toBeNull();
    expect(on.ui.toasts.at(-1)!.detail).toContain('Event 999999 has not');
  });

  it('seeking steps back and forward, and goes live after the last event', async () => {
    const { perform } = useActions();
    await on.run.setPlayback({ playing: false });
    await settled();
    const { total } = on.timeline;
    perform('step-back');
    await settled();
    const last = on.run.past!.seq;
    perform('step-back');
    perform('step-back');
    await settled();
    expect(on.run.past!.seq).toBeLessThan(last - 1);
    perform('step');
    perform('step');
    await settled();
    expect(on.run.past!.seq).toBe(last);
    for (let presses = 0; presses < 2 && on.timeline.isPast; presses++) perform('step');
    await settled();
    expect(on.run.past).toBeNull();
    expect(on.timeline.position).toBe(total);
  });

  it('seeking moves from one timeline mark to the next', async () => {
    const { perform, bind } = useActions();
    const marks = on.timeline.marks();
    const events = [...readEvents(eventsOf(on.bridge.cluster))];
    const stepEndOf = (mark: number) => events.find(({ seq, type }) => seq > marks.at(mark)!.seq && isStep(type))!.seq;
    expect(marks.some(({ kind }) => kind === 'chosen')).toBe(true);
    perform('previous-mark');
    await settled();
    expect(on.run.past!.seq).toBe(stepEndOf(-1));
    perform('previous-mark');
    await settled();
    expect(on.run.past!.seq).toBe(stepEndOf(-2));
    perform('next-mark');
    await settled();
    expect(on.run.past!.seq).toBe(stepEndOf(-1));
    expect(bind('next-mark').blocked).toBe('There is no later mark.');
  });
});

describe('acting in the past', () => {
  it('a command in the past forks a branch and applies there', async () => {
    on.timeline.seek(300);
    await settled();
    expect(useActions().bind('crash', 2).blocked).toBeNull();
    // The second command is given before the fork completes, and must go to the same branch.
    const both = [on.run.command({ type: 'crash', node: 2 }), on.run.command({ type: 'crash', node: 3 })];
    await settled();
    for (const place of await Promise.all(both)) expect(place!.seq).toBeLessThan(320);
    await settled();
    expect(on.run.past).toBeNull();
    expect(on.run.session!.branch).toBe(2);
    expect(on.branches.list).toHaveLength(2);
    expect(on.run.world!.seq).toBe(on.bridge.cluster.scheduler.log.seq);
    expect([2, 3, 4].map((node) => on.run.world!.nodes.get(node)!.up)).toEqual([false, false, true]);
  });

  it('Play during a fork plays the new branch, and not the past that it replaces', async () => {
    on.timeline.seek(300);
    await settled();
    const crash = on.run.command({ type: 'crash', node: 2 });
    on.timeline.replay();
    expect(on.timeline.replaying).toBe(false);
    await settled();
    await crash;
    await settled();
    expect([on.run.past, on.run.playing, on.run.session!.branch]).toEqual([null, true, 2]);
  });

  it('a fork from the past keeps the old world on screen until the branch is ready', async () => {
    on.timeline.seek(300);
    await settled();
    const { world } = on.run;
    const forking = on.run.fork();
    await forking;
    expect(on.run.world).toBe(world);
    await settled();
    expect(on.run.world).not.toBe(world);
    expect(on.run.rows.length).toBeGreaterThan(0);
  });

  it('a command in the past is refused in a read-only run', async () => {
    on.bridge.emit('session', { ...on.run.session, readOnly: 'it was written by a newer Synod' });
    await settled();
    const { bind } = useActions();
    for (const name of ['play-pause', 'step', 'fork', 'heal']) expect(bind(name).blocked).toContain('newer Synod');
    on.timeline.seek(100);
    await settled();
    expect(on.run.past!.seq).toBe(100);
    expect(await on.run.command({ type: 'crash', node: 1 })).toBeNull();
    expect(on.ui.toasts.at(-1)!.action).toBeUndefined();
  });
});

describe('timeline', () => {
  const slider = () => one('[aria-label="Moment of the run"]');

  it('the timeline is a keyboard-operable slider over the whole run', SLOW, async () => {
    show(TimelineStrip);
    await settled();
    const { total } = on.timeline;
    expect(slider().getAttribute('aria-valuemax')).toBe(String(total));
    expect(slider().getAttribute('aria-valuetext')).toContain('Live');
    slider().focus();
    press('ArrowLeft');
    await settled();
    expect(slider().getAttribute('aria-valuenow')).toBe(String(total - 1));
    expect(slider().getAttribute('aria-valuetext')).toMatch(/^0:\d\d\.\d+, event [\d,]+ of [\d,]+, the past/);
    press('PageDown');
    await settled();
    expect(on.run.past!.seq).toBe(total - 1 - Math.max(10, Math.round(total / 20)));
    press('Home');
    await settled();
    expect(on.run.past!.seq).toBe(0);
    expect(on.run.world!.nodes.get(1)!.up).toBe(false);
    press('End');
    await settled();
    expect(on.run.past).toBeNull();
  });

  it('the timeline labels a past moment, and has a button to go live', async () => {
    show(TimelineStrip);
    on.timeline.seek(300);
    await settled();
    expect(one('.where').textContent).toMatch(/The past: event 300 of [\d,]+/);
    one('[data-action="go-live"]').click();
    await settled();
    expect(on.run.past).toBeNull();
  });

  it('the timeline grows while the run plays', async () => {
    show(TimelineStrip);
    await play(on, 10 * SECOND);
    await flushThrottled();
    expect(slider().getAttribute('aria-valuemax')).toBe(String(on.bridge.cluster.scheduler.log.seq));
  });
});

describe('log in the past', () => {
  it('the log at a past moment marks the last event of the moment, and fades what came after', SLOW, async () => {
    show(LogPanel);
    await pick('[data-filter="depth"]', 'Every event');
    // The log normally hides disk writes such as the deciding vote, but shows the one that the user seeks to.
    const chosen = on.timeline.marks().find(({ kind }) => kind === 'chosen')!;
    on.timeline.seek(chosen.seq + 1);
    await settled();
    expect(one('.row.moment').textContent).toMatch(/saved promised .* accepted/);
    expect(document.querySelectorAll('.place.ahead').length).toBeGreaterThan(0);
    expect(document.querySelectorAll('.place.edge')).toHaveLength(1);
    on.timeline.goLive();
    await settled();
    expect(document.querySelector('.place.ahead, .row.moment')).toBeNull();
  });

  it('clicking a log row seeks to its moment', async () => {
    show(LogPanel);
    await pick('[data-filter="depth"]', 'Every event');
    const row = [...document.querySelectorAll<HTMLElement>('.row')].at(-3)!;
    const text = row.querySelector('.sentence')!.textContent;
    row.click();
    await settled();
    expect(one('.row.moment').querySelector('.sentence')!.textContent).toBe(text);
  });
});

function news({ bridge, timeline }: TestScene) {
  const { seq, at } = bridge.cluster.scheduler.log;
  return {
    run: bridge.run,
    seq,
    at,
    marks: [],
    reset: false,
    exactness: timeline.exactness,
    expectations: [],
    conditioned: [],
  };
}
