import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { inOwnFrame } from '#renderer/lib/animation-frames.ts';
import { throttledTogether } from '#renderer/lib/throttle.ts';
import { scheduleCommit } from '#renderer/run/text-updates.ts';

beforeEach(() => vi.useFakeTimers());
afterEach(() => {
  vi.advanceTimersByTime(5000);
  vi.useRealTimers();
  vi.restoreAllMocks();
});

it('a throttled writer writes the first value at once, then once per period, and always the last', () => {
  const written: number[] = [];
  const write = throttledTogether<number>(200, (value) => written.push(value));
  for (let at = 0; at <= 500; at += 50) {
    write(at);
    vi.advanceTimersByTime(50);
  }
  expect(written).toEqual([0, 200, 400]);
  vi.advanceTimersByTime(5000);
  expect(written).toEqual([0, 200, 400, 500]);
});

it('throttled writers flush together, and write no value twice', () => {
  const written: string[] = [];
  const [clock, story] = ['clock', 'story'].map((name) =>
    throttledTogether<null>(200, () => written.push(`${name} ${performance.now()}`)),
  );
  clock!(null);
  vi.advanceTimersByTime(30);
  story!(null);
  story!(null);
  vi.advanceTimersByTime(200);
  clock!(null);
  vi.advanceTimersByTime(5000);
  expect(written).toEqual(['clock 0', 'story 30', 'clock 230', 'story 230']);
});

it('each deferred task gets its own frame, and runs once however often it was queued', () => {
  const done: string[] = [];
  const [story, timeline] = ['story', 'timeline'].map((name) => () => void done.push(name));
  for (const work of [story!, timeline!, story!]) inOwnFrame(work);
  vi.advanceTimersToNextFrame();
  expect(done, 'not within the frame').toEqual([]);
  vi.advanceTimersByTime(1);
  expect(done).toEqual(['story']);
  vi.advanceTimersToNextFrame();
  vi.advanceTimersToNextFrame();
  expect(done).toEqual(['story', 'timeline']);
});

it.each([
  { playing: true, speed: 1, hidden: false, atOnce: true },
  { playing: true, speed: 1, hidden: true, atOnce: false },
  { playing: true, speed: 2, hidden: false, atOnce: false },
  { playing: false, speed: 1, hidden: false, atOnce: false },
] as const)(
  'updates commit before the next frame only in a visible, slowly playing run: %o',
  async ({ playing, speed, hidden, atOnce }) => {
    vi.spyOn(document, 'hidden', 'get').mockReturnValue(hidden);
    const commit = vi.fn<() => void>();
    scheduleCommit({ playing, speed }, commit);
    await Promise.resolve();
    expect(commit).toHaveBeenCalledTimes(atOnce ? 1 : 0);
    vi.advanceTimersToNextFrame();
    expect(commit).toHaveBeenCalledOnce();
  },
);
