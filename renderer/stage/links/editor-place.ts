/** Finds a place for a link's editor that leaves both its ends in sight. Lengths are in CSS px of the window. */
import { boundingBox, middleOf, type Point, type Rect } from '#view/stage/layout/geometry.ts';
import type { LinkPair } from '#view/model/links.ts';
import type { EditorPlace } from '../../stores/stage.ts';

/** The editor's width with its margins. */
const EDITOR_WIDTH = 304;
/** The room beside a disc for its words, and for a label that the edit may add. */
const WORDS_WIDTH = 120;

/** @param clicked where the link was clicked */
export function editorPlaceIn(stage: Element, link: LinkPair, clicked: Point): EditorPlace {
  const discsOf = (selector: string): Rect[] =>
    [...stage.querySelectorAll(`${selector} .disc`)].map((disc) => disc.getBoundingClientRect());
  const ends = boundingBox(link.flatMap((node) => discsOf(`[data-node="${node}"]`)));
  return editorPlace(ends, boundingBox(discsOf('[data-node]')), clicked, { width: innerWidth, height: innerHeight });
}

/** Prefers a place beside the whole cluster, then beside the ends, and else goes above or below them. */
export function editorPlace(
  ends: Rect,
  cluster: Rect,
  clicked: Point,
  window: { readonly width: number; readonly height: number },
): EditorPlace {
  const choices = [
    [cluster, WORDS_WIDTH],
    [cluster, 0],
    [ends, WORDS_WIDTH],
    [ends, 0],
  ] as const;
  for (const [{ left, right }, margin] of choices) {
    const places: EditorPlace[] = [
      { side: 'right', x: right + margin, y: clicked.y },
      { side: 'left', x: left - margin, y: clicked.y },
    ];
    const [nearest] = places
      .filter(({ side, x }) => (side === 'left' ? x : window.width - x) >= EDITOR_WIDTH)
      .sort((a, b) => Math.abs(a.x - clicked.x) - Math.abs(b.x - clicked.x));
    if (nearest !== undefined) return nearest;
  }
  const { x } = middleOf(ends);
  return ends.top > window.height - ends.bottom
    ? { side: 'top', x, y: ends.top }
    : { side: 'bottom', x, y: ends.bottom };
}
