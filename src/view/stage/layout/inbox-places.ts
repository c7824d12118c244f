/** Places the nodes' inboxes in the water on both sides of the islands, which keep their size. Lengths are in px. */
import type { NodeId } from '#kit/protocol.ts';
import { boundingBox, squareAround, type Point } from './geometry.ts';
import type { StageLayout } from './layout.ts';
import { plateRect } from './plate.ts';

export const INBOX_ROW = 22;
const BORDERS = 4;
const GAP = 5;
const WIDTH = { min: 170, max: 260 };

export interface InboxPlace {
  readonly node: NodeId;
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
  /** The line from the inbox to its node's centre. */
  readonly tie: readonly [Point, Point];
}

/**
 * @param rows the number of rows that each node's inbox has, with its heading
 * @returns `null` if the water is too small for an inbox of every node
 */
export function placeInboxes(layout: StageLayout, rows: ReadonlyMap<NodeId, number>): InboxPlace[] | null {
  const { room, nodes, look } = layout;
  // An inbox may lie on the shore, but not on a node or its words.
  const land = boundingBox(
    [...nodes].flatMap(([node, at]) => [squareAround(at, look.radius), plateRect(look, { node, ...at }) ?? []].flat()),
  );
  const width = Math.min(WIDTH.max, land.left - room.left - 2 * GAP, room.right - land.right - 2 * GAP);
  const height = room.bottom - room.top - GAP;
  // Every node has its side, whether or not anything waits for it, so that no inbox changes sides.
  const across = [...nodes].sort(([, a], [, b]) => a.x - b.x).map(([node]) => node);
  const half = Math.floor(across.length / 2);
  if (width < WIDTH.min || (across.length - half) * (heightOf(2) + GAP) > height + GAP) return null;
  return [across.slice(0, half), across.slice(half)].flatMap((side, isRight) => {
    const column = side.filter((node) => rows.has(node)).sort((a, b) => nodes.get(a)!.y - nodes.get(b)!.y);
    const heights = shared(
      column.map((node) => rows.get(node)!),
      height,
    );
    const left = isRight ? room.right - width : room.left;
    let free = room.top;
    return column.map((node, i) => {
      const at = nodes.get(node)!;
      const below = heights.slice(i).reduce((sum, one) => sum + one + GAP, -GAP);
      const top = Math.max(free, Math.min(at.y - heightOf(2) / 2, room.top + height - below));
      free = top + heights[i]! + GAP;
      const y = Math.max(top + INBOX_ROW / 2, Math.min(at.y, top + heights[i]! - INBOX_ROW / 2));
      return {
        node,
        left,
        top,
        width,
        height: heights[i]!,
        tie: [{ x: isRight ? left : left + width, y }, at] as const,
      };
    });
  });
}

function heightOf(rows: number): number {
  return rows * INBOX_ROW + BORDERS;
}

/** Returns the heights of one side's inboxes. The longest scroll if not all fit. */
function shared(rows: readonly number[], room: number): number[] {
  const heightsAt = (limit: number): number[] => rows.map((count) => heightOf(Math.min(count, limit)));
  let limit = Math.min(Math.max(...rows), Math.ceil(room / INBOX_ROW));
  // Half a row shows that the list continues.
  while (limit > 2 && heightsAt(limit).reduce((sum, one) => sum + one + GAP, -GAP) > room) limit -= 0.5;
  return heightsAt(limit);
}
