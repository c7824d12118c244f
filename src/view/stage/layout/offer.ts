import type { NodeId } from '#protocols/kit/protocol.ts';
import { clamp, overlaps, rectAround, type Rect } from './geometry.ts';
import { roomOf, type StageLayout } from './layout.ts';
import { keptIn } from './pack.ts';
import { discRect, footRect, plateDrop, rectsOf, type Side } from './plate.ts';
import { HEAL_SIZE } from './water.ts';

const OFFER_SIZE = { width: 112, height: 28 };
/** A node's actions keep this far from the stage's edge and from the node, and are tried on a grid around it, px. */
const ACTIONS = { margin: 4, gap: 12, step: 6, steps: 30 };
/** What it costs the actions to cover something, in px of distance from their node. */
const COVER_COST = { own: 1e4, node: 300, control: 400, headline: 400 };
/** On a low stage, a column of actions may shrink to this share of its height. */
const SQUEEZE_MIN = 0.85;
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
    ...[...nodes].flatMap(([one, at]) =>
      one === node && !hasWords ? (footRect(look, { node, ...at }) ?? []) : rectsOf(look, { node: one, ...at }),
    ),
    ...islands.map(({ caption }) => caption),
  ];
  const covers = (rects: readonly Rect[], own: Rect): number => rects.filter((rect) => overlaps(rect, own)).length;
  const cost = (rect: Rect): number => 10 * covers(controls, rect) + covers(words, rect);
  const out = look.radius + look.plateGap;
  const beside = [WAYS[place.side], ...Object.values(WAYS)].map(([dx, dy]) => ({ dx, dy, beyond: 0 }));
  return [...beside, { dx: 0, dy: -1, beyond: look.plateHeight }]
    .map(({ dx, dy, beyond }) => {
      const wanted = {
        x: place.x + dx * (out + OFFER_SIZE.width / 2),
        y: place.y + dy * (out + beyond + OFFER_SIZE.height / 2) + (dy > 0 ? plateDrop(look) : 0),
      };
      return rectAround(keptIn({ ...OFFER_SIZE, wanted, weight: 1 }, room), OFFER_SIZE);
    })
    .reduce((best, rect) => (cost(rect) < cost(best) ? rect : best));
}

/**
 * Returns the place of a node's actions: between headline and footer, near the node, and clear of nodes and `controls` if
 * possible.
 * @param sizes the shapes that the actions can take. The first is used even if the stage is too low for it
 */
export function actionsRect(
  { look, nodes, width, height, room }: StageLayout,
  node: NodeId,
  sizes: readonly { readonly width: number; readonly height: number }[],
  controls: readonly Rect[],
): Rect {
  const { margin, gap, step, steps } = ACTIONS;
  const { x, y } = nodes.get(node)!;
  const own = discRect(look, { node, x, y });
  const discs = [...nodes].map(([one, at]) => discRect(look, { node: one, ...at }));
  const costOf = (rect: Rect): number =>
    Math.hypot(x - clamp(x, rect.left, rect.right), y - clamp(y, rect.top, rect.bottom)) +
    Math.hypot(x - (rect.left + rect.right) / 2, y - (rect.top + rect.bottom) / 2) / 10 +
    COVER_COST.own * Number(overlaps(rect, own, gap)) +
    COVER_COST.node * discs.filter((disc) => overlaps(rect, disc, 2)).length +
    COVER_COST.control * controls.filter((control) => overlaps(rect, control)).length +
    COVER_COST.headline * Number(rect.top < room.top);
  const { top, bottom } = roomOf(width, height);
  const area = { left: margin, top, right: width - margin, bottom: bottom - 1 };
  const offsets = Array.from({ length: 2 * steps + 1 }, (_, i) => (i - steps) * step);
  const centres = offsets.flatMap((dx) => offsets.map((dy) => ({ x: x + dx, y: y + dy })));
  return sizes
    .filter((size, i) => i === 0 || size.height * SQUEEZE_MIN <= area.bottom - top)
    .map((size, i) => (i === 0 ? size : { ...size, height: Math.min(size.height, area.bottom - top) }))
    .flatMap((size) => centres.map((wanted) => rectAround(keptIn({ ...size, wanted, weight: 1 }, area), size)))
    .map((rect) => ({ rect, cost: costOf(rect) }))
    .reduce((best, spot) => (spot.cost < best.cost ? spot : best)).rect;
}
