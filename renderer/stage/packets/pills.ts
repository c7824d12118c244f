/**
 * Picks one packet of each broadcast to carry its label, as a pill. A pill can be as wide as the gap between two discs,
 * so it travels only the stretch of its lane on which it covers nothing. Sizes are in px.
 */
import { packetProgress, type PacketWorld } from '#cluster/world/world.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import { textWidth } from '#view/picture/shapes.ts';
import type { Lanes } from '#view/stage/layout/flight.ts';
import { clamp, overlaps, type Point, type Rect } from '#view/stage/layout/geometry.ts';
import type { PacketLabels } from './packet-text.ts';
import type { Disc } from './separate-packets.ts';

export const PILL = { height: 24, font: 14, padding: 5, widthMax: 270 };
const PILLS_MAX = 4;
/** The most packets of one broadcast for which room is sought. */
const TRIED_MAX = 8;
/** The number of steps in which a lane, or the time that two pills share, is searched. */
const STEPS = 24;
const GAP = 4;
/** During playback, a packet that has come further than this would show its label too briefly. */
const LATE = 0.4;
/** Placements, best first: the share of each disc's radius that stays clear, and the offset from the lane. */
const FITS = [
  { clear: 1, aside: 0 },
  { clear: 0.85, aside: 0 },
  { clear: 0.85, aside: 0.7 * PILL.height },
  { clear: 0.85, aside: -0.7 * PILL.height },
] as const;

/** A packet that must be labelled may also leave its lane this far. */
const WIDE_FITS = [...FITS, ...[1.3, -1.3, 2, -2].map((by) => ({ clear: 0.85, aside: by * PILL.height }))];

export interface Pill {
  readonly packet: PacketWorld;
  readonly text: string;
  readonly width: number;
  /** The pill's centre when the packet leaves, and when it arrives. */
  readonly start: Point;
  readonly end: Point;
}

export interface PillSpace {
  /** A new array whenever the lanes change. */
  readonly discs: readonly Disc[];
  /** The stage's width, if a pill can reach its edges, at 0 and there. */
  readonly width?: number;
  /** Returns the bounds of the stage's text. Called only when a pill is placed. */
  words(): readonly Rect[];
}

export function pillCentre({ packet, start, end }: Pill, at: number): Point {
  const progress = packetProgress(packet, at);
  return { x: start.x + (end.x - start.x) * progress, y: start.y + (end.y - start.y) * progress };
}

export function pillBox(pill: Pill, at: number): Rect {
  return boxAround(pillCentre(pill, at), pill.width);
}

export class Pills {
  private readonly lanes: Lanes;
  private readonly labels: PacketLabels;
  private readonly inkOf: (packet: PacketWorld) => string;
  private pills: Pill[] = [];
  /** The discs that `pills` avoid for their whole flight; `null` if they were placed for one paused moment. */
  private plannedFor: readonly Disc[] | null = null;
  private tried = new WeakSet<PacketWorld>();

  constructor(lanes: Lanes, labels: PacketLabels, inkOf: Pills['inkOf']) {
    this.lanes = lanes;
    this.labels = labels;
    this.inkOf = inkOf;
  }

  /** Returns the pills at `now` (µs). A packet keeps its pill for as long as there is room. */
  place(packets: readonly PacketWorld[], space: PillSpace, now: number, playing: boolean): readonly Pill[] {
    const carriers = new Set(this.pills.map(({ packet }) => packet.packet));
    if (!playing || this.plannedFor !== space.discs) [this.pills, this.tried] = [[], new WeakSet()];
    this.plannedFor = playing ? space.discs : null;
    this.pills = this.pills.filter(({ packet }) => packets.includes(packet));
    for (const packet of packets) {
      if (
        this.tried.has(packet) ||
        this.labels.reportOf(packet).length === 0 ||
        this.lanes.isCut(packet.from, packet.to)
      )
        continue;
      this.tried.add(packet);
      this.placeReport(packet, space, now, playing);
    }
    const priority = ({ packet, from, to }: PacketWorld): number =>
      carriers.has(packet) ? 2 : isClient(from) || isClient(to) ? 0 : 1;
    const fresh = packets
      .filter((packet) => !this.tried.has(packet) && !this.lanes.isCut(packet.from, packet.to))
      .filter((packet) => !playing || carriers.has(packet.packet) || packetProgress(packet, now) <= LATE)
      .sort((a, b) => priority(b) - priority(a) || b.due - a.due);
    const broadcastOf = (packet: PacketWorld): string => `${this.inkOf(packet)} ${this.labels.labelOf(packet)}`;
    for (const first of fresh) {
      if (this.pills.length >= PILLS_MAX) break;
      if (this.tried.has(first) || this.labels.labelOf(first) === '') continue;
      const isSame = (packet: PacketWorld): boolean =>
        packet.kind === first.kind && broadcastOf(packet) === broadcastOf(first);
      const broadcast = fresh.filter(isSame);
      for (const packet of broadcast) this.tried.add(packet);
      if (this.pills.some(({ packet }) => isSame(packet))) continue;
      for (const pill of this.candidates(broadcast.slice(0, TRIED_MAX), space, this.wordings(first, packets), FITS)) {
        if (this.pills.some((other) => meet(pill, other, now, playing))) continue;
        this.pills.push(pill);
        break;
      }
    }
    return this.pills;
  }

