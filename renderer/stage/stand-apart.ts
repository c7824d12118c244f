/** Places for packets that stand still: each beside the nodes and the others, as near to its true place as can be. Pure; px. */
import { directionKey, isClient, type NodeId, type PacketWorld } from '../../src/contract/index.ts';
import type { Lanes } from './flight.ts';
import { clamp, type Point } from './geometry.ts';

/** An actor on the stage. */
export interface Disc extends Point {
  readonly node: NodeId;
  readonly reach: number;
}

export interface Standing {
  readonly packet: PacketWorld;
  /** Share of its lane. */
  readonly progress: number;
}

/** Packets that stand or fly side by side: so many at most, and so many radii apart. */
export const ABREAST_MAX = 3;
export const ABREAST_GAP = 2.1;
/** A packet is moved along its lane in steps of so many radii, and by so many of them at most. */
const STEP = 0.5;
const STEPS_MAX = 20;
/** Room for the rings around a disc; around a small one, a share of its radius. */
const RINGS = 12;
const RINGS_SHARE = 0.45;
/** Half the least width and half the height of the badge on the lower rim of a server. */
const BADGE = { x: 32, y: 10 } as const;

/** The ways to move a packet, in radii, the shortest first. It leaves its lane less readily than its place on it. */
const moves = Array.from({ length: ABREAST_MAX * (2 * STEPS_MAX + 1) }, (_, i) => ({
  along: (Math.floor(i / ABREAST_MAX) - STEPS_MAX) * STEP,
  aside: (i % ABREAST_MAX) * ABREAST_GAP,
})).sort((a, b) => Math.abs(a.along) + 2 * a.aside - (Math.abs(b.along) + 2 * b.aside));

/**
 * A packet stays in its half of the lane, and does not pass one that is before it there. Those that are held come first, the
 * oldest first, so that one that is to be pressed keeps its place.
 * @param radius of a packet
 * @returns the place of each; `null`: there is none
 */
export function standApart(standing: readonly Standing[], discs: readonly Disc[], lanes: Lanes, radius: number): (Point | null)[] {
  const places: (Point | null)[] = standing.map(() => null);
  const taken: Point[] = [];
  /** By lane, how far the last packet that is not held stands. */
  const reached = new Map<number, number>();
  const gap = ABREAST_GAP * radius - 0.01;
  const isFree = (at: Point): boolean => taken.every((other) => !isNear(at, other, gap)) && discs.every((disc) => !isOn(at, radius, disc));
  const spot = { x: 0, y: 0 };
  for (const i of [...standing.keys()].sort((a, b) => order(standing[a]!, standing[b]!))) {
    const { packet, progress } = standing[i]!;
    const { from, to, held } = packet;
    const lane = directionKey(from, to);
    const unit = radius / lanes.lengthOf(from, to);
    const least = Math.max(held ? 0 : (reached.get(lane) ?? 0), progress > 0.5 ? 0.5 - unit : 0);
    const most = held || progress > 0.5 ? 1 : 0.5 + unit;
    for (const { along, aside } of moves) {
      const share = progress + along * unit;
      if (share < least || share > most) continue;
      lanes.point(from, to, share, spot);
      lanes.aside(from, to, aside * radius, spot);
      if (!isFree(spot)) continue;
      taken.push((places[i] = { ...spot }));
      if (!held) reached.set(lane, share);
      break;
    }
  }
  return places;
}

function order(a: Standing, b: Standing): number {
  if (a.packet.held || b.packet.held) return Number(b.packet.held) - Number(a.packet.held) || a.packet.packet - b.packet.packet;
  return a.progress - b.progress || b.packet.due - a.packet.due;
}

function isOn(at: Point, radius: number, disc: Disc): boolean {
  if (isNear(at, disc, disc.reach + Math.min(RINGS, RINGS_SHARE * disc.reach) + radius)) return true;
  if (isClient(disc.node)) return false;
  const [half, rim] = [Math.max(BADGE.x, disc.reach), disc.y + disc.reach];
  return isNear(at, { x: clamp(at.x, disc.x - half, disc.x + half), y: clamp(at.y, rim - BADGE.y, rim + BADGE.y) }, radius);
}

function isNear(a: Point, b: Point, distance: number): boolean {
  return (a.x - b.x) ** 2 + (a.y - b.y) ** 2 < distance ** 2;
}
