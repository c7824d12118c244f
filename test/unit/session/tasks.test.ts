import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { TaskCancelledError, TASK_SHOWN_AFTER_MS, Tasks, type TaskControl } from '#session/tasks.ts';
import type { TaskProgress } from '#cluster/replay/timeline.ts';

let news: TaskProgress[];
let tasks: Tasks;

beforeEach(() => {
  vi.useFakeTimers();
  news = [];
  tasks = new Tasks((one) => news.push(one));
});
afterEach(() => vi.useRealTimers());

function begin(title = 'Opening a.synod') {
  let control!: TaskControl;
  let resolve!: (value: string) => void;
  let reject!: (error: Error) => void;
  const done = tasks.run(title, (given) => {
    control = given;
    return new Promise<string>((...both) => ([resolve, reject] = both));
  });
  return { control, resolve: (value: string) => resolve(value), reject: (error: Error) => reject(error), done };
}

test('a short task is never shown', async () => {
  const { control, resolve, done } = begin();
  control.progress(0.5);
  await vi.advanceTimersByTimeAsync(TASK_SHOWN_AFTER_MS - 1);
  resolve('it');
  expect(await done).toBe('it');
  await vi.advanceTimersByTimeAsync(1000);
  expect(news).toEqual([]);
});

test('a long task reports its progress and its end', async () => {
  const { control, resolve, done } = begin();
  control.progress(0.25);
  await vi.advanceTimersByTimeAsync(TASK_SHOWN_AFTER_MS);
  control.progress(0.3);
  await vi.advanceTimersByTimeAsync(100);
  control.progress(0.5);
  control.progress(0.4);
  resolve('it');
  await done;
  const task = { id: 1, title: 'Opening a.synod' };
  expect(news).toEqual([
    { ...task, done: 0.25, over: false },
    { ...task, done: 0.5, over: false },
    { ...task, done: 0.5, over: true },
  ]);
});

test('a cancelled task rejects as cancelled, whatever its work throws', async () => {
  const { control, reject, done } = begin();
  await vi.advanceTimersByTimeAsync(TASK_SHOWN_AFTER_MS);
  tasks.cancel(1);
  tasks.cancel(7);
  expect(control.signal.aborted).toBe(true);
  reject(new Error('called off'));
  await expect(done).rejects.toThrow(TaskCancelledError);
  expect(news.at(-1)).toMatchObject({ over: true });
});

test('a failed task rejects with its error', async () => {
  const { reject, done } = begin();
  reject(new Error('the disk is on fire'));
  await expect(done).rejects.toThrow('the disk is on fire');
});
