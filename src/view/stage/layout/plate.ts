/** The geometry of one actor, in px: its disc or square, and the plate of text beside it. */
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
    below: { left: -w / 2, top: out },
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

/** Returns an actor's disc, followed by its plate if it has one. */
export function rectsOf(look: NodeLook, place: Resident): Rect[] {
  const plate = plateRect(look, place);
  return plate === null ? [discRect(look, place)] : [discRect(look, place), plate];
}
