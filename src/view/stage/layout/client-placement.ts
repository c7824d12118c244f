/** Places an island's clients left and right of its servers, where they enlarge it least. Offsets are in px. */
import { regionOf, type Region } from '#cluster/network/regions.ts';
import { CLIENT_FIRST, type NodeId } from '#protocols/kit/protocol.ts';
import { boundingBox, shifted } from './geometry.ts';
import type { NodeLook } from './look.ts';
import { discRect, rectsOf, type Resident } from './plate.ts';

/** The distance between the heights that are tried. */
const STEP = 4;
/** The least gap beside a client, and around its square: room for timer rings and badges. */
const CLEARANCE = 6;
/** The costs of a position, relative to one px of the island's width. */
const COST = { height: 1.5, offCentre: 0.1, otherSide: 120, fromRegion: 3 };

/**
 * Returns the clients' places; `null` as soon as servers and clients together are wider than `width`.
 * @param only keeps the clients on the left (-1) or on the right (1)
 */
export function placeClients(
  clients: readonly NodeId[],
  servers: readonly Resident[],
  look: NodeLook,
  { width, height }: { readonly width: number; readonly height: number },
  regions: readonly Region[],
  only?: -1 | 1,
): Resident[] | null {
  const taken = servers.flatMap((place) => rectsOf(look, place));
  // A client among the servers would look like part of a quorum.
  const ring = Math.max(
    0,
    ...servers.map((place) => discRect(look, place).right + (look.plateWidth === 0 ? look.pad : CLEARANCE)),
  );
  const below = look.plateWidth === 0 ? CLEARANCE : 0;
  const places: Resident[] = [];
  for (const node of clients) {
    let best: Resident = { node, x: 0, y: 0, side: 'below' };
    const own = boundingBox(rectsOf(look, best));
    const local = servers.filter((server) => regionOf(regions, node)?.nodes.includes(server.node));
    const box = boundingBox(taken.length === 0 ? [own] : taken);
    if (box.right - box.left > width) return null;
    const preferred = (node - CLIENT_FIRST) % 2 === 0 ? -1 : 1;
    const steps = Math.ceil((box.bottom - box.top + own.bottom - own.top) / STEP);
    let least = Infinity;
    for (let y = -steps * STEP; y <= steps * STEP; y += STEP) {
      const high = Math.max(box.bottom, y + own.bottom) - Math.min(box.top, y + own.top);
      if (high > height + 0.01 && y !== 0) continue;
      for (const way of only === undefined ? [preferred, -preferred] : [only]) {
        let edge = ring || -Infinity;
        for (const { left, top, right, bottom } of taken)
          if (top < y + own.bottom + below && bottom > y + own.top - CLEARANCE)
            edge = Math.max(edge, way > 0 ? right : -left);
        const x = way * Math.max(0, edge + CLEARANCE + own.right);
        const wide = Math.max(box.right, x + own.right) - Math.min(box.left, x + own.left);
        const astray =
          local.length > 0
            ? COST.fromRegion * Math.min(...local.map((server) => Math.hypot(server.x - x, server.y - y)))
            : COST.otherSide * Number(way !== preferred);
        const cost = wide + COST.height * high + COST.offCentre * (Math.abs(x) + Math.abs(y)) + astray;
        if (cost < least - 1e-6) [least, best] = [cost, { node, x, y, side: 'below' }];
      }
    }
    taken.push(shifted(own, best.x, best.y));
    places.push(best);
  }
  return places;
}
