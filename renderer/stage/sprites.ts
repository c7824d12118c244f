/** Packets drawn once, each on an off-screen canvas, and copied from there by the thousand. */
import type { Palette } from './palette.ts';
import { hasLetter, letterDrop, NOBODY, shapePath, type MessageKind, type NodeId } from '../../src/contract/index.ts';

/** How a packet is drawn: whole, as a copy the network made, or as a dot when there are too many to read. */
const variants = ['plain', 'duplicate', 'dot'] as const;
type Variant = (typeof variants)[number];

/** Room for one sprite in radii, from its middle to its edge. */
const REACH = 1.7;
const DOT_RADIUS = 0.42;

export class Sprites {
  /** By kind and variant; each is drawn when it is first needed. */
  private readonly drawn: (HTMLCanvasElement | undefined)[] = [];
  private readonly kinds: readonly MessageKind[];
  private readonly palette: Palette;
  private readonly colour: string;
  private readonly radius: number;
  private readonly ratio: number;

  /**
   * @param owner whose colour they have; 0: they are gossip
   * @param radius of a packet, CSS px
   * @param ratio device pixels per CSS pixel
   */
  constructor(kinds: readonly MessageKind[], palette: Palette, owner: NodeId, radius: number, ratio: number) {
    this.kinds = kinds;
    this.palette = palette;
    this.colour = colourOf(palette, owner);
    this.radius = radius;
    this.ratio = ratio;
  }

  /** Copies a packet to (x, y) in CSS px. */
  draw(context: CanvasRenderingContext2D, kind: number, variant: Variant, x: number, y: number): void {
    const sprite = (this.drawn[kind * variants.length + variants.indexOf(variant)] ??= this.make(kind, variant));
    const size = sprite.width / this.ratio;
    context.drawImage(sprite, x - size / 2, y - size / 2, size, size);
  }

  private make(kind: number, variant: Variant): HTMLCanvasElement {
    const { radius, ratio } = this;
    const canvas = document.createElement('canvas');
    const side = Math.ceil(2 * REACH * radius * ratio);
    canvas.width = canvas.height = side;
    const context = canvas.getContext('2d');
    context?.setTransform(ratio, 0, 0, ratio, side / 2, side / 2);
    if (context !== null) drawPacket(context, this.kinds[kind]!, this.palette, this.colour, radius, variant);
    return canvas;
  }
}

/** Of packets that are about the rank of this node. */
export function colourOf(palette: Palette, owner: NodeId): string {
  if (owner === 0) return palette.quiet;
  return owner === NOBODY ? palette.text : palette.nodes[owner]!;
}

function drawPacket(
  context: CanvasRenderingContext2D,
  kind: MessageKind,
  palette: Palette,
  colour: string,
  radius: number,
  variant: Variant,
): void {
  // Promises are hollow, votes are solid.
  const hollow = kind.family === 'phase1';
  if (colour === palette.quiet) context.globalAlpha = 0.6;
  context.fillStyle = colour;
  if (variant === 'dot') {
    context.fill(new Path2D(shapePath('circle', radius * DOT_RADIUS)));
    return;
  }
  const path = new Path2D(shapePath(kind.shape, radius));
  context.lineJoin = 'round';
  if (variant === 'duplicate') {
    // A second outline behind it, as of a sheet lying under another.
    context.save();
    context.translate(radius * 0.42, -radius * 0.42);
    context.lineWidth = 1.5;
    context.strokeStyle = colour;
    context.fillStyle = palette.island;
    context.fill(path);
    context.stroke(path);
    context.restore();
  }
  // A thin shore keeps packets apart that overlap.
  context.lineWidth = 3;
  context.strokeStyle = palette.island;
  context.stroke(path);
  context.lineWidth = hollow ? 2 : 1;
  context.strokeStyle = colour;
  if (hollow) context.fillStyle = palette.island;
  context.fill(path);
  context.stroke(path);
  if (!hasLetter(kind.shape)) return;
  context.fillStyle = hollow ? colour : palette.onNode;
  context.font = `650 ${Math.round(radius * 1.22 * 10) / 10}px ${palette.font}`;
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  context.fillText(kind.letter, 0, radius * letterDrop(kind.shape) + radius * 0.06);
}
