/** Arranges two islands that share nodes: one side, the shared nodes and the other side, in a row. Offsets are in px. */
import { serversAmong, type Bridge } from '#cluster/network/bridges.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { placeClients } from './client-placement.ts';
import { boundingBox, clamp, middleOf, shifted } from './geometry.ts';
import type { NodeLook } from './look.ts';
import { rectsOf, type Resident } from './plate.ts';
import { ringOf, type Ring, type RingSite, type RingStyle } from './ring.ts';
import { padded } from './shore.ts';

/** A side of up to this many servers is a column, whose plates face away from the bridge. */
const COLUMN_MAX = 3;
/** The least gap between rows, px. */
const ROW_GAP = 8;
const CLIENTS_PER_ROW = 3;
/** *Heal* stands under the shared nodes, and is higher than a caption by this much, px. */
const HEAL_OVERHANG = 10;

/** Lays out a bridge with its first side on the left; `null` if it does not fit the site in this style. */
export function bridgeRing({ sides, shared }: Bridge, style: RingStyle, whole: RingSite): Ring | null {
  const { look, spread } = style;
  const site = { ...whole, height: whole.height - HEAL_OVERHANG, loneSide: 'below' } as const;
  const left = columnOf(sides[0], -1, style, site) ?? ringOf(sides[0], style, site);
  const middle = left && (stackOf(shared, look, site) ?? ringOf(shared, style, site));
  const right = middle && (columnOf(sides[1], 1, style, site) ?? ringOf(sides[1], style, site));
  if (left === null || middle === null || right === null) return null;
  const gap = Math.max(0, spread - 1) * look.radius;
  const half = Math.max(...[left, middle, right].map(({ box }) => box.bottom - box.top)) / 2;
  // As far as their plates allow, the shared servers stand in the middle of the row.
  const ys = middle.places.flatMap(({ node, y }) => (isClient(node) ? [] : y));
  const dy = clamp(-(Math.min(...ys) + Math.max(...ys)) / 2, -half - middle.box.top, half - middle.box.bottom);
  const parts = [
    moved(left, middle.box.left - gap - left.box.right),
    moved(middle, 0, dy),
    moved(right, middle.box.right + gap - right.box.left),
  ];
  const box = boundingBox(parts.map((part) => part.box));
  if (box.right - box.left > site.width) return null;
  return {
    places: parts.flatMap(({ places }) => places),
    box: { ...box, bottom: box.bottom + HEAL_OVERHANG },
    bridge: {
      sides: [
        { ...box, right: middle.box.left },
        { ...box, left: middle.box.right },
      ],
      shared: { ...box, left: middle.box.left, right: middle.box.right },
    },
  };
}

function moved({ places, box }: Ring, dx: number, dy = -middleOf(box).y): Ring {
  return { places: places.map((one) => ({ ...one, x: one.x + dx, y: one.y + dy })), box: shifted(box, dx, dy) };
}

/** @param way -1 for the left side, 1 for the right */
function columnOf(nodes: readonly NodeId[], way: -1 | 1, { look, spread, upright }: RingStyle, site: RingSite) {
  const servers = serversAmong(nodes);
  const { length } = servers;
  if (length > COLUMN_MAX || (upright && length > 1)) return null;
  const inner = { width: site.width, height: site.height - 2 * look.pad };
  const row =
    Math.max(look.radius, look.plateHeight / 2) + Math.max(look.radius + look.footHeight, look.plateHeight / 2);
  const step = Math.min(row + Math.max(ROW_GAP, spread * look.radius), (inner.height - row) / Math.max(1, length - 1));
  if (length > 1 && step < row + ROW_GAP) return null;
  const places = servers.map((node, i): Resident => {
    // The middle one of three steps back, or the link between the other two would run through it.
    const x = length === 3 && i === 1 ? way * 2 * look.radius : 0;
    return { node, x, y: (i - (length - 1) / 2) * step, side: upright ? 'below' : way < 0 ? 'left' : 'right' };
  });
  const clients = placeClients(nodes.filter(isClient), places, look, inner, site.regions, way);
  return clients && fitted([...places, ...clients], look, site);
}

/** Stacks the shared nodes, with the clients on top, which keeps them off the links to the sides. */
function stackOf(nodes: readonly NodeId[], look: NodeLook, site: RingSite): Ring | null {
  const [servers, clients] = [serversAmong(nodes), nodes.filter(isClient)];
  if (servers.length > 2) return null;
  const rows = servers.map((node) => [node]);
  for (let end = clients.length; end > 0; end -= CLIENTS_PER_ROW)
    rows.unshift(clients.slice(Math.max(0, end - CLIENTS_PER_ROW), end));
  let top = 0;
  const places = rows.flatMap((row) => {
    const side = servers.length === 2 && row[0] === servers[0] ? 'above' : 'below';
    const own = boundingBox(rectsOf(look, { node: row[0]!, x: 0, y: 0, side }));
    const y = top - own.top;
    top = y + own.bottom + Math.max(2 * ROW_GAP, 0.7 * look.radius);
    const step = own.right - own.left + ROW_GAP;
    return row.map((node, i): Resident => ({ node, x: (i - (row.length - 1) / 2) * step, y, side }));
  });
  return fitted(places, look, site);
}

function fitted(places: readonly Resident[], look: NodeLook, site: RingSite): Ring | null {
  const box = padded(boundingBox(places.flatMap((place) => rectsOf(look, place))), look);
  return box.bottom - box.top > site.height + 0.01 ? null : { places, box };
}
