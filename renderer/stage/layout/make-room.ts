/**
 * Lays out the islands around the cards that overlay the stage, and computes the height that they need. Sizes are in
 * px.
 */
import { overlaps, type Rect } from '#view/stage/layout/geometry.ts';
import { layOut, lookScore, roomOf, type StageLayout, type LayoutRequest } from '#view/stage/layout/layout.ts';

/** The smallest usable area: a height in px, and a fraction of the width. */
const HEIGHT_MIN = 68;
const WIDTH_SHARE_MIN = 0.5;
const GAP = 8;
/** The range and step of the minimum height that a short stage can request. */
const SHORT_STAGE_HEIGHTS = { least: 180, most: 420, step: 20 };

/** Lays out the islands so that no card covers them. They move to the side of a card that allows the largest nodes. */
export function layOutAroundCards(
  cards: readonly Rect[],
  request: LayoutRequest,
  layout = layOut(request),
): StageLayout {
  const card = cards.find((one) =>
    layout.islands.some(({ box, caption }) => overlaps(one, box) || overlaps(one, caption)),
  );
  if (card === undefined) return layout;
  const others = cards.filter((one) => one !== card);
  const [best] = roomsBeside(card, layout.room)
    .map((room) => layOutAroundCards(others, { ...request, room }))
    .sort(
      (a, b) =>
        Number(a.overflows ?? false) - Number(b.overflows ?? false) ||
        lookScore(b.look) - lookScore(a.look) ||
        areaOf(b.room) - areaOf(a.room),
    );
  return best ?? layOutAroundCards(others, request, layout);
}

/** Returns the height that a short stage of this width needs for its islands, or 0 if the stage is not short. */
export function heightNeeded({
  groups,
  regions = [],
  width,
  height,
  room,
}: LayoutRequest & { readonly room: Rect }): number {
  if (height > SHORT_STAGE_HEIGHTS.most) return 0;
  for (let tried = SHORT_STAGE_HEIGHTS.least; tried < SHORT_STAGE_HEIGHTS.most; tried += SHORT_STAGE_HEIGHTS.step) {
    if (
      !layOut({
        groups,
        regions,
        width,
        height: tried,
        room: { ...room, top: roomOf(width, tried).top, bottom: room.bottom + tried - height },
        memory: null,
        drop: null,
      }).overflows
    )
      return tried;
  }
  return SHORT_STAGE_HEIGHTS.most;
}

function roomsBeside(card: Rect, room: Rect): Rect[] {
  return [
    { ...room, bottom: card.top - GAP },
    { ...room, top: card.bottom + GAP },
    { ...room, left: card.right + GAP },
    { ...room, right: card.left - GAP },
  ].filter(
    ({ left, top, right, bottom }) =>
      bottom - top >= HEIGHT_MIN && right - left >= WIDTH_SHARE_MIN * (room.right - room.left),
  );
}

function areaOf({ left, top, right, bottom }: Rect): number {
  return (right - left) * (bottom - top);
}
