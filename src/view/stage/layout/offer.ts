import type { NodeId } from '#kit/protocol.ts';
import { overlaps, rectAround, type Rect } from './geometry.ts';
import type { StageLayout } from './layout.ts';
import { keptIn } from './pack.ts';
import { discRect, rectsOf, type Side } from './plate.ts';
import { HEAL_SIZE } from './water.ts';

const OFFER_SIZE = { width: 112, height: 28 };
const WAYS: Record<Side, readonly [number, number]> = { below: [0, 1], above: [0, -1], right: [1, 0], left: [-1, 0] };

/**
 * Returns the place of a button beside a node, where it covers least; `null` if the node is not on the stage.
 * @param hasWords whether the node's own plate is in use
 */
export function offerRect(layout: StageLayout, node: NodeId, hasWords: boolean): Rect | null {
  const { look, nodes, islands, heal, room } = layout;
  const place = nodes.get(node);
  if (place === undefined) return null;
  const controls = [...nodes].map(([one, at]) => discRect(look, { node: one, ...at }));
  if (heal !== null) controls.push(rectAround(heal, HEAL_SIZE));
  const words = [
    ...[...nodes].flatMap(([one, at]) => (one === node && !hasWords ? [] : rectsOf(look, { node: one, ...at }))),
    ...islands.map(({ caption }) => caption),
  ];
  const covers = (rects: readonly Rect[], own: Rect): number => Number(rects.some((rect) => overlaps(rect, own)));
  const cost = (rect: Rect): number => 2 * covers(controls, rect) + covers(words, rect);
  const out = look.radius + look.plateGap;
  return [WAYS[place.side], ...Object.values(WAYS)]
    .map(([dx, dy]) => {
      const wanted = {
        x: place.x + dx * (out + OFFER_SIZE.width / 2),
        y: place.y + dy * (out + OFFER_SIZE.height / 2),
      };
      return rectAround(keptIn({ ...OFFER_SIZE, wanted, weight: 1 }, room), OFFER_SIZE);
    })
    .reduce((best, rect) => (cost(rect) < cost(best) ? rect : best));
}
