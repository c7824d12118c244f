/** Expanding rings that mark a packet's arrival or a decision at a node. Each is painted once, then animated. */
import type { World } from '#cluster/world/world.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { RecentArrival } from '../../run/feed.ts';
import { enclosingRadius } from './halos.ts';
import type { NodeMotion } from '#view/stage/layout/motion.ts';
import type { Palette } from '#view/stage/paint/palette.ts';
import { Sticker } from './sticker.ts';

export interface PulseScene {
  readonly world: World;
  readonly motion: NodeMotion;
  /** Wall time, ms. */
  readonly wall: number;
  readonly arrivals: readonly RecentArrival[];
  readonly hidden: ReadonlySet<number>;
  readonly reducedMotion: boolean;
  /** Whether time runs too fast for a pulse to finish before the next. */
  readonly fast: boolean;
  /** Whether the run is paused, or slow enough to follow single packets. Otherwise arrival pulses would flicker. */
  readonly slow: boolean;
}

/** `ms` is wall time. `from` and `to` are distances from the node and `width` is the line width, in px. */
const ARRIVAL = { ms: 320, from: 3, to: 9, width: 1.5, opacity: 0.32 };
const DECISION = { ms: 600, from: 4, to: 16, width: 3, opacity: 0.75 };
type PulseStyle = typeof ARRIVAL;

interface Pulse {
  readonly sticker: Sticker;
  readonly radius: number;
  colour: string;
  /** The start time (wall ms) and position (px). */
  at: number;
  x: number;
  y: number;
}

export class Pulses {
  private readonly parent: Element;
  private readonly colourOf: (packet: RecentArrival['packet']) => string;
  private readonly pulses = new Map([ARRIVAL, DECISION].map((kind) => [kind, new Map<NodeId, Pulse>()]));
  private readonly decided = new Map<NodeId, number>();
  private ratio = 1;

  constructor(parent: Element, colourOf: Pulses['colourOf']) {
    this.parent = parent;
    this.colourOf = colourOf;
  }

  /**
   * Discards all stickers.
   * @param ratio device pixels per CSS pixel
   */
  reset(ratio: number): void {
    this.ratio = ratio;
    for (const own of this.pulses.values()) {
      for (const { sticker } of own.values()) sticker.remove();
      own.clear();
    }
  }

  /** Starts a node's decision pulse at wall time `wall`, ms. */
  pulseDecision(node: NodeId, wall: number): void {
    this.decided.set(node, wall);
  }

  paint(scene: PulseScene, palette: Palette): boolean {
    const { arrivals, wall, hidden } = scene;
    const arrived = new Map<NodeId, { at: number; colour: string }>();
    const decided = new Map<NodeId, { at: number; colour: string }>();
    for (const [node, at] of this.decided) if (wall - at >= DECISION.ms) this.decided.delete(node);
    if (!scene.reducedMotion && !scene.fast) {
      for (const { packet, at } of scene.slow ? arrivals : []) {
        if (wall - at < ARRIVAL.ms && packet.from !== packet.to && !hidden.has(packet.kind))
          arrived.set(packet.to, { at, colour: this.colourOf(packet) });
      }
      for (const [node, at] of this.decided) decided.set(node, { at, colour: palette.chosen });
    }
    this.show(scene, ARRIVAL, arrived);
    this.show(scene, DECISION, decided);
    return arrived.size + decided.size > 0;
  }

  private show(
    { world, motion }: PulseScene,
    kind: PulseStyle,
    wanted: ReadonlyMap<NodeId, { at: number; colour: string }>,
  ): void {
    const own = this.pulses.get(kind)!;
    for (const [node, { sticker }] of own) if (!wanted.has(node) || !world.nodes.has(node)) sticker.hide();
    for (const [node, { at, colour }] of wanted) {
      if (!world.nodes.has(node)) continue;
      const radius = Math.round(enclosingRadius(motion, node)) + kind.from;
      let pulse = own.get(node);
      if (pulse?.radius !== radius) {
        pulse?.sticker.remove();
        const side = 2 * (radius + Math.ceil(kind.width));
        own.set(
          node,
          (pulse = {
            sticker: new Sticker(this.parent, side, side, this.ratio),
            radius,
            colour: '',
            at: NaN,
            x: NaN,
            y: NaN,
          }),
        );
      }
      if (pulse.colour !== colour) paintRing(pulse.sticker.begin(), kind, radius, colour);
      const [x, y] = [motion.x[node]!, motion.y[node]!];
      if (pulse.at !== at || pulse.x !== x || pulse.y !== y)
        pulse.sticker.widen({ x, y }, (radius + kind.to - kind.from) / radius, at, kind.ms);
      Object.assign(pulse, { colour, at, x, y });
    }
  }
}

function paintRing(
  c: CanvasRenderingContext2D | null,
  { width, opacity }: PulseStyle,
  radius: number,
  colour: string,
): void {
  if (c === null) return;
  c.globalAlpha = opacity;
  c.strokeStyle = colour;
  c.lineWidth = width;
  c.beginPath();
  c.arc(0, 0, radius, 0, 2 * Math.PI);
  c.stroke();
}
