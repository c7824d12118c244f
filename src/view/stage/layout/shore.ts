/**
 * An island's shore: the convex outline around its discs and plates, stored as a *support function* (its distance from
 * the origin in each of `DIRECTIONS` directions, px). Interpolating two of them morphs the shape (a Minkowski sum),
 * which animates a node leaving or joining.
 */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Point, Rect } from './geometry.ts';
import type { NodeLook } from './look.ts';
import { footRect, plateRect, reachOf, type Resident } from './plate.ts';

export const DIRECTIONS = 72;

const cosines = Float64Array.from({ length: DIRECTIONS }, (_, i) => Math.cos((i / DIRECTIONS) * 2 * Math.PI));
const sines = Float64Array.from({ length: DIRECTIONS }, (_, i) => Math.sin((i / DIRECTIONS) * 2 * Math.PI));
/** How far a rectangle's outline recedes in each direction, per px of its corners' radius. */
const roundings = cosines.map((c, i) => Math.abs(c) + Math.abs(sines[i]!) - 1);
const STEP_SINE = Math.sin((2 * Math.PI) / DIRECTIONS);

export type { Resident };

/** The largest radius of an island's corners, in disc radii. */
const CORNER_MAX = 3;
const tight = new Float64Array(DIRECTIONS);

/** Returns the box of an island with these contents. */
export function padded({ left, top, right, bottom }: Rect, { pad, plateWidth }: NodeLook): Rect {
  const side = plateWidth === 0 ? pad : 1.25 * pad;
  return { left: left - side, top: top - pad, right: right + side, bottom: bottom + pad };
}

/**
 * Writes the outline around the residents (at least one) into `out`.
 * @param radius the current disc radius
 * @param full whether to expand the outline to a rounded rectangle instead of following the residents
 * @param partners the residents of an island that overlaps this one. Both outlines get the same top and bottom
 */
export function outline(
  residents: readonly Resident[],
  look: NodeLook,
  radius: number,
  out: Float64Array,
  full = true,
  partners: readonly Resident[] = [],
): void {
  tighten(partners, look, radius, 0);
  const level = boxOf(tight);
  tighten(residents, look, radius, full ? 2 * look.pad : 0);
  if (!full) return out.set(tight.map((reach) => reach + look.pad));
  const own = boxOf(tight);
  const box = { ...own, top: Math.min(own.top, level.top), bottom: Math.max(own.bottom, level.bottom) };
  const { left, top, right, bottom } = padded(box, look);
  // The corners are as round as the contents allow.
  let corner = Math.min(CORNER_MAX * radius, (right - left) / 2, (bottom - top) / 2);
  for (let i = 0; i < DIRECTIONS; i++) {
    out[i] = (cosines[i]! > 0 ? right : left) * cosines[i]! + (sines[i]! > 0 ? bottom : top) * sines[i]!;
    if (roundings[i]! > 1e-6) corner = Math.min(corner, (out[i]! - tight[i]!) / roundings[i]!);
  }
  for (let i = 0; i < DIRECTIONS; i++) out[i] = out[i]! - corner * roundings[i]!;
}

/** @param rim squares the discs off by this many px, which keeps their badges away from a rounded corner */
function tighten(residents: readonly Resident[], look: NodeLook, radius: number, rim: number): void {
  tight.fill(-Infinity);
  for (const resident of residents) {
    const { x, y } = resident;
    const rects = [footRect(look, resident, radius), plateRect(look, resident, radius)].filter((one) => one !== null);
    const disc = reachOf(resident.node, radius);
    for (let i = 0; i < DIRECTIONS; i++) {
      const c = cosines[i]!;
      const s = sines[i]!;
      let reach = x * c + y * s + disc + rim * roundings[i]!;
      for (const rect of rects)
        reach = Math.max(reach, (c >= 0 ? rect.right : rect.left) * c + (s >= 0 ? rect.bottom : rect.top) * s);
      if (reach > tight[i]!) tight[i] = reach;
    }
  }
}

export function boxOf(shore: Float64Array): Rect {
  const quarter = DIRECTIONS / 4;
  return { left: -shore[2 * quarter]!, top: -shore[3 * quarter]!, right: shore[0]!, bottom: shore[quarter]! };
}

/** Returns how far `p` lies outside the outline, px; negative if it lies within. */
export function distanceFrom(shore: Float64Array, p: Point): number {
  return Math.max(...shore.map((reach, i) => p.x * cosines[i]! + p.y * sines[i]! - reach));
}

/** Whether `p` lies within the outline, or at most `margin` outside. */
export function contains(shore: Float64Array, p: Point, margin = 0): boolean {
  for (let i = 0; i < DIRECTIONS; i++) if (p.x * cosines[i]! + p.y * sines[i]! > shore[i]! + margin) return false;
  return true;
}

/**
 * Moves `shore` towards `target` by the fraction `part`.
 * @returns the largest remaining distance
 */
export function blend(shore: Float64Array, target: Float64Array, part: number): number {
  let left = 0;
  for (let i = 0; i < DIRECTIONS; i++) {
    const gap = target[i]! - shore[i]!;
    shore[i] = shore[i]! + gap * part;
    left = Math.max(left, Math.abs(gap) * (1 - part));
  }
  return left;
}

export function shorePath(shore: Float64Array): string {
  let path = '';
  let previous = vertex(shore, DIRECTIONS - 1);
  for (let i = 0; i < DIRECTIONS; i++) {
    const next = vertex(shore, i);
    const knot = `${tenth((previous.x + next.x) / 2)} ${tenth((previous.y + next.y) / 2)}`;
    path += i === 0 ? `M${knot}` : `Q${tenth(previous.x)} ${tenth(previous.y)} ${knot}`;
    previous = next;
  }
  const first = vertex(shore, 0);
  const last = vertex(shore, DIRECTIONS - 1);
  return `${path}Q${tenth(last.x)} ${tenth(last.y)} ${tenth((last.x + first.x) / 2)} ${tenth((last.y + first.y) / 2)}Z`;
}

/** Returns the caption's anchor: the middle of the island's lower edge, without the part that `partner` overlaps. */
export function footOf(shore: Float64Array, partner?: Float64Array): Point {
  const { left, right, bottom } = boxOf(shore);
  const other = partner && boxOf(partner);
  if (other === undefined) return { x: (left + right) / 2, y: bottom };
  const isLeft = left + right < other.left + other.right;
  return {
    x: isLeft ? (left + Math.max(left, other.left)) / 2 : (Math.min(right, other.right) + right) / 2,
    y: bottom,
  };
}

/** Returns the shore of an island at rest, or of those of its nodes that stay while others are dragged. */
export function shoreAround(
  { look, nodes: places }: { readonly look: NodeLook; readonly nodes: ReadonlyMap<NodeId, Omit<Resident, 'node'>> },
  nodes: readonly NodeId[],
  partners: readonly NodeId[] = [],
): Float64Array {
  const residents = (some: readonly NodeId[]): Resident[] =>
    some.filter((node) => places.has(node)).map((node) => ({ node, ...places.get(node)! }));
  const shore = new Float64Array(DIRECTIONS);
  outline(residents(nodes), look, look.radius, shore, true, residents(partners));
  return shore;
}

function vertex(shore: Float64Array, i: number): Point {
  const j = (i + 1) % DIRECTIONS;
  return {
    x: (shore[i]! * sines[j]! - shore[j]! * sines[i]!) / STEP_SINE,
    y: (shore[j]! * cosines[i]! - shore[i]! * cosines[j]!) / STEP_SINE,
  };
}

function tenth(value: number): number {
  return Math.round(value * 10) / 10;
}
