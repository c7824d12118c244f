/** Lost packets: each falls to pieces where it was lost, and for a moment the cause stands beside it. */
import type { LossCause, World } from '../../src/contract/index.ts';
import type { Loss } from '../feed.ts';
import { ageOf, BREAK_MS, brokeAt, easeOut, type Lanes } from './flight.ts';
import type { Point } from './geometry.ts';
import type { Motion } from './motion.ts';
import { cross } from './paint-links.ts';
import type { Palette } from './palette.ts';
import { Sticker } from './sticker.ts';

const FRAGMENTS = 6;
/** The newest are named; more words at a time could not be read. */
const NAMED_MAX = 6;
/** Room for a cause, px: of several in one place, the newest is named. */
const NAME = { width: 96, height: 15 } as const;
/** Size of its type, and that for a lecture hall, px. */
const TYPE = 10.5;
const HALL_TYPE = 13;
/** Each has a sticker of its own; more of them are painted on the canvas that all share. */
const STICKERS_MAX = 12;
/** Room for the pieces, and for the longest cause beside them, px. */
const WIDTH = 232;
const HEIGHT = 76;

/** The cause in a word or two. */
const causeWords: Record<LossCause, string> = {
  loss: 'lost',
  cut: 'cut',
  dead: 'node down',
  corrupt: 'wrong checksum',
  queue: 'queue full',
  dropped: 'dropped',
  broken: 'connection broke',
};

export interface BreakScene {
  readonly world: World;
  readonly motion: Motion;
  readonly losses: readonly Loss[];
  /** Wall time, ms. */
  readonly wall: number;
  readonly reducedMotion: boolean;
  readonly inHall: boolean;
}

export class BreakPainter {
  private readonly parent: Element;
  private readonly colourOf: (packet: Loss['packet']) => string;
  private readonly lanes: Lanes;
  private readonly spot = { x: 0, y: 0 };
  private stickers: Sticker[] = [];
  private ratio = 1;

  constructor(parent: Element, lanes: Lanes, colourOf: (packet: Loss['packet']) => string) {
    this.parent = parent;
    this.lanes = lanes;
    this.colourOf = colourOf;
  }

  /** Forgets all that was painted. @param ratio device pixels per CSS pixel */
  reset(ratio: number): void {
    this.ratio = ratio;
    for (const sticker of this.stickers) sticker.remove();
    this.stickers = [];
  }

  /** The lost packets that are still seen, and whether there are too many for stickers. */
  seen({ world, losses, wall }: BreakScene): { readonly breaks: readonly Loss[]; readonly crowded: boolean } {
    const breaks = losses.filter(({ packet: { from, to }, at }) => wall - at < BREAK_MS && from !== to && world.nodes.has(from) && world.nodes.has(to));
    return { breaks, crowded: breaks.length > STICKERS_MAX };
  }

  /**
   * @param crowd the canvas that all share; `null`: each has its sticker
   * @param radius of a packet, px
   */
  paint(breaks: readonly Loss[], { motion, wall, reducedMotion, inHall }: BreakScene, crowd: CanvasRenderingContext2D | null, palette: Palette, radius: number): void {
    const { spot, stickers } = this;
    const named = this.named(breaks);
    for (let n = 0; n < breaks.length; n++) {
      const loss = breaks[n]!;
      this.lanes.point(loss.packet.from, loss.packet.to, brokeAt(loss), spot);
      if (crowd === null) (stickers[n] ??= new Sticker(this.parent, WIDTH, HEIGHT, this.ratio)).moveTo(spot.x, spot.y);
      const context = crowd ?? stickers[n]!.begin();
      if (context === null) continue;
      const { x, y } = crowd === null ? { x: 0, y: 0 } : spot;
      const age = ageOf(loss.at, wall, BREAK_MS);
      context.fillStyle = this.colourOf(loss.packet);
      context.globalAlpha = (1 - age) ** 1.4;
      paintPieces(context, loss.packet.packet, x, y, radius, age, reducedMotion);
      context.strokeStyle = palette.danger;
      context.lineWidth = 1.75;
      cross(context, { x, y }, radius * 0.45);
      context.font = `600 ${inHall ? HALL_TYPE : TYPE}px ${palette.font}`;
      if (named.has(loss)) paintName(context, causeWords[loss.cause], { x, y }, radius + 3, sideOf(motion, loss, spot), palette);
      context.globalAlpha = 1;
    }
    for (let n = crowd === null ? breaks.length : 0; n < stickers.length; n++) stickers[n]!.hide();
  }

  /** Those whose cause can be read beside the others. */
  private named(breaks: readonly Loss[]): ReadonlySet<Loss> {
    const named = new Map<Loss, Point>();
    for (let n = breaks.length - 1; n >= 0 && named.size < NAMED_MAX; n--) {
      const at = { x: 0, y: 0 };
      const loss = breaks[n]!;
      this.lanes.point(loss.packet.from, loss.packet.to, brokeAt(loss), at);
      const isFree = [...named.values()].every(({ x, y }) => Math.abs(x - at.x) >= NAME.width || Math.abs(y - at.y) >= NAME.height);
      if (isFree) named.set(loss, at);
    }
    return new Set(named.keys());
  }
}

function paintPieces(c: CanvasRenderingContext2D, packet: number, x: number, y: number, radius: number, age: number, reducedMotion: boolean): void {
  const flown = reducedMotion ? radius : radius * (0.45 + 2.1 * easeOut(age));
  const size = radius * 0.42 * (1 - 0.5 * age);
  for (let i = 0; i < FRAGMENTS; i++) {
    // From the packet's number, so that each breaks in its own way and the same way in every frame.
    const angle = ((packet * 2.399 + i) * 2 * Math.PI) / FRAGMENTS;
    const far = flown * (0.75 + 0.5 * ((packet * 7 + i * 13) % 5) * 0.25);
    const [fx, fy, turn] = [x + Math.cos(angle) * far, y + Math.sin(angle) * far, angle + 3 * age];
    c.beginPath();
    for (let corner = 0; corner < 3; corner++) c.lineTo(fx + Math.cos(turn + corner * 2.1) * size, fy + Math.sin(turn + corner * 2.1) * size);
    c.fill();
  }
}

/** To which side of the pieces a cause is written, -1 to 1 each way: above them, but away from a disc that would cover it. */
function sideOf(motion: Motion, loss: Loss, at: Point): Point {
  const node = brokeAt(loss) < 0.5 ? loss.packet.from : loss.packet.to;
  const [dx, dy] = [at.x - motion.x[node]!, at.y - motion.y[node]!];
  return Math.hypot(dx, dy) > motion.reach(node) + NAME.width / 2 ? { x: 0, y: -1 } : { x: dx < 0 ? -1 : 1, y: dy > 0 ? 1 : -1 };
}

/** Over a halo of land, so that it can be read on a link. @param gap from the middle of the pieces, px */
function paintName(c: CanvasRenderingContext2D, text: string, at: Point, gap: number, side: Point, palette: Palette): void {
  const y = at.y + side.y * gap;
  c.textAlign = side.x === 0 ? 'center' : side.x > 0 ? 'left' : 'right';
  c.textBaseline = side.y > 0 ? 'top' : 'bottom';
  c.lineWidth = 3;
  c.lineJoin = 'round';
  c.strokeStyle = palette.island;
  c.strokeText(text, at.x, y);
  c.fillStyle = palette.danger;
  c.fillText(text, at.x, y);
  c.lineJoin = 'miter';
}
