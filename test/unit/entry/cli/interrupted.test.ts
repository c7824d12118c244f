import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { interruptSignal } from '#session/terminal/command.ts';

const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
const before = signals.map((name) => [name, process.listeners(name)] as const);

afterEach(() => {
  for (const [name, known] of before) {
    for (const listener of process.listeners(name)) if (!known.includes(listener)) process.off(name, listener);
  }
});

test('a second SIGINT forces an exit only if it comes at least 500 ms after the first', () => {
  let now = 1000;
  vi.spyOn(performance, 'now').mockImplementation(() => now);
  const exit = vi.spyOn(process, 'exit').mockImplementation((() => {}) as never);
  onTestFinished(() => void vi.restoreAllMocks());
  const signal = interruptSignal();
  expect(signal.aborted).toBe(false);
  process.emit('SIGINT');
  expect(signal.aborted).toBe(true);
  now += 499;
  process.emit('SIGINT');
  expect(exit).not.toHaveBeenCalled();
  now += 1;
  process.emit('SIGINT');
  expect(exit).toHaveBeenCalledExactlyOnceWith(130);
});
