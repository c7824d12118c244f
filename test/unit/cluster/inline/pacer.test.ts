import { describe, expect, it } from 'vitest';
import { Pacer } from '#cluster/inline/pacer.ts';
import type { Speed } from '#cluster/events/frames.ts';

function paced(speed: Speed, virtual = 0) {
  const wall = { ms: 1000 };
  return { wall, pacer: new Pacer(() => wall.ms, speed, virtual) };
}

describe('the pacer', () => {
  it.each<[Speed, number]>([
    [1, 10_000],
    [2, 20_000],
    [1 / 64, 156],
    [64, 640_000],
  ])('the pacer at speed %d turns 10 ms into %d µs', (speed, gone) => {
    const { wall, pacer } = paced(speed, 500);
    expect(pacer.limit(500)).toBe(500);
    wall.ms += 10;
    expect(pacer.limit(500)).toBe(500 + gone);
  });

  it('the pacer accumulates fractions of a µs at low speed', () => {
    const { wall, pacer } = paced(1 / 64);
    for (let i = 0; i < 64; i++) {
      wall.ms += 0.001;
      expect(Number.isInteger(pacer.limit(0))).toBe(true);
    }
    expect(pacer.limit(0)).toBeLessThanOrEqual(1);
    wall.ms += 64;
    expect([1000, 1001]).toContain(pacer.limit(0));
  });

  it('the pacer has no limit at maximum speed', () => {
    expect(paced('max').pacer.limit(0)).toBe(Infinity);
  });

  it('the pacer catches up by at most 100 ms after a stall', () => {
    const { wall, pacer } = paced(2);
    wall.ms += 60_000;
    expect(pacer.limit(0)).toBe(200_000);
  });

  it('the pacer does not run ahead of a run that cannot keep up', () => {
    const { wall, pacer } = paced(10);
    for (let i = 0; i < 1000; i++) {
      wall.ms += 10;
      pacer.limit(i);
    }
    expect(pacer.limit(1000)).toBeLessThanOrEqual(1000 + 100 * 1000 * 10);
  });

  it('the pacer sleeps until the next event, within fixed bounds', () => {
    const { pacer } = paced(2, 1000);
    expect(pacer.sleepMs(1000)).toBe(4);
    expect(pacer.sleepMs(21_000)).toBe(10);
    expect(pacer.sleepMs(Infinity)).toBe(46);
    expect(paced('max').pacer.sleepMs(Infinity)).toBe(4);
  });

  it('the pacer restarts from a given time and speed', () => {
    const { wall, pacer } = paced(1);
    wall.ms += 50;
    pacer.restart(4, 7000);
    expect(pacer.limit(7000)).toBe(7000);
    wall.ms += 1;
    expect(pacer.limit(7000)).toBe(11_000);
  });
});
