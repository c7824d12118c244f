import { describe, expect, it } from 'vitest';
import { latencyText, momentText, tickText } from '#util/format.ts';

const SECOND = 1_000_000;

it('a moment is minutes, seconds and tenths, rounded down', () => {
  expect([0, 35_418_000, 59_999_999.5, 3_661_100_000].map((us) => momentText(us))).toEqual([
    '0:00.0',
    '0:35.4',
    '0:59.9',
    '61:01.1',
  ]);
  expect(momentText(65_001_900, 3)).toBe('1:05.001');
});

it('a duration has a unit, and minutes from one minute on', () => {
  expect([0, 0.4, 12, 60, 190].map((seconds) => latencyText(seconds * SECOND))).toEqual([
    '0 s',
    '400 ms',
    '12 s',
    '60 s',
    '190 s',
  ]);
});

describe('time axis labels', () => {
  it('time axis labels are as precise as the tick spacing needs', () => {
    expect([0.2, 0.4, 1, 1.2].map((at) => tickText(at * SECOND, 0.2 * SECOND))).toEqual([
      '0:00.2',
      '0:00.4',
      '0:01.0',
      '0:01.2',
    ]);
    expect([12_000_050, 65_200_000, 120_000_000].map((at) => tickText(at, 50))).toEqual([
      '0:12.00005',
      '1:05.20000',
      '2:00.00000',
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
