import { expect, it } from 'vitest';
import type { RecentLoss } from '#renderer/run/feed.ts';
import { placeLossLabels } from '#renderer/stage/packets/loss-labels.ts';
import { Lanes } from '#view/stage/layout/flight.ts';
import type { Rect } from '#view/stage/layout/geometry.ts';
import { BreakPainter } from '#renderer/stage/paint/paint-breaks.ts';

const room = { left: 0, top: 0, right: 800, bottom: 600 };
const at = { x: 400, y: 300 };
const lost = (cause: RecentLoss['cause'], to = 3) => ({ cause, packet: { from: 1, to } }) as RecentLoss;
const boxAt = (place: typeof at, ...taken: Rect[]) =>
  placeLossLabels([lost('loss')], [place], { type: 10, gap: 12, room, taken })[0]?.box;

it('a cut gets no label, which could land on a healthy link', () => {
  expect(placeLossLabels([lost('cut', 4)], [at], { type: 10, gap: 12, room, taken: [] })).toEqual([]);
});

it('a loss label goes above the packet, or below it to avoid a caption or the edge', () => {
  expect(boxAt(at)!.bottom).toBe(288);
  expect(boxAt(at, { left: 300, top: 250, right: 500, bottom: 280 })!.top).toBe(312);
  expect(boxAt({ x: 400, y: 15 })!.top).toBe(27);
});

it('a loss label is omitted when there is no room', () => {
  expect(boxAt(at, { left: 300, top: 250, right: 500, bottom: 350 })).toBeUndefined();
});

it('of several losses in one place, only the newest is labelled', () => {
  const causes = placeLossLabels([lost('loss'), lost('dead'), lost('corrupt')], [at, { x: 100, y: 100 }, at], {
    type: 10,
    gap: 12,
    room,
    taken: [],
  });
  expect(Array.from(causes, (cause) => cause?.text)).toEqual([undefined, 'node down', 'wrong checksum']);
});

it('a loss label does not cover another lost packet', () => {
  const causes = placeLossLabels([lost('loss'), lost('dead')], [{ x: 400, y: 280 }, at], {
    type: 10,
    gap: 12,
    room,
    taken: [],
  });
  expect(Array.from(causes, (cause) => cause?.text)).toEqual(['lost']);
});

it('losses of a packet kind that the legend hides are not drawn', () => {
  const losses = [0, 1].map((kind) => ({ packet: { from: 1, to: 2, kind }, at: 0, when: 0 }));
  const scene = { world: { nodes: new Set([1, 2]) }, losses, hidden: new Set([0]), wall: 0, now: 0, playing: true };
  expect(new BreakPainter(document.body, new Lanes(2), () => '').findVisible(scene as never).breaks).toEqual([
    losses[1],
  ]);
});