  /** Returns a packet's labels, longest first. In a duel its ballot stays to the last, since only that tells the rivals apart. */
  private wordings(packet: PacketWorld, all: readonly PacketWorld[]): string[] {
    const [label, rank] = [this.labels.labelOf(packet), this.labels.rankOf(packet)];
    const kind = this.labels.briefOf(packet);
    const hasRival = rank !== '' && all.some((other) => ![rank, ''].includes(this.labels.rankOf(other)));
    return hasRival ? [label, `${kind} ${rank}`, rank] : [label, kind];
  }

  /** Ordinary pills give way to a report. Without any room, its shortest wording stands on its lane all the same. */
  private placeReport(packet: PacketWorld, space: PillSpace, now: number, playing: boolean): void {
    const texts = this.labels.reportOf(packet).map(({ text }) => text);
    const reports = this.pills.filter((other) => this.labels.reportOf(other.packet).length > 0);
    let found: Pill | undefined;
    for (const pill of this.candidates([packet], space, texts, WIDE_FITS)) {
      if (reports.some((other) => meet(pill, other, now, playing))) continue;
      found = pill;
      break;
    }
    if (found === undefined) {
      // A second copy of a report that is in sight would only hide the first.
      if (reports.some((other) => this.labels.labelOf(other.packet) === this.labels.labelOf(packet))) return;
      const [{ x, y }, width] = [this.pointsOn(packet, 0)[STEPS / 3]!, widthOf(texts.at(-1)!)];
      const spot = { x: inSight(x, width, space), y };
      found = { packet, text: texts.at(-1)!, width, start: spot, end: spot };
    }
    const pill = found;
    this.pills = [...this.pills.filter((other) => reports.includes(other) || !meet(pill, other, now, playing)), pill];
  }

  /** Yields the pills that cover no node and no text, best first. @param texts the wordings, longest first */
  private *candidates(
    broadcast: readonly PacketWorld[],
    space: PillSpace,
    texts: readonly string[],
    fits: readonly { readonly clear: number; readonly aside: number }[],
  ): Generator<Pill> {
    const words = space.words();
    for (const text of new Set(texts)) {
      const width = widthOf(text);
      for (const { clear, aside } of fits) {
        const isFree = (box: Rect): boolean =>
          !space.discs.some((disc) => covers(box, disc, clear)) && !words.some((rect) => overlaps(box, rect));
        for (const packet of broadcast) {
          const stretch = longestRun(
            this.pointsOn(packet, aside),
            (point) => inSight(point.x, width, space) === point.x && isFree(boxAround(point, width)),
          );
          if (stretch.length === 0) continue;
          const pill = { packet, text, width, start: stretch[0]!, end: stretch.at(-1)! };
          const third = Math.floor(stretch.length / 3);
          yield pill;
          // Where lanes cross, a pill can still keep to one end of its own.
          if (clear < 1)
            yield* [
              { ...pill, end: stretch[third]! },
              { ...pill, start: stretch.at(-1 - third)! },
            ];
        }
      }
    }
  }

  /** A pill follows the straight link, not the lane's curve. */
  private pointsOn({ from, to }: PacketWorld, aside: number): Point[] {
    const [a, b] = [0, 1].map((progress): Point => {
      const point = { x: 0, y: 0 };
      this.lanes.point(from, to, progress, point);
      this.lanes.aside(from, to, aside, point);
      return point;
    }) as [Point, Point];
    return Array.from({ length: STEPS + 1 }, (_, i) => ({
      x: a.x + ((b.x - a.x) * i) / STEPS,
      y: a.y + ((b.y - a.y) * i) / STEPS,
    }));
  }
}

/** Returns the middle nearest to `x` at which a pill is not cut by the stage's edges. */
function inSight(x: number, width: number, space: PillSpace): number {
  return space.width === undefined ? x : clamp(x, width / 2, space.width - width / 2);
}

function widthOf(text: string): number {
  return Math.min(PILL.widthMax, Math.round(textWidth(text, PILL.font)) + 2 * PILL.padding);
}

function longestRun(points: readonly Point[], holds: (point: Point) => boolean): Point[] {
  let [best, run]: [Point[], Point[]] = [[], []];
  for (const point of points) {
    if (!holds(point)) run = [];
    else if (run.push(point) > best.length) best = run;
  }
  return best;
}

/** Whether two pills overlap now or, during playback, before the first of them arrives. */
function meet(a: Pill, b: Pill, now: number, playing: boolean): boolean {
  const arrivals = [a, b].flatMap(({ packet }) => (playing && !packet.held ? packet.due : []));
  const left = arrivals.length === 0 ? 0 : Math.min(...arrivals) - now;
  for (let step = 0; step <= STEPS; step++) {
    const at = now + (left * step) / STEPS;
    if (overlaps(pillBox(a, at), pillBox(b, at), GAP)) return true;
  }
  return false;
}

function covers({ left, top, right, bottom }: Rect, { x, y, reach }: Disc, share: number): boolean {
  return (clamp(x, left, right) - x) ** 2 + (clamp(y, top, bottom) - y) ** 2 < (reach * share) ** 2;
}

function boxAround({ x, y }: Point, width: number): Rect {
  return { left: x - width / 2, top: y - PILL.height / 2, right: x + width / 2, bottom: y + PILL.height / 2 };
}
