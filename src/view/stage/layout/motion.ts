/** The animated positions of actors, in px: moving on springs towards the layout, or dragged by the pointer. */
import { CLIENTS_MAX, NODES_MAX, type NodeId } from '#protocols/kit/protocol.ts';
import type { Point } from './geometry.ts';
import type { StageLayout } from './layout.ts';
import { reachOf } from './plate.ts';
import { advance, hold, settle, springAt, type Spring } from './spring.ts';

interface Body {
  readonly x: Spring;
  readonly y: Spring;
}

export const HIGHEST_ACTOR = NODES_MAX + CLIENTS_MAX;

export class NodeMotion {
  /** The centre of each disc, by node number; index 0 is unused. */
  readonly x = new Float64Array(HIGHEST_ACTOR + 1);
  readonly y = new Float64Array(HIGHEST_ACTOR + 1);
  private readonly bodies = new Map<NodeId, Body>();
  private readonly radiusSpring = springAt(0);
  /** The dragged nodes, each with its position when grabbed. */
  private readonly held = new Map<NodeId, Point>();
  private moving = true;

  /** The current disc radius, px. */
  get radius(): number {
    return this.radiusSpring.position;
  }

  /** Returns an actor's current radius (half-side for a client), px. */
  reach(node: NodeId): number {
    return reachOf(node, this.radius);
  }

  appear(node: NodeId, at: Point): void {
    this.bodies.set(node, { x: springAt(at.x), y: springAt(at.y) });
    this.moving = true;
    this.publish();
  }

  /**
   * Sets every node's target from the layout, and removes absent nodes unless they are being dragged. New nodes jump to
   * their targets; with `atOnce`, all do.
   */
  aim(layout: StageLayout, atOnce: boolean): void {
    const first = this.bodies.size === 0;
    this.radiusSpring.target = layout.look.radius;
    if (first || atOnce) settle(this.radiusSpring);
    for (const [node, place] of layout.nodes) {
      let body = this.bodies.get(node);
      if (body === undefined) {
        body = { x: springAt(place.x), y: springAt(place.y) };
        this.bodies.set(node, body);
      }
      if (this.held.has(node)) continue;
      body.x.target = place.x;
      body.y.target = place.y;
      if (atOnce) {
        settle(body.x);
        settle(body.y);
      }
    }
    for (const node of this.bodies.keys())
      if (!layout.nodes.has(node) && !this.held.has(node)) this.bodies.delete(node);
    this.moving = true;
    this.publish();
  }

  grab(nodes: readonly NodeId[]): void {
    for (const node of nodes) {
      const body = this.bodies.get(node);
      if (body !== undefined) this.held.set(node, { x: body.x.position, y: body.y.position });
    }
  }

  /** Moves the dragged nodes by the pointer's offset since `grab`. */
  drag(dx: number, dy: number): void {
    for (const [node, from] of this.held) {
      const body = this.bodies.get(node);
      if (body === undefined) continue;
      hold(body.x, from.x + dx);
      hold(body.y, from.y + dy);
    }
    this.moving = true;
  }

  /** Ends the drag. Call `aim` to set the nodes' targets. */
  release(): void {
    this.held.clear();
    this.moving = true;
  }

  /**
   * Advances the animation.
   * @returns whether anything moved
   */
  advance(seconds: number): boolean {
    if (!this.moving) return false;
    let moving = advance(this.radiusSpring, seconds);
    for (const body of this.bodies.values()) {
      const x = advance(body.x, seconds);
      const y = advance(body.y, seconds);
      moving = moving || x || y;
    }
    this.moving = moving;
    this.publish();
    // Return true even if the nodes have just come to rest, because this last step moved them and needs a redraw.
    return true;
  }

  private publish(): void {
    for (const [node, body] of this.bodies) {
      this.x[node] = body.x.position;
      this.y[node] = body.y.position;
    }
  }
}
