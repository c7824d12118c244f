/** Arranges an island's servers in a ring, with its clients outside. Offsets are in px from the ring's centre. */
import type { Region } from '#cluster/network/regions.ts';
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { placeClients } from './client-placement.ts';
import { boundingBox, clamp, overlaps, type Point, type Rect } from './geometry.ts';
import type { NodeLook } from './look.ts';
import { discRect, footRect, plateDrop, plateRect, rectsOf, type Resident, type Side } from './plate.ts';
import { padded } from './shore.ts';

export interface Ring {
  readonly places: readonly Resident[];
  readonly box: Rect;
  /** If it holds two islands that share nodes, the boxes of their parts. These are equally high, and touch. */
  readonly bridge?: { readonly sides: readonly [Rect, Rect]; readonly shared: Rect };
}

export interface RingStyle {
  readonly look: NodeLook;
  /** The preferred gap between neighbouring discs, in radii. */
  readonly spread: number;
  /** Whether plates stand above and below the ring, which saves width, instead of beside it, which saves height. */
  readonly upright: boolean;
}

export interface RingSite {
  readonly regions: readonly Region[];
  /** The greatest size of the island, px. */
  readonly width: number;
  readonly height: number;
  /** The side of a single server's plate. */
  readonly loneSide: Side;
}

/** The least gap around a plate, px, and between two discs, in radii. */
const CLEARANCE = 3;
const DISC_GAP = 0.55;
/** The factors by which a ring is widened until nothing overlaps. */
const WIDENINGS = [1, 1.12, 1.25, 1.4, 1.6, 1.9];
/** A ring's height as a share of its width, if there is room. */
const FLATNESS = 0.85;
/** A larger ring is spaced by arc length, because equal angles would crowd the ends of a flat ellipse. */
const POLYGON_MAX = 7;
const SAMPLES = 48;

/** Lays out one island, clockwise in the order of `nodes`; `null` if it does not fit the site in this style. */
export function ringOf(nodes: readonly NodeId[], style: RingStyle, site: RingSite): Ring | null {
  const { look } = style;
  const servers = serverRing(
    nodes.filter((node) => !isClient(node)),
    style,
    site,
  );
  if (servers === null) return null;
  const inner = { width: site.width - 2 * look.pad, height: site.height - 2 * look.pad };
  const clients = placeClients(nodes.filter(isClient), servers, look, inner, site.regions);
  if (clients === null) return null;
  const places = [...servers, ...clients];
  const box = padded(boundingBox(places.flatMap((place) => rectsOf(look, place))), look);
  return box.right - box.left > site.width || box.bottom - box.top > site.height + 0.01 ? null : { places, box };
}

/** Lays out an island without plates in at most `rowsMax` rows, which takes less room than a ring. */
export function blockOf(nodes: readonly NodeId[], look: NodeLook, rowsMax: number, spread = DISC_GAP): Ring {
  const step = (2 + DISC_GAP) * look.radius;
  const columns = Math.ceil(nodes.length / rowsMax);
  const rows = Math.ceil(nodes.length / columns);
  const places = nodes.map((node, i): Resident => {
    const [column, row] = [i % columns, Math.floor(i / columns)];
    return {
      node,
      x: (column - (columns - 1) / 2) * (2 + spread) * look.radius,
      y: (row - (rows - 1) / 2) * step,
      side: 'below',
    };
  });
  return { places, box: padded(boundingBox(places.flatMap((place) => rectsOf(look, place))), look) };
}

/** Multiplies an island's distances by `scale`. Its discs keep their size. */
export function shrunk({ places, box, bridge }: Ring, scale: number): Ring {
  const scaled = ({ left, top, right, bottom }: Rect): Rect => ({
    left: left * scale,
    top: top * scale,
    right: right * scale,
    bottom: bottom * scale,
  });
  return {
    places: places.map((place) => ({ ...place, x: place.x * scale, y: place.y * scale })),
    box: scaled(box),
    ...(bridge && {
      bridge: { sides: [scaled(bridge.sides[0]), scaled(bridge.sides[1])], shared: scaled(bridge.shared) },
    }),
  };
}

