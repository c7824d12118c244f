/** Packets that the compositor animates match the clock, and do not cover each other. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { Lanes } from '#view/stage/layout/flight.ts';
import { Packets } from '#renderer/stage/packets/packets.ts';
import { paletteOf } from '#view/stage/paint/palette.ts';
import type { PacketWorld, World } from '#cluster/world/world.ts';
import { protocolNamed } from '#protocols/kits.ts';

const packet = {
  packet: 1,
  kind: 0,
  from: 1,
  to: 2,
  gone: 0,
  goneAt: 0,
  due: 400_000,
  held: false,
  duplicateOf: null,
} as PacketWorld;
let movements: { steps: Keyframe[]; duration: number; startTime: number | null; running: boolean }[] = [];

const worldOf = (...packets: PacketWorld[]) =>
  ({
    nodes: new Map([
      [1, {}],
      [2, {}],
    ]),
    packets: new Map(packets.map((one) => [one.packet, one])),
  }) as unknown as World;

beforeEach(() => {
  movements = [];
  vi.spyOn(HTMLCanvasElement.prototype, 'getContext').mockReturnValue(null);
  HTMLCanvasElement.prototype.animate = (steps: Keyframe[], { duration }: { duration: number }) => {
    const movement = { steps, duration, startTime: null, running: true, cancel: () => (movement.running = false) };
    movements.push(movement);
    return movement as unknown as Animation;
  };
});
afterEach(() => vi.restoreAllMocks());

/** Returns a function that paints a packet at a moment and returns its transform. */
function stage() {
  const air = document.createElement('div');
  const lanes = new Lanes(2);
  lanes.set(1, 2, [0, 100, 500], [0, 100, 300], 40, 40);
  const packets = new Packets(
    air,
    protocolNamed('paxos').messages,
    paletteOf(() => ''),
    lanes,
    () => '--text-2',
  );
  return (now: number, wall: number, rate: number, shown = packet) => {
    const scene = { world: worldOf(shown), now, wall, rate, playing: true, marked: null, hidden: new Set<number>() };
    packets.paint(packets.findVisible(scene).seen, scene, null);
    return air.querySelector('canvas')!.style.transform;
  };
}

it('the keyframes of a packet match its positions when paused', () => {
  stage()(100_000, 5000, 500);
  const { steps, duration, startTime } = movements[0]!;
  expect(startTime).toBe(5000);
  const way = steps.slice(0, -2);
  expect(way.map(({ offset }) => Math.round(offset! * duration))).toEqual([0, 150, 300, 450]);
  expect(way.map(({ transform }) => transform)).toEqual(
    [100_000, 175_000, 250_000, 325_000].map((now) => stage()(now, 0, 0)),
  );
});

it("a packet's animation restarts only when the clock or its arrival time changes", () => {
  const paint = stage();
  paint(0, 0, 1000);
  paint(100_000, 105, 1000);
  expect(movements).toHaveLength(1);
  paint(150_000, 200, 1000);
  paint(160_000, 210, 2000);
  paint(180_000, 220, 2000, { ...packet, gone: 0.45, goneAt: 180_000, due: 900_000 });
  expect(movements.map(({ running }) => running)).toEqual([false, false, false, true]);
});

it.each([
  ['time stands', 0, packet],
  ['it is held', 1000, { ...packet, held: true, gone: 0.25, goneAt: 100_000 }],
])('a packet is drawn at its exact position when %s', (_, rate, shown) => {
  const paint = stage();
  paint(0, 0, 1000);
  expect(paint(100_000, 100, rate, shown)).toBe(stage()(100_000, 0, 0));
  expect(movements.map(({ running }) => running)).toEqual([false]);
});

/** Returns the distance in px between two packets halfway along one lane. */
function apart(second: Partial<PacketWorld>) {
  const lanes = new Lanes(2);
  lanes.set(1, 2, [0, 100, 500], [0, 100, 300], 40, 40);
  const packets = new Packets(
    document.createElement('div'),
    [],
    paletteOf(() => ''),
    lanes,
    () => '--text-2',
  );
  packets.radius = 10;
  const world = worldOf(packet, { ...packet, packet: 2, ...second });
  const moment = { world, now: 200_000, playing: true, hidden: new Set<number>() };
  const { x, y } = packets.findVisible(moment).seen;
  expect(packets.at(moment, { x: x[1]!, y: y[1]! })!.packet.packet).toBe(2);
  return Math.round(Math.hypot(x[1]! - x[0]!, y[1]! - y[0]!));
}

it('packets that travel together are drawn side by side, and each can be clicked', () => {
  expect(apart({})).toBe(21);
  expect(apart({ due: 404_000 })).toBe(21);
});

it('a packet stays on its lane while it overtakes another', () => {
  expect(apart({ goneAt: 150_000, due: 250_000 })).toBe(0);
});

it.each([
  ['seven on one lane', 7, 0],
  ['the same in a crowd', 7, 50],
])('packets that travel together do not cover each other: %s', (_, together, others) => {
  const lanes = new Lanes(2);
  const [x, y] = [
    [0, 100, 900],
    [0, 100, 900],
  ];
  for (const [from, to] of [
    [1, 2],
    [2, 1],
  ] as const)
    lanes.set(from, to, x, y, 40, 40);
  const packets = new Packets(
    document.createElement('div'),
    [],
    paletteOf(() => ''),
    lanes,
    () => '--text-2',
  );
  packets.radius = 10;
  packets.discs = [1, 2].map((node) => ({ node, x: x[node]!, y: y[node]!, reach: 40 }));
  const all = Array.from({ length: together + others }, (_, i) => ({
    ...packet,
    packet: i + 1,
    ...(i >= together && { from: 2, to: 1 }),
  }));
  const { seen, crowded } = packets.findVisible({
    world: worldOf(...all),
    now: 200_000,
    playing: true,
    hidden: new Set(),
  });
  expect(crowded).toBe(others > 0);
  for (let i = 0; i < together; i++) {
    for (let j = 0; j < i; j++)
      expect(Math.hypot(seen.x[i]! - seen.x[j]!, seen.y[i]! - seen.y[j]!)).toBeGreaterThan(20);
  }
});
