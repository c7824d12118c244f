/** The geometry of one actor, in px: its disc or square, the foot below it, and the plate of text beside it. */
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { shifted, squareAround, type Rect } from './geometry.ts';
import type { NodeLook } from './look.ts';

/** The side of a node on which its label is: outwards, so that no link crosses it. A client's label is below. */
export type Side = 'above' | 'below' | 'left' | 'right';

/** Half the side of a client's square, as a share of the disc radius, and its minimum in px. */
const CLIENT_SHARE = 0.54;
const CLIENT_LEAST = 12;

/** The width of the line below a client, in font sizes. */
const CLIENT_EMS = 6.2;
/** The gap between a foot and a plate below it. */
const FOOT_GAP = 3;

interface ActorPosition {
  readonly node: NodeId;
  readonly x: number;
  readonly y: number;
}

export interface Resident extends ActorPosition {
  readonly side: Side;
}

export function reachOf(node: NodeId, radius: number): number {
  return isClient(node) ? Math.max(CLIENT_LEAST, CLIENT_SHARE * radius) : radius;
}

export function discRect(look: NodeLook, place: ActorPosition): Rect {
  return squareAround(place, reachOf(place.node, look.radius));
}

/** Returns the room for a server's ribbon or tag, or null if there is none. */
export function footRect(look: NodeLook, { node, x, y }: ActorPosition, radius = look.radius): Rect | null {
  if (isClient(node) || look.footHeight === 0) return null;
  const top = y + radius;
  return { left: x - look.footWidth / 2, top, right: x + look.footWidth / 2, bottom: top + look.footHeight };
}

/** Returns how far a plate below its disc moves down to clear the foot. */
export function plateDrop({ footHeight, plateGap }: NodeLook, node?: NodeId): number {
  return node !== undefined && isClient(node) ? 0 : Math.max(0, footHeight + FOOT_GAP - plateGap);
}

/**
 * Returns an actor's plate, or null if the look has none.
 * @param radius the current disc radius
 */
export function plateRect(look: NodeLook, place: Resident, radius = look.radius): Rect | null {
  const own = plateSize(look, place.node);
  if (own.width === 0) return null;
  const out = reachOf(place.node, radius) + own.gap;
  const w = own.width;
  const h = own.height;
  const at = {
    above: { left: -w / 2, top: -out - h },
    below: { left: -w / 2, top: out + plateDrop(look, place.node) },
    left: { left: -out - w, top: -h / 2 },
    right: { left: out, top: -h / 2 },
  }[place.side];
  return shifted({ left: at.left, top: at.top, right: at.left + w, bottom: at.top + h }, place.x, place.y);
}

export function plateSize(look: NodeLook, node: NodeId): { width: number; height: number; gap: number } {
  return isClient(node) && look.plateWidth > 0
    ? { width: CLIENT_EMS * look.fontSize, height: look.lineHeight, gap: 8 }
    : { width: look.plateWidth, height: look.plateHeight, gap: look.plateGap };
}

/** Returns an actor's disc, followed by its foot and its plate if it has them. */
export function rectsOf(look: NodeLook, place: Resident): Rect[] {
  return [discRect(look, place), footRect(look, place), plateRect(look, place)].filter((rect) => rect !== null);
}
