/** Paints lost packets: a cross at a cut, otherwise fragments with the cause. They fade, or stay while paused. */
import type { World } from '#cluster/world/world.ts';
import type { RecentLoss } from '../../run/feed.ts';
import { placeLossLabels, type LossLabel } from '../packets/loss-labels.ts';
import { ageOf, BREAK_MS, brokeAt, easeOut, lossAge, type Lanes } from '#view/stage/layout/flight.ts';
import type { Point, Rect } from '#view/stage/layout/geometry.ts';
import { cross } from '#view/stage/paint/paint-links.ts';
import type { Palette } from '#view/stage/paint/palette.ts';
import { directionState } from '#view/model/network/links.ts';
import { Sticker } from './sticker.ts';

const FRAGMENTS = 6;
/** The font size of a cause, and the radius of a cut's cross with its backing, px. */
const TYPE = 14;
const CROSS = 10;
/** With more losses than this, they are painted on the shared canvas instead of on stickers. */
const STICKERS_MAX = 12;
/** The sticker size, px. It must fit the fragments and the longest cause. */
const WIDTH = 288;
const HEIGHT = 76;

export interface BreakScene {
  readonly world: World;
  readonly room: Rect;
  readonly taken: readonly Rect[];
  readonly losses: readonly RecentLoss[];
  readonly hidden: ReadonlySet<number>;
  /** Virtual time, µs. */
  readonly now: number;
  readonly playing: boolean;
  /** Wall time, ms. */
  readonly wall: number;
  readonly reducedMotion: boolean;
}

export class BreakPainter {
  private readonly parent: Element;
  private readonly colourOf: (packet: RecentLoss['packet']) => string;
  private readonly lanes: Lanes;
  private stickers: Sticker[] = [];
  private ratio = 1;

  constructor(parent: Element, lanes: Lanes, colourOf: (packet: RecentLoss['packet']) => string) {
    this.parent = parent;
    this.lanes = lanes;
    this.colourOf = colourOf;
  }

  /**
   * Discards all stickers.
   * @param ratio device pixels per CSS pixel
   */
  reset(ratio: number): void {
    this.ratio = ratio;
    for (const sticker of this.stickers) sticker.remove();
    this.stickers = [];
  }

  findVisible(scene: Omit<BreakScene, 'taken'>): {
    readonly breaks: readonly RecentLoss[];
    readonly crowded: boolean;
    readonly fading: boolean;
  } {
    const { world, losses, hidden, wall } = scene;
    const recent = losses
      .filter((loss) => lossAge(loss, scene) < 1)
      .filter(
        ({ packet: { from, to, kind } }) =>
          !hidden.has(kind) && from !== to && world.nodes.has(from) && world.nodes.has(to),
      );
    const breaks = this.withCrosses(recent, scene);
    return {
      breaks,
      crowded: breaks.length > STICKERS_MAX,
      fading: breaks.some((loss) => lossAge(loss, scene) === ageOf(loss.at, wall, BREAK_MS)),
    };
  }

  /**
   * @param crowd the shared canvas, or `null` to use a sticker per loss
   * @param radius the packet radius, px
   */
  paint(
    breaks: readonly RecentLoss[],
    scene: BreakScene,
    crowd: CanvasRenderingContext2D | null,
    palette: Palette,
    radius: number,
  ): void {
    const { stickers } = this;
    const { room, taken, reducedMotion } = scene;
    const places = breaks.map((loss) => this.placeOf(loss));
    const causes =
      breaks.length === 0 ? [] : placeLossLabels(breaks, places, { type: TYPE, gap: radius + 3, room, taken });
    for (let n = 0; n < breaks.length; n++) {
      const loss = breaks[n]!;
      const [spot, cause] = [places[n]!, causes[n]];
      if (crowd === null) (stickers[n] ??= new Sticker(this.parent, WIDTH, HEIGHT, this.ratio)).moveTo(spot.x, spot.y);
      const context = crowd ?? stickers[n]!.begin();
      if (context === null) continue;
      const { x, y } = crowd === null ? { x: 0, y: 0 } : spot;
      const age = lossAge(loss, scene);
      if (loss.cause === 'cut') {
        paintCut(context, { x, y }, this.colourOf(loss.packet), age, palette);
        continue;
      }
      context.fillStyle = this.colourOf(loss.packet);
      context.globalAlpha = (1 - age) ** 1.4;
      paintPieces(context, loss.packet.packet, x, y, radius, age, reducedMotion);
      context.strokeStyle = palette.danger;
      context.lineWidth = 1.75;
      cross(context, { x, y }, radius * 0.45);
      context.font = `500 ${TYPE}px ${palette.font}`;
      if (cause !== undefined) paintCause(context, cause, { x: spot.x - x, y: spot.y - y }, palette);
      context.globalAlpha = 1;
    }
    for (let n = crowd === null ? breaks.length : 0; n < stickers.length; n++) stickers[n]!.hide();
  }