/** Returns the place of a ring's node in turns. An even ring has a flat top, which makes it lower. */
export function turnOf(index: number, count: number): number {
  return (index - (count % 2 === 0 && count > 2 ? 0.5 : 0)) / count;
}

/**
 * Orders an island's nodes so that its servers stay near their places in the whole cluster. Clients come last.
 * @param home each server's place in the unpartitioned ring, in turns clockwise from the top
 */
export function inRingOrder(nodes: readonly NodeId[], home: ReadonlyMap<NodeId, number>): readonly NodeId[] {
  const sorted = nodes.filter((node) => !isClient(node)).sort((a, b) => home.get(a)! - home.get(b)!);
  const nearness = (order: readonly NodeId[]): number =>
    order.reduce((sum, node, i) => sum + Math.cos(2 * Math.PI * (turnOf(i, order.length) - home.get(node)!)), 0);
  // The epsilon breaks ties in favour of the first rotation, regardless of rounding.
  return sorted
    .map((_, shift) => [...sorted.slice(shift), ...sorted.slice(0, shift)])
    .reduce((best, order) => (nearness(order) > nearness(best) + 1e-6 ? order : best), sorted)
    .concat(nodes.filter(isClient));
}

function serverRing(nodes: readonly NodeId[], style: RingStyle, site: RingSite): readonly Resident[] | null {
  const { look, spread, upright } = style;
  const count = nodes.length;
  if (count <= 1) return nodes.map((node) => ({ node, x: 0, y: 0, side: site.loneSide }));
  // With upright plates, a pair stands side by side, which also fits the lowest stage.
  if (count === 2 && upright) {
    const x = Math.max(look.radius * (2 + spread), Math.max(look.plateWidth, look.footWidth) + 2 * CLEARANCE) / 2;
    return nodes.map((node, i) => ({ node, x: i === 0 ? -x : x, y: 0, side: 'below' }));
  }
  const overhang = Math.max(0, look.plateHeight / 2 - look.radius);
  const plate = upright ? look.plateGap + look.plateHeight : overhang;
  const round = (look.radius * (2 + spread)) / (2 * Math.sin(Math.PI / count));
  const foot = upright ? plateDrop(look) : Math.max(0, look.footHeight - overhang);
  const between = site.height - 2 * (look.pad + look.radius + plate) - foot;
  // A plate above its apex would flatten a triangle on a low stage, and there is room beside the apex.
  const isApexBeside = upright && count === 3 && spread > 1 && between < 1.5 * FLATNESS * round;
  const span = between + (isApexBeside ? plate - overhang : 0);
  if (between < (count === 3 ? 1 : 2 + DISC_GAP) * look.radius) return null;
  if (count === 2) {
    // A staggered pair fills its island evenly, with one plate on each side.
    const apart = Math.min(span, look.radius * (2 + Math.min(spread, 2)) + look.footHeight);
    if (apart < 2 * look.radius + look.footHeight + overhang + CLEARANCE) return null;
    const [x, y] = [look.plateWidth / 3, apart / 2];
    return [
      { node: nodes[0]!, x: -x, y: -y, side: 'right' },
      { node: nodes[1]!, x, y, side: 'left' },
    ];
  }
  const ry = Math.min(Math.max(FLATNESS * round, 1.5 * look.radius), count > POLYGON_MAX ? 0.53 * span : Infinity);
  // A large ring keeps its circumference when it is flattened.
  const rx = count > POLYGON_MAX ? Math.sqrt(2 * round ** 2 - ry ** 2) : round;
  for (const widening of WIDENINGS) {
    if (count > POLYGON_MAX && 2 * (rx * widening + look.radius) > site.width) break;
    const points = onEllipse(count, rx * widening, ry);
    const [top, bottom] = [points[0]!.y, Math.max(...points.map(({ y }) => y))];
    const squeeze = Math.min(1, span / (bottom - top));
    const discs = points.map(({ x, y }, i) => ({ node: nodes[i]!, x, y: (y - (top + bottom) / 2) * squeeze }));
    const places = withPlates(discs, style, isApexBeside);
    if (places !== null) return places;
  }
  return null;
}

