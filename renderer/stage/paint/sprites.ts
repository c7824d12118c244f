/** Sprite sheets of packets, drawn once off screen and then copied. */
import type { Palette } from '#view/stage/paint/palette.ts';
import type { MessageKind } from '#protocols/kit/protocol.ts';
import { isHollow, shapePath } from '#view/picture/signs.ts';
import { solidOf } from '#view/picture/value-palette.ts';

/** `duplicate` is a copy made by the network; `dot` is used in crowds. */
type SpriteVariant = 'plain' | 'duplicate' | 'dot';

/** Half the side of a sprite, in packet radii. */
const REACH = 1.7;
/** The radius of a dot, in packet radii. */
export const DOT_RADIUS = 0.42;

export class Sprites {
  /**
   * One sprite sheet per variant, drawn lazily. Each holds all packet kinds, because creating a canvas blocks the page
   * for about a millisecond.
   */
  private readonly sheets: Partial<Record<SpriteVariant, HTMLCanvasElement>> = {};
  private readonly kinds: readonly MessageKind[];
  private readonly palette: Palette;
  private readonly ink: string;
  private readonly radius: number;
  private readonly ratio: number;

  /**
   * @param ink the design token of the packets' colour
   * @param radius the packet radius, CSS px
   * @param ratio device pixels per CSS pixel
   */
  constructor(kinds: readonly MessageKind[], palette: Palette, ink: string, radius: number, ratio: number) {
    this.kinds = kinds;
    this.palette = palette;
    this.ink = ink;
    this.radius = radius;
    this.ratio = ratio;
  }

  /** Draws a packet centred on (x, y), in CSS px. */
  draw(context: CanvasRenderingContext2D, kind: number, variant: SpriteVariant, x: number, y: number): void {
    const sheet = (this.sheets[variant] ??= this.make(variant));
    const side = sheet.height;
    const size = side / this.ratio;
    context.drawImage(sheet, kind * side, 0, side, side, x - size / 2, y - size / 2, size, size);
  }

  private make(variant: SpriteVariant): HTMLCanvasElement {
    const { kinds, radius, ratio } = this;
    const canvas = document.createElement('canvas');
    const side = Math.ceil(2 * REACH * radius * ratio);
    canvas.width = kinds.length * side;
    canvas.height = side;
    const context = canvas.getContext('2d');
    if (context === null) return canvas;
    for (const [i, kind] of kinds.entries()) {
      context.setTransform(ratio, 0, 0, ratio, (i + 0.5) * side, side / 2);
      drawPacket(context, kind, this.palette, this.ink, radius, variant);
    }
    return canvas;
  }
}

function drawPacket(
  context: CanvasRenderingContext2D,
  kind: MessageKind,
  palette: Palette,
  ink: string,
  radius: number,
  variant: SpriteVariant,
): void {
  const colour = palette.colour(ink);
  const hollow = isHollow(kind);
  if (colour === palette.quiet) context.globalAlpha = 0.6;
  context.fillStyle = colour;
  if (variant === 'dot') {
    context.fill(new Path2D(shapePath('circle', radius * DOT_RADIUS)));
    context.fillStyle = palette.island;
    if (hollow) context.fill(new Path2D(shapePath('circle', (radius * DOT_RADIUS) / 2)));
    return;
  }
  const path = new Path2D(shapePath(kind.shape, radius));
  context.lineJoin = 'round';
  if (variant === 'duplicate') {
    context.save();
    context.translate(radius * 0.42, -radius * 0.42);
    context.lineWidth = 1.5;
    context.strokeStyle = colour;
    context.fillStyle = palette.island;
    context.fill(path);
    context.stroke(path);
    context.restore();
  }
  // A background-coloured outline separates overlapping packets.
  context.lineWidth = 3;
  context.strokeStyle = palette.island;
  context.stroke(path);
  context.lineWidth = hollow ? 2 : 1;
  context.strokeStyle = colour;
  context.fillStyle = hollow ? palette.island : palette.colour(solidOf(ink).fill);
  context.fill(path);
  context.stroke(path);
}
