/**
 * What is painted on the stage, outside Vue's reactivity and as little as can be: links lie on the ground and are written
 * anew only when they change; packets fly over it on small canvases; what fades or runs down follows at half the frames.
 * One canvas for all of it would be copied and blended whole, sixty times a second.
 */
import { directionKey, isClient, type MessageKind, type NodeId, type PacketWorld, type World } from '../../src/contract/index.ts';
import { SvgContext } from '../svg-context.ts';
import { BREAK_MS, Lanes, PULSE_MS } from './flight.ts';
import type { Point } from './geometry.ts';
import { Halos, type HaloScene } from './halos.ts';
import { HIGHEST, type Motion } from './motion.ts';
import { Packets, type PacketHit, type PacketScene } from './packets.ts';
import { BreakPainter, type BreakScene } from './paint-breaks.ts';
import { LinkPainter, type LinkScene } from './paint-links.ts';
import { paintThreads, type Thread } from './paint-threads.ts';
import { paintArrows, type Arrow } from './paint-arrows.ts';
import type { Palette } from './palette.ts';

export interface Scene extends Omit<LinkScene, 'busy'>, BreakScene, HaloScene, PacketScene {
  /** From the vote that binds a proposer to the proposer, in the colour of the vote's rank. */
  readonly threads: readonly Thread[];
  /** What led to the moment, or the value, that is explained. */
  readonly arrows: readonly Arrow[];
}

/** Where it paints. */
export interface Places {
  /** Links, inside the SVG of the ground. */
  readonly ground: Element;
  /** Holds what flies. */
  readonly air: Element;
  /** For a crowd, as large as the stage. */
  readonly crowd: HTMLCanvasElement;
}

/** What fades or runs down is painted so often, wall ms: every other frame of most screens. */
const SLOW_MS = 25;
/** Links are looked at so often while nobody moves anything, wall ms. */
const GROUND_MS = 100;

export class Painter {
  private readonly places: Places;
  private readonly lanes = new Lanes(HIGHEST);
  private readonly links = new LinkPainter(this.lanes);
  private readonly halos: Halos;
  private readonly packets: Packets;
  private readonly breaks: BreakPainter;
  private readonly layers: readonly Element[];
  private palette: Palette;
  private ratio = 1;
  private width = 0;
  private height = 0;
  private groundText = '';
  private groundAt = -Infinity;
  private slowAt = -Infinity;

  /** @param ownerOf whose colour a packet has; 0: nobody's */
  constructor(places: Places, kinds: readonly MessageKind[], palette: Palette, ownerOf: (packet: Pick<PacketWorld, 'kind' | 'body' | 'from' | 'to'>) => NodeId) {
    this.places = places;
    this.palette = palette;
    this.layers = ['halos', 'packets', 'breaks'].map(() => places.air.appendChild(document.createElement('div')));
    const [halos, packets, breaks] = this.layers as [Element, Element, Element];
    this.packets = new Packets(packets, kinds, palette, this.lanes, ownerOf);
    const colourOf = (packet: PacketWorld): string => this.packets.colourOf(packet);
    this.halos = new Halos(halos, colourOf);
    this.breaks = new BreakPainter(breaks, this.lanes, colourOf);
  }

  /** Takes all that it has painted off the page. */
  remove(): void {
    for (const layer of this.layers) layer.remove();
    this.places.ground.innerHTML = '';
    this.places.crowd.hidden = true;
  }

  /** Size in CSS px, and device pixels per CSS pixel. */
  resize(width: number, height: number, ratio: number): void {
    this.width = width;
    this.height = height;
    if (ratio === this.ratio) return;
    this.ratio = ratio;
    this.reset();
  }

  recolour(palette: Palette): void {
    this.palette = palette;
    this.reset();
  }

  /** Packets are drawn this large, px. */
  usePacketRadius(radius: number): void {
    if (radius === this.packets.radius) return;
    this.packets.radius = radius;
    this.reset();
  }

  /** A node has just learned what is chosen; at wall time `wall`, ms. */
  celebrate(node: NodeId, wall: number): void {
    this.halos.celebrate(node, wall);
  }

