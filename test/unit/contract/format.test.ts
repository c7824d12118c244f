import { describe, expect, it } from 'vitest';
import { tickText } from '#util/format.ts';

const SECOND = 1_000_000;

describe('time axis labels', () => {
  it('time axis labels are as precise as the tick spacing needs', () => {
    expect([0.2, 0.4, 1, 1.2].map((at) => tickText(at * SECOND, 0.2 * SECOND))).toEqual([
      '200 ms',
      '400 ms',
      '1 s',
      '1.2 s',
    ]);
    expect([12_000_050, 65_200_000, 120_000_000].map((at) => tickText(at, 50))).toEqual([
      '12.00005 s',
      '1 min 5.2 s',
      '2 min',
    ]);
  });

  it('time axis labels differ from their neighbours', () => {
    for (const from of [0, 9, 59, 99, 3599]) {
      for (const step of [1, 20, 500, 1000, 50_000, 200_000, SECOND, 5 * SECOND]) {
        const texts = Array.from({ length: 12 }, (_, i) => tickText(from * SECOND + i * step, step));
        expect(new Set(texts).size, `from ${from} s, ${step} µs apart`).toBe(12);
      }
    }
  });
});
