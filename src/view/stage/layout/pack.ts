/** Packs rectangles side by side without overlap, each as near as possible to its preferred position. */
import { clamp, type Point, type Rect } from './geometry.ts';

export interface Parcel {
  readonly width: number;
  readonly height: number;
  /** The preferred centre. */
  readonly wanted: Point;
  /** How strongly the rectangle resists being pushed aside. */
  readonly weight: number;
}

const ROW_GAP = 6;

/** Returns the centre nearest to the preferred one at which the rectangle lies in `area`. */
export function keptIn({ width, height, wanted }: Parcel, area: Rect): Point {
  return {
    x: clamp(wanted.x, area.left + width / 2, area.right - width / 2),
    y: clamp(wanted.y, area.top + height / 2, area.bottom - height / 2),
  };
}

/** Returns the rectangles' centres, in the given order and in at most `rowsMax` rows; `null` if they do not fit. */
export function setInRows(parcels: readonly Parcel[], area: Rect, gap: number, rowsMax: number): Point[] | null {
  const rows: Parcel[][] = [];
  let free = 0;
  for (const parcel of parcels) {
    if (parcel.width > free) {
      rows.push([]);
      free = area.right - area.left;
    }
    if (parcel.width > free) return null;
    rows.at(-1)!.push(parcel);
    free -= parcel.width + gap;
  }
  const heights = rows.map((row) => Math.max(...row.map(({ height }) => height)));
  const spare = heights.reduce((left, height) => left - height, area.bottom - area.top - ROW_GAP * (rows.length - 1));
  if (rows.length > rowsMax || spare < -0.1) return null;
  let bottom = area.top - ROW_GAP;
  return rows.flatMap((row, i) => {
    const top = bottom + ROW_GAP;
    bottom = top + heights[i]! + spare / rows.length;
    return setInRow(row, { ...area, top, bottom }, gap);
  });
}

/** Neighbours that would overlap move as one block, to the weighted mean of their preferences (pool adjacent violators). */
function setInRow(row: readonly Parcel[], area: Rect, gap: number): Point[] {
  // `shift` is the distance from where a block would stand if the row were packed against the left edge.
  const blocks: { shift: number; weight: number; count: number }[] = [];
  let edge = area.left;
  const packed = row.map((parcel) => {
    const x = edge + parcel.width / 2;
    edge += parcel.width + gap;
    const block = { shift: keptIn(parcel, area).x - x, weight: parcel.weight, count: 1 };
    while (blocks.length > 0 && blocks.at(-1)!.shift > block.shift) {
      const { shift, weight, count } = blocks.pop()!;
      block.shift = (block.shift * block.weight + shift * weight) / (block.weight + weight);
      block.weight += weight;
      block.count += count;
    }
    blocks.push(block);
    return x;
  });
  return blocks
    .flatMap(({ shift, count }) => Array<number>(count).fill(clamp(shift, 0, area.right - edge + gap)))
    .map((shift, i) => ({ x: packed[i]! + shift, y: keptIn(row[i]!, area).y }));
}
