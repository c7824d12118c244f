/** Draws changed links: dotted if lossy, wavy if slow, and as two arrows if their directions differ. */
import { directionKey } from '#cluster/network/topology.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { LinkChange, LinkChanges, LinkScope } from '../../model/network/link-changes.ts';
import type { Point } from '../layout/geometry.ts';
import type { Palette } from './palette.ts';
import { SvgPath, type SvgContext } from './svg-context.ts';

/** The part of a link between its discs: a start, a unit vector and a length, px. */
export interface LinkSpan extends Point {
  readonly ux: number;
  readonly uy: number;
  readonly length: number;
}

/** Half a wave's length, and its height from the axis, px. */
const WAVE = { half: 8, height: 3.5 };
/** The distance of each arrow from the axis, when both directions have one, px. */
const APART = 5.5;
const HEAD = { length: 9, half: 4.5 };
/** With more lines than this in a layer, they are thin and faint, so that the packets stay in sight. */
const LINES_MANY = 14;

export class ChangeLines {
  private readonly changes: LinkChanges['byDirection'];
  /** By `directionKey`, the narrowest scope that tells of a direction. */
  private readonly scopes = new Map<number, LinkScope['type']>();
  /** A single link stands out from those of a node, and those from the whole cluster's. */
  private readonly layers = { cluster: new Layer(), node: new Layer(), link: new Layer() };

  constructor({ byDirection, groups }: LinkChanges) {
    this.changes = byDirection;
    for (const type of ['cluster', 'node', 'link'] as const)
      for (const { links } of groups.filter(({ scope }) => scope.type === type))
        for (const { from, to } of links) this.scopes.set(directionKey(from, to), type);
  }

  /** Whether a link has a change that not all links share. */
  standsOut(a: NodeId, b: NodeId): boolean {
    return this.layerOf(a, b) !== this.layers.cluster;
  }

  /**
   * Adds the changed ones of a link's open directions.
   * @returns whether there were any
   */
  add(a: NodeId, b: NodeId, isOpen: readonly [there: boolean, back: boolean], spanOf: SpanOf): boolean {
    const there = isOpen[0] ? this.changes.get(directionKey(a, b)) : undefined;
    const back = isOpen[1] ? this.changes.get(directionKey(b, a)) : undefined;
    if (there === undefined && back === undefined) return false;
    const layer = this.layerOf(a, b);
    layer.count++;
    if (there !== undefined && there.length === back?.length && there.every((change, i) => change === back[i])) {
      layer.line(spanOf(a, b), there);
      return true;
    }
    // Beside a cut direction, too, which has a red arrow on the axis.
    const aside = (there && back) || !isOpen.every(Boolean) ? APART : 0;
    if (there !== undefined) layer.arrow(spanOf(a, b), there, aside);
    if (back !== undefined) layer.arrow(spanOf(b, a), back, aside);
    return true;
  }

  paint(c: SvgContext, palette: Palette): void {
    for (const layer of Object.values(this.layers)) layer.paint(c, palette);
  }

  private layerOf(a: NodeId, b: NodeId): Layer {
    const types = [this.scopes.get(directionKey(a, b)), this.scopes.get(directionKey(b, a))];
    return this.layers[types.includes('link') ? 'link' : types.includes('node') ? 'node' : 'cluster'];
  }
}

class Layer {
  count = 0;
  private readonly solid = new SvgPath();
  private readonly dotted = new SvgPath();
  private readonly heads = new SvgPath();

  paint(c: SvgContext, palette: Palette): void {
    const isMany = this.count > LINES_MANY;
    c.save();
    c.strokeStyle = c.fillStyle = palette.warn;
    c.lineCap = 'round';
    c.globalAlpha = isMany ? Math.max(0.3, (0.8 * LINES_MANY) / this.count) : 1;
    c.lineWidth = isMany ? 1 : 1.75;
    c.stroke(this.solid);
    c.fill(this.heads);
    c.lineWidth = isMany ? 1.5 : 2.25;
    c.setLineDash([1.5, 5]);
    c.stroke(this.dotted);
    c.restore();
  }

  arrow({ x, y, ux, uy, length }: LinkSpan, changes: readonly LinkChange[], aside: number): void {
    const span = { x: x - uy * aside, y: y + ux * aside, ux, uy, length: Math.max(0, length - HEAD.length - 2) };
    this.line(span, changes);
    this.heads.moveTo(...pointOn(span, span.length + HEAD.length, 0));
    for (const side of [1, -1]) this.heads.lineTo(...pointOn(span, span.length, side * HEAD.half));
    this.heads.closePath();
  }

  line(span: LinkSpan, changes: readonly LinkChange[]): void {
    const path = changes.some(({ look }) => look === 'lossy') ? this.dotted : this.solid;
    path.moveTo(span.x, span.y);
    if (!changes.some(({ look }) => look === 'slow')) return path.lineTo(...pointOn(span, span.length, 0));
    // Dots need a longer wave to show one.
    const halves = Math.max(2, Math.round(span.length / (WAVE.half * (path === this.dotted ? 1.6 : 1))));
    const step = span.length / halves;
    for (let i = 0; i < halves; i++) {
      const control = pointOn(span, (i + 0.5) * step, (i % 2 === 0 ? 2 : -2) * WAVE.height);
      path.quadraticCurveTo(...control, ...pointOn(span, (i + 1) * step, 0));
    }
  }
}

type SpanOf = (from: NodeId, to: NodeId) => LinkSpan;

function pointOn({ x, y, ux, uy }: LinkSpan, along: number, across: number): [number, number] {
  return [x + ux * along - uy * across, y + uy * along + ux * across];
}
