import { expect, test } from 'vitest';
import { paintThreads } from '#view/stage/paint/paint-threads.ts';

const RADIUS = 46;
const ring = [0, 1, 2, 3, 4].map(
  (i) => [190 * Math.sin((i * 2 * Math.PI) / 5), -160 * Math.cos((i * 2 * Math.PI) / 5)] as const,
);
const motion = { x: [0, ...ring.map(([x]) => x)], y: [0, ...ring.map(([, y]) => y)], reach: () => RADIUS };
const world = { nodes: new Map([1, 2, 3, 4, 5].map((node) => [node, {}])) };

test.each([1, 2, 3, 4])('the curve from n%i to n5 passes behind no other node', (from) => {
  const points: number[] = [];
  const note = (...given: number[]): void => void points.push(...given);
  const context = {
    save() {},
    restore() {},
    setLineDash() {},
    beginPath() {},
    stroke() {},
    moveTo: note,
    quadraticCurveTo: note,
  };
  paintThreads(
    context as never,
    { world, motion, threads: [{ from, to: 5, ink: '--text-2', straight: false }] } as never,
    { colour: String } as never,
  );
  const along = (axis: number, t: number): number =>
    (1 - t) ** 2 * points[axis]! + 2 * t * (1 - t) * points[2 + axis]! + t ** 2 * points[4 + axis]!;
  const distances = Array.from({ length: 51 }, (_, i) =>
    ring.map(([x, y]) => Math.hypot(x - along(0, i / 50), y - along(1, i / 50))),
  );
  expect(Math.min(...distances.flat())).toBeGreaterThan(RADIUS);
});
