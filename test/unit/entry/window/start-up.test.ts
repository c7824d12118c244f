import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { StartUp } from '#entry/window/start-up.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

async function launch(begun: Promise<void> = Promise.resolve()) {
  const startUp = new StartUp();
  let stage = 'loading';
  void startUp.drawn.then(() => (stage = 'drawn'));
  void startUp.settled.then(() => (stage = 'settled'));
  const handlers = startUp.watching(
    { 'session:attach': vi.fn<() => never>(), 'frame:acknowledge': vi.fn<() => never>() },
    begun,
  );
  const stageAfter = (ms: number) => vi.advanceTimersByTimeAsync(ms).then(() => stage);
  expect(await stageAfter(1000)).toBe('loading');
  return { handlers, stageAfter };
}

test('the run waits for the window, and other work for the first frame', async () => {
  const { handlers, stageAfter } = await launch();
  await handlers['session:attach'](undefined);
  expect(await stageAfter(700)).toBe('drawn');
  await handlers['frame:acknowledge']({ run: 1, frame: 1 });
  expect(await stageAfter(200)).toBe('settled');
});

test('nothing waits for a frame while a file is still opening', async () => {
  const { handlers, stageAfter } = await launch(new Promise(() => {}));
  void handlers['session:attach'](undefined);
  expect(await stageAfter(200)).toBe('settled');
});

test('everything starts even if the window never reports', async () => {
  const { stageAfter } = await launch();
  expect(await stageAfter(6000)).toBe('settled');
});
