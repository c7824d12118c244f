import { describe, expect, it } from 'vitest';
import { isolate, type Groups } from '#cluster/network/topology.ts';
import { CLIENT_FIRST } from '#protocols/kit/protocol.ts';
import { isWithin, overlaps, rectAround, type Point } from '#view/stage/layout/geometry.ts';
import { layOut, layoutMemoryOf, type StageLayout } from '#view/stage/layout/layout.ts';
import { offerRect } from '#view/stage/layout/offer.ts';
import { discRect } from '#view/stage/layout/plate.ts';
import { HEAL_SIZE } from '#view/stage/layout/water.ts';
import { sample } from '#test/support/breadth.ts';
import { SLOW } from '#test/support/tiers.ts';

const SIZES = [
  [1064, 410],
  [724, 300],
  [1024, 300],
  [1280, 420],
  [1920, 700],
] as const;
const range = (count: number, from = 1): number[] => Array.from({ length: count }, (_, i) => from + i);

function whole(width: number, height: number, servers: number, clients: number): StageLayout {
  const groups = [[...range(servers), ...range(clients, CLIENT_FIRST)]];
  return layOut({ groups, width, height, memory: null, drop: null });
}

function dropped(before: StageLayout, nodes: readonly number[], at: Point): StageLayout {
  const groups: Groups = isolate(
    before.islands.map((island) => island.nodes),
    nodes,
  );
  return layOut({ ...before, groups, memory: layoutMemoryOf(before), drop: { nodes, at } });
}

it.each([3, 4, 5, 6, 7])(
  '%i servers have discs that hold a value, and words of 14 px, on the default stage',
  (servers) => {
    for (const clients of [0, 2]) {
      const { look } = whole(1064, 410, servers, clients);
      expect(look.radius).toBeGreaterThanOrEqual(servers < 7 ? 32 : 29);
      expect(look.fontSize).toBe(14);
    }
  },
);

describe.each(sample(SIZES, 0, 1))('a stage of %i×%i', (width, height) => {
  it.each([3, 5, 9, 15])(
    '%i servers leave water on both sides, and Heal stands between their islands',
    SLOW,
    (servers) => {
      for (const clients of sample([0, 2, 8], 0, 2)) {
        const before = whole(width, height, servers, clients);
        const { left, right } = before.islands[0]!.box;
        expect(Math.min(left, width - right)).toBeGreaterThan(3 * before.look.radius);
        expect(before.heal).toBeNull();
        const two = dropped(before, [2], { x: width - 60, y: height / 2 });
        const button = offerRect(two, 2, false)!;
        expect(overlaps(button, rectAround(two.heal!, HEAL_SIZE))).toBe(false);
        for (const [node, at] of two.nodes) expect(overlaps(button, discRect(two.look, { node, ...at }))).toBe(false);
        for (const { islands, heal, overflows } of [two, dropped(two, [3], { x: 60, y: height / 2 })]) {
          expect(overflows).toBeUndefined();
          expect(islands.some(({ box }) => box.right < heal!.x) && islands.some(({ box }) => box.left > heal!.x)).toBe(
            true,
          );
        }
      }
    },
  );

  it.each([3, 5, 7])('%i servers keep their size in every split in two', (servers) => {
    for (const clients of sample([0, 2, 8], 1)) {
      const before = whole(width, height, servers, clients);
      for (const count of range(servers - 1))
        expect(dropped(before, range(count), { x: 80, y: height / 2 }).look.radius).toBe(before.look.radius);
    }
  });

  it.each([3, 5, 7])(
    'one of %i servers stays where it is dropped, unless its island would leave the stage',
    (servers) => {
      const before = whole(width, height, servers, 2);
      const shore = before.islands[0]!.box.right;
      let stayed = 0;
      for (const x of [shore + before.look.radius, width - shore - before.look.radius, width - 10]) {
        // On the lowest stages, a ribbon and a caption leave less room below a disc.
        for (const y of [0.1, 0.4, height > 300 ? 0.65 : 0.6].map((share) => share * height)) {
          const after = dropped(before, [2], { x, y });
          const { box, caption } = after.islands[1]!;
          const place = after.nodes.get(2)!;
          const corners = [
            { x: box.left, y: box.top },
            { x: box.right, y: caption.bottom },
          ];
          const fits = corners.every((one) => isWithin(after.room, { x: one.x + x - place.x, y: one.y + y - place.y }));
          expect(Math.hypot(place.x - x, place.y - y) < 0.1).toBe(fits);
          stayed += Number(fits);
          const again = layOut({
            ...after,
            groups: after.islands.map(({ nodes }) => nodes),
            memory: layoutMemoryOf(after),
            drop: null,
          });
          expect(again.nodes.get(2)).toEqual({
            x: expect.closeTo(place.x, 1),
            y: expect.closeTo(place.y, 1),
            side: place.side,
          });
        }
      }
      expect(stayed).toBe(4);
    },
  );
});
