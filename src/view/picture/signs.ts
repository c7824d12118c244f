import type { MessageKind } from '#protocols/kit/protocol.ts';

export type PacketShape = MessageKind['shape'];

/** Each polygon's corners at radius 1, scaled to look equally large. */
const corners: Record<Exclude<PacketShape, 'circle'>, readonly (readonly [number, number])[]> = {
  square: [
    [-0.86, -0.86],
    [0.86, -0.86],
    [0.86, 0.86],
    [-0.86, 0.86],
  ],
  diamond: [
    [0, -1.18],
    [1.18, 0],
    [0, 1.18],
    [-1.18, 0],
  ],
  triangle: [
    [0, -1.2],
    [1.16, 0.82],
    [-1.16, 0.82],
  ],
  hexagon: [
    [-0.54, -0.94],
    [0.54, -0.94],
    [1.08, 0],
    [0.54, 0.94],
    [-0.54, 0.94],
    [-1.08, 0],
  ],
  cross: [
    [-0.36, -0.98],
    [0.36, -0.98],
    [0.36, -0.36],
    [0.98, -0.36],
    [0.98, 0.36],
    [0.36, 0.36],
    [0.36, 0.98],
    [-0.36, 0.98],
    [-0.36, 0.36],
    [-0.98, 0.36],
    [-0.98, -0.36],
    [-0.36, -0.36],
  ],
};

const DIAGONAL = Math.SQRT1_2;

/** Returns the shape's SVG path, centred on the origin. `radius` is in px. */
export function shapePath(shape: PacketShape, radius: number): string {
  const r = round(radius);
  if (shape === 'circle') return `M${-r} 0A${r} ${r} 0 1 1 ${r} 0A${r} ${r} 0 1 1 ${-r} 0Z`;
  const points = corners[shape].map(([x, y]) => {
    const [px, py] = shape === 'cross' ? [(x - y) * DIAGONAL, (x + y) * DIAGONAL] : [x, y];
    return `${round(px * radius)} ${round(py * radius)}`;
  });
  return `M${points.join('L')}Z`;
}

/** Returns the letter's offset below the centre, in radii. */
export function letterDrop(shape: PacketShape): number {
  return shape === 'triangle' ? 0.22 : 0.04;
}

/** Whether the shape is drawn with a letter. A cross (a refusal) needs none. */
export function hasLetter(shape: PacketShape): boolean {
  return shape !== 'cross';
}

/** Phase 1 messages are hollow, unless marked `solid`. */
export function isHollow({ family, solid }: MessageKind): boolean {
  return family === 'phase1' && solid !== true;
}

function round(value: number): number {
  return Math.round(value * 100) / 100;
}
