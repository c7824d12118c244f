/** Draws the packets of an explanation as arrows along their lanes. A lost packet ends in a cross. */
import type { World } from '#cluster/world/world.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Flight } from '#view/picture/diagram/trace.ts';
import type { Lanes } from '#view/stage/layout/flight.ts';
import { clamp } from '#view/stage/layout/geometry.ts';
import type { SvgContext } from '#view/stage/paint/svg-context.ts';
import type { Palette } from '#view/stage/paint/palette.ts';
import { cargoInk } from '#view/picture/inks.ts';

export interface Arrow extends Pick<Flight, 'cargo'> {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The fraction of the path at which the packet was lost; `null` if it arrived. */
  readonly lostAt: number | null;
}

/** The most arrows drawn. More would be unreadable. */
const ARROWS_MAX = 60;
/** The number of straight segments that approximate a curved lane. */
const PIECES = 12;
const HEAD = 11;
const CROSS = 5;
/** The range of the lane, as fractions, that keeps a cross clear of both nodes. */
const LOST = { min: 0.25, max: 0.8 } as const;

/** Returns one arrow per distinct path, latest first. Skips packets still in flight after `seq` events. */
export function arrowsOf(flights: Iterable<Flight>, seq = Infinity): readonly Arrow[] {
  const ways = new Map<string, Arrow>();
  for (const { from, to, owner, cargo, fate, gone, endSeq } of [...flights].sort((a, b) => b.sentAt - a.sentAt)) {
    const isLost = fate === 'lost';
    const way = `${from} ${to} ${owner} ${isLost}`;
    if (from !== to && fate !== 'flying' && (endSeq ?? -1) < seq && !ways.has(way))
      ways.set(way, { from, to, cargo, lostAt: isLost ? gone : null });
  }
  return [...ways.values()].slice(0, ARROWS_MAX);
}

export function paintArrows(
  c: SvgContext,
  lanes: Lanes,
  world: World,
  arrows: readonly Arrow[],
  palette: Palette,
): void {
  if (arrows.length === 0) return;
  c.save();
  c.globalAlpha = 0.6;
  c.lineWidth = 3;
  for (const { from, to, cargo, lostAt } of arrows) {
    // A server that has since been removed has no lane.
    if (!world.nodes.has(from) || !world.nodes.has(to)) continue;
    c.strokeStyle = c.fillStyle = palette.colour(cargoInk(world, cargo));
    const spot = { x: 0, y: 0 };
    const end = lostAt === null ? Math.max(0, 1 - HEAD / lanes.lengthOf(from, to)) : clamp(lostAt, LOST.min, LOST.max);
    c.beginPath();
    for (let piece = 0; piece <= PIECES; piece++) {
      lanes.point(from, to, (end * piece) / PIECES, spot);
      c.lineTo(spot.x, spot.y);
    }
    const { x, y } = spot;
    for (const slope of lostAt === null ? [] : [CROSS, -CROSS]) {
      c.moveTo(x - CROSS, y - slope);
      c.lineTo(x + CROSS, y + slope);
    }
    c.stroke();
    if (lostAt !== null) continue;
    lanes.point(from, to, 1, spot);
    const [across, along] = [(spot.x - x) / 2, (spot.y - y) / 2];
    c.beginPath();
    c.moveTo(spot.x, spot.y);
    c.lineTo(x - along, y + across);
    c.lineTo(x + along, y - across);
    c.fill();
  }
  c.restore();
}
