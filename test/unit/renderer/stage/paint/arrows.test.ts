import { describe, expect, it } from 'vitest';
import { arrowsOf } from '#renderer/stage/paint/paint-arrows.ts';
import { traced } from '#test/support/traced.ts';

describe('arrows on the stage', () => {
  it('one arrow is drawn per sender and receiver, with the cargo of its latest packet', () => {
    const { trace } = traced({
      seed: 1,
      until: 6_000_000,
      commands: [[100_000, { type: 'propose', node: 1, value: 'red', slot: 1 }]],
    });
    const spoken = trace.flights.filter(({ owner }) => owner === 1);
    const cargo = { carried: expect.objectContaining({ value: 'red' }) };
    const arrows = arrowsOf([...spoken, ...spoken]);
    expect(arrows).toContainEqual({ from: 1, to: 3, cargo, lostAt: null });
    expect(arrows).toContainEqual({ from: 3, to: 1, cargo, lostAt: null });
    expect(new Set(arrows.map(({ from, to }) => from * 100 + to)).size).toBe(arrows.length);
    expect(arrows.every(({ from, to }) => from !== to)).toBe(true);
    expect(arrowsOf([])).toEqual([]);
  });

  it('an arrow is marked as lost if its packet was lost', () => {
    const { trace } = traced({
      until: 3_000_000,
      commands: [
        [
          0,
          {
            type: 'partition',
            groups: [
              [1, 2],
              [3, 4, 5],
            ],
          },
        ],
        [100_000, { type: 'propose', node: 1, value: 'red', slot: 1 }],
      ],
    });
    const arrows = arrowsOf(trace.flights.filter(({ owner, from }) => owner === 1 && from === 1));
    expect(arrows.map(({ to, lostAt }) => `n${to} ${lostAt === null ? 'arrived' : 'lost'}`).sort()).toEqual([
      'n2 arrived',
      'n3 lost',
      'n4 lost',
      'n5 lost',
    ]);
  });
});
