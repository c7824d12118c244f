import { expect, test, vi } from 'vitest';
import { Recording } from '#session/run/recording.ts';
import { programHeader } from '#cluster/setup/program.ts';
import { RECORDING_SIZE_MAX } from '#cluster/run-file/output.ts';
import { Pacer } from '#cluster/inline/pacer.ts';

test('a full recording stops its program, once', () => {
  const header = programHeader({ command: './node', mode: 'wall-clock', nodes: 1, seed: 1 });
  const cluster = { allow() {}, stop: vi.fn<() => Promise<void>>(async () => {}) };
  const recording = new Recording({ header, journal: [], cluster, expected: null }, null, false);
  const stdout = Array<string>(600).fill('x'.repeat(RECORDING_SIZE_MAX / 1000));
  const print = () => recording.countEntries([{ at: 0, seq: 0, command: { type: 'output', node: 1, stdout } }]);
  print();
  expect(recording.isRealTime).toBe(true);
  print();
  print();
  expect(recording.ended).toContain('full');
  expect(cluster.stop).toHaveBeenCalledOnce();
});

test('the pacer of a recording catches up with the wall clock however far it has fallen behind', () => {
  let wall = 0;
  const pacer = new Pacer(() => wall, 1, 0, true);
  wall = 5000;
  expect(pacer.limit(0)).toBe(5_000_000);
});