function onEllipse(count: number, rx: number, ry: number): Point[] {
  const at = (turn: number): Point => ({ x: rx * Math.sin(2 * Math.PI * turn), y: -ry * Math.cos(2 * Math.PI * turn) });
  const turns = Array.from({ length: count }, (_, i) => turnOf(i, count));
  if (count <= POLYGON_MAX) return turns.map(at);
  const lengths = [0];
  for (let i = 0; i < SAMPLES; i++) {
    const angle = (2 * Math.PI * (i + 0.5)) / SAMPLES;
    lengths.push(lengths[i]! + Math.sqrt((rx * Math.cos(angle)) ** 2 + (ry * Math.sin(angle)) ** 2));
  }
  return turns.map((turn) => {
    const wanted = lengths[SAMPLES]! * ((turn + 1) % 1);
    const i = lengths.findLastIndex((length) => length <= wanted);
    return at((i + (wanted - lengths[i]!) / (lengths[i + 1]! - lengths[i]!)) / SAMPLES);
  });
}

/** Gives each plate a free side, outside the ring if possible; `null` if discs, feet or plates would overlap. */
function withPlates(
  discs: readonly Omit<Resident, 'side'>[],
  { look, upright }: RingStyle,
  isApexBeside: boolean,
): Resident[] | null {
  const isNearNext = (a: Point, i: number): boolean =>
    Math.hypot(a.x - discs.at(i - 1)!.x, a.y - discs.at(i - 1)!.y) < (2 + DISC_GAP) * look.radius;
  // In a flat ring, a disc can also meet the one across from it.
  const touches = (a: Point, i: number): boolean =>
    discs.some((b, j) => j < i && Math.hypot(a.x - b.x, a.y - b.y) < 2 * look.radius + CLEARANCE);
  if (discs.some(isNearNext) || discs.some(touches)) return null;
  const taken = discs.map((disc) => discRect(look, disc));
  const feet = discs.map((disc) => footRect(look, disc));
  for (const [i, foot] of feet.entries()) {
    if (foot === null) continue;
    const meetsDisc = ({ x, y }: Point, j: number): boolean =>
      j !== i &&
      Math.hypot(x - clamp(x, foot.left, foot.right), y - clamp(y, foot.top, foot.bottom)) <
        look.radius + 2 * CLEARANCE;
    if (discs.some(meetsDisc) || taken.slice(discs.length).some((rect) => overlaps(foot, rect, CLEARANCE))) return null;
    taken.push(foot);
  }
  const places: Resident[] = [];
  for (const [i, disc] of discs.entries()) {
    const at = (side: Side): Resident => ({ node: disc.node, x: disc.x, y: disc.y, side });
    const beside: Side = disc.x < -1 ? 'left' : 'right';
    const [outer, inner]: [Side, Side] = disc.y < 0 ? ['above', 'below'] : ['below', 'above'];
    const isUpright = upright && !(isApexBeside && disc === discs[0]);
    const sides = isUpright ? [outer, beside] : discs.length >= POLYGON_MAX ? [beside, inner] : [beside];
    const side = sides.find((one) => {
      const plate = plateRect(look, at(one));
      return plate === null || !taken.some((rect) => rect !== feet[i] && overlaps(plate, rect, CLEARANCE));
    });
    if (side === undefined) return null;
    places.push(at(side));
    if (look.plateWidth > 0) taken.push(plateRect(look, at(side))!);
  }
  return places;
}
