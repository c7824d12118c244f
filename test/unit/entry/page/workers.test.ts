import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { MainProblem } from '#session/contract/contract.ts';
import { Workers } from '#entry/page/workers.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] }));
afterEach(() => void vi.useRealTimers());

function spawned(role: 'replayer' | 'job') {
  const worker = Object.assign(new EventTarget(), {
    answers: true,
    terminate: vi.fn<() => void>(),
    postMessage: () => worker.answers && worker.dispatchEvent(new MessageEvent('message', { data: 'pong' })),
  });
  const [errors, problems] = [[] as string[], [] as MainProblem[]];
  const workers = new Workers(
    () => worker as never,
    (problem) => problems.push(problem),
    // No spares start: this one worker could never fill the set of spares.
    new Promise<void>(() => {}),
  );
  workers.spawn({ role }).on('error', ({ message }: Error) => errors.push(message));
  vi.advanceTimersByTime(60_000);
  expect([errors, problems]).toEqual([[], []]);
  worker.answers = false;
  vi.advanceTimersByTime(60_000);
  return { worker, errors, problems };
}

test('a worker that falls silent is ended, and reported once', () => {
  const { worker, errors } = spawned('replayer');
  expect(errors).toEqual(['it has not responded for 20 s']);
  expect(worker.terminate).toHaveBeenCalledOnce();
});

test('a silent job keeps running, with a warning until it answers', () => {
  const { worker, problems } = spawned('job');
  worker.answers = true;
  vi.advanceTimersByTime(5000);
  expect(problems.map(({ resolved }) => resolved)).toEqual([undefined, true]);
  expect(worker.terminate).not.toHaveBeenCalled();
});