  /** Lanes follow the nodes; to be called when any has moved. */
  route(nodes: readonly NodeId[], motion: Motion): void {
    for (const a of nodes) {
      for (const b of nodes) {
        // Clients do not talk to each other.
        if (a === b || (isClient(a) && isClient(b))) continue;
        this.lanes.set(a, b, motion.x, motion.y, motion.reach(a) + 2, motion.reach(b) + 2);
      }
    }
    this.halos.follow(motion);
  }

  /** Whether something fades that needs another frame although nothing else changes. */
  isFading(scene: Pick<Scene, 'wall' | 'losses' | 'arrivals'>): boolean {
    const loss = scene.losses[scene.losses.length - 1];
    const arrival = scene.arrivals[scene.arrivals.length - 1];
    return (
      (loss !== undefined && scene.wall - loss.at <= BREAK_MS + 2 * SLOW_MS) ||
      (arrival !== undefined && scene.wall - arrival.at <= PULSE_MS + 2 * SLOW_MS) ||
      this.halos.celebrating
    );
  }

  /**
   * @param changed something else than time has changed
   * @returns whether anything that it has painted moves as time passes
   */
  paint(scene: Scene, changed: boolean): boolean {
    const { wall } = scene;
    if (changed || wall - this.groundAt >= GROUND_MS) {
      this.groundAt = wall;
      this.paintGround(scene);
    }
    const { seen, crowded } = this.packets.seen(scene);
    const broken = this.breaks.seen(scene);
    const crowd = crowded || broken.crowded ? this.beginCrowd() : null;
    if (crowd === null && !this.places.crowd.hidden) this.places.crowd.hidden = true;
    this.packets.paint(seen, scene.marked, crowded ? crowd : null);
    const slow = changed || wall - this.slowAt >= SLOW_MS;
    if (slow) this.halos.paint(scene, this.palette);
    if (slow || broken.crowded) this.breaks.paint(broken.breaks, scene, broken.crowded ? crowd : null, this.palette, this.packets.radius);
    if (slow) this.slowAt = wall;
    return !slow || seen.packets.length > 0 || broken.breaks.length > 0 || !this.halos.empty;
  }

  /** The packet nearest to a point at virtual time `now` (µs), if one is within reach. */
  packetAt(world: World, now: number, at: Point, hidden: ReadonlySet<number>): PacketHit | null {
    return this.packets.at(world, now, at, hidden);
  }

  private paintGround(scene: Scene): void {
    const c = new SvgContext();
    const links = { ...scene, busy: busyLinks(scene.world) };
    this.links.paint(c, links, this.palette);
    paintArrows(c, this.lanes, scene.world, scene.arrows, this.palette);
    paintThreads(c, scene, this.palette);
    this.links.paintAbove(c, links, this.palette);
    const text = c.inside;
    if (text === this.groundText) return;
    this.groundText = text;
    this.places.ground.innerHTML = text;
  }

  /** The canvas for a crowd, empty; `null` where there is none. */
  private beginCrowd(): CanvasRenderingContext2D | null {
    const { crowd } = this.places;
    const context = crowd.getContext('2d');
    const [width, height] = [Math.max(1, Math.round(this.width * this.ratio)), Math.max(1, Math.round(this.height * this.ratio))];
    if (crowd.width !== width) crowd.width = width;
    if (crowd.height !== height) crowd.height = height;
    if (crowd.hidden) crowd.hidden = false;
    context?.setTransform(this.ratio, 0, 0, this.ratio, 0, 0);
    context?.clearRect(0, 0, this.width, this.height);
    return context;
  }

  private reset(): void {
    this.packets.reset(this.palette, this.ratio);
    this.halos.reset(this.ratio);
    this.breaks.reset(this.ratio);
  }
}

/** Links of clients on which there are packets, by the direction from the client. */
function busyLinks(world: World): ReadonlySet<number> {
  const busy = new Set<number>();
  for (const { from, to } of world.packets.values()) {
    if (isClient(from)) busy.add(directionKey(from, to));
    else if (isClient(to)) busy.add(directionKey(to, from));
  }
  return busy;
}
