import { afterEach, expect, it } from 'vitest';
import { readdirSync, readFileSync } from 'node:fs';
import OperationList from '#renderer/panels/database/OperationList.vue';
import LogPanel from '#renderer/panels/log/LogPanel.vue';
import ResultsPanel from '#renderer/panels/results/ResultsPanel.vue';
import StoryPanel from '#renderer/panels/story/StoryPanel.vue';
import RunClock from '#renderer/panels/timeline/RunClock.vue';
import { runOf } from '../support/scenarios.ts';
import { SLOW } from '../support/tiers.ts';
import { clear, flushThrottled, play, scene, settled, show } from './mounting.ts';

afterEach(clear);

const STRAYS = {
  'a padded moment': /\b0\d:\d\d/,
  'a moment without tenths': /\b\d+:\d\d\b(?!\.\d)/,
  'a moment with a unit': /\b(at|from|since|until) [\d.]+ (µs|ms|s|min)\b|\.\d{3} s\b/i,
  'over a minute in seconds': /(?<![\d.])([6-9]\d|\d{3,})(\.\d+)? s\b/,
};

async function played(latency: string, us: number) {
  const on = await scene();
  const { header } =
    runOf(`{ synod: 1, title: Times, protocol: raft, nodes: 3, seed: 7, network: { latency: ${latency} },
    commands: [{ at: 9 s, type: partition, groups: [[n1], [n2], [n3]] },
      { at: 80 s, type: partition, groups: [[n1, n2, n3]] }] }`);
  on.run.begin(await on.bridge.service.begin({ title: 'Times', header, paused: true }));
  await settled();
  await play(on, us);
}

it.each([
  ['500 ms', '0:00.4'],
  ['5 ms', '0:00.418'],
])('with a latency of %s, the clock reads %s', async (latency, text) => {
  await played(latency, 418_000);
  expect(show(RunClock).text()).toBe(text);
});

it('the views write moments in one way, and durations in one', SLOW, async () => {
  await played('500 ms', 100_000_000);
  for (const [name, view] of Object.entries({ RunClock, StoryPanel, ResultsPanel, LogPanel, OperationList })) {
    const shown = show(view, { shown: true });
    await flushThrottled();
    // The markup includes tooltips and the names for screen readers.
    expect(shown.html(), name).toMatch(/\b\d:\d\d\.\d/);
    for (const [stray, pattern] of Object.entries(STRAYS))
      expect(pattern.exec(shown.html())?.[0], `${name} has ${stray}`).toBeUndefined();
  }
});

it('no view formats a time by itself, or as the terminal does', () => {
  const own = /\b(clockText|secondsText|timeText)\b|\} (µs|ms|s|min)\b/;
  const files = readdirSync('renderer', { recursive: true, encoding: 'utf8' }).filter((file) =>
    /\.(ts|vue)$/.test(file),
  );
  expect(files.length).toBeGreaterThan(100);
  expect(files.filter((file) => own.test(readFileSync(`renderer/${file}`, 'utf8')))).toEqual([]);
});