  placeOf(loss: RecentLoss): Point {
    const at = { x: 0, y: 0 };
    const { from, to } = loss.packet;
    this.lanes.point(from, to, this.lanes.isCut(from, to) ? 1 : brokeAt(loss), at);
    return at;
  }

  /** Shows every loss on a cut lane as a cut. Drops the crosses on healed links, and those under a newer cross. */
  private withCrosses(losses: readonly RecentLoss[], { world, now }: Pick<BreakScene, 'world' | 'now'>): RecentLoss[] {
    const crosses: Point[] = [];
    const shown = losses.toReversed().flatMap((loss): RecentLoss[] => {
      const { from, to } = loss.packet;
      if (!this.lanes.isCut(from, to))
        return loss.cause === 'cut' && directionState(world, from, to, now) === 'open' ? [] : [loss];
      const at = this.placeOf(loss);
      if (crosses.some(({ x, y }) => Math.hypot(x - at.x, y - at.y) < 3 * CROSS)) return [];
      crosses.push(at);
      return [{ ...loss, cause: 'cut' }];
    });
    return shown.reverse();
  }
}

function paintCut(c: CanvasRenderingContext2D, at: Point, colour: string, age: number, palette: Palette): void {
  c.globalAlpha = 1 - age ** 3;
  c.beginPath();
  c.arc(at.x, at.y, CROSS, 0, 2 * Math.PI);
  c.fillStyle = palette.island;
  c.fill();
  c.strokeStyle = colour;
  c.lineWidth = 2.25;
  cross(c, at, 0.55 * CROSS);
  c.globalAlpha = 1;
}

function paintPieces(
  c: CanvasRenderingContext2D,
  packet: number,
  x: number,
  y: number,
  radius: number,
  age: number,
  reducedMotion: boolean,
): void {
  const flown = reducedMotion ? radius : radius * (0.45 + 2.1 * easeOut(age));
  const size = radius * 0.42 * (1 - 0.5 * age);
  for (let i = 0; i < FRAGMENTS; i++) {
    // The angle derives from the packet number, so the pattern varies between packets but not between frames.
    const angle = ((packet * 2.399 + i) * 2 * Math.PI) / FRAGMENTS;
    const far = flown * (0.75 + 0.5 * ((packet * 7 + i * 13) % 5) * 0.25);
    const [fx, fy, turn] = [x + Math.cos(angle) * far, y + Math.sin(angle) * far, angle + 3 * age];
    c.beginPath();
    for (let corner = 0; corner < 3; corner++)
      c.lineTo(fx + Math.cos(turn + corner * 2.1) * size, fy + Math.sin(turn + corner * 2.1) * size);
    c.fill();
  }
}

/**
 * Outlines the text in the island's colour, so that it is readable over a link.
 * @param origin the canvas's origin on the stage
 */
function paintCause(c: CanvasRenderingContext2D, { text, box }: LossLabel, origin: Point, palette: Palette): void {
  const [x, y] = [(box.left + box.right) / 2 - origin.x, (box.top + box.bottom) / 2 - origin.y];
  c.textAlign = 'center';
  c.textBaseline = 'middle';
  c.lineWidth = 3;
  c.lineJoin = 'round';
  c.strokeStyle = palette.island;
  c.strokeText(text, x, y);
  c.fillStyle = palette.danger;
  c.fillText(text, x, y);
  c.lineJoin = 'miter';
}
