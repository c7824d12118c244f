/**
 * A sticker is a small canvas on its own compositor layer. It moves without any repaint, which is much cheaper than
 * painting the whole stage on every frame.
 */
import { easeOut } from '#view/stage/layout/flight.ts';
import type { Point } from '#view/stage/layout/geometry.ts';
import { translation } from './translation.ts';

const HIDDEN = 'hidden';
/**
 * An animation holds its last keyframe this long instead of finishing, because a finished animation makes the page
 * render an extra frame.
 */
const HOLD_LAST_KEYFRAME_MS = 2000;

export class Sticker {
  /** The size in CSS px. */
  readonly width: number;
  readonly height: number;
  private readonly canvas: HTMLCanvasElement;
  private readonly ratio: number;
  private place = '';
  private movement: Animation | null = null;

  /** @param ratio device pixels per CSS pixel */
  constructor(parent: Element, width: number, height: number, ratio: number) {
    this.canvas = document.createElement('canvas');
    this.canvas.width = Math.ceil(width * ratio);
    this.canvas.height = Math.ceil(height * ratio);
    this.width = this.canvas.width / ratio;
    this.height = this.canvas.height / ratio;
    this.ratio = ratio;
    this.canvas.style.width = `${this.width}px`;
    this.canvas.style.height = `${this.height}px`;
    this.hide();
    parent.append(this.canvas);
  }

  /** Clears the canvas. Returns its context, in CSS px with the origin at the centre, or `null` if there is none. */
  begin(): CanvasRenderingContext2D | null {
    const { ratio, width, height } = this;
    const context = this.canvas.getContext('2d');
    context?.setTransform(ratio, 0, 0, ratio, (width / 2) * ratio, (height / 2) * ratio);
    context?.clearRect(-width / 2, -height / 2, width, height);
    return context;
  }

  /** Centres the sticker on (x, y), px. */
  moveTo(x: number, y: number): void {
    this.stop();
    const place = this.placeAt({ x, y });
    if (this.place === HIDDEN) this.canvas.style.visibility = '';
    if (place !== this.place) this.canvas.style.transform = this.place = place;
  }

  /**
   * Animates the sticker along a path on the compositor, so the page need not render each step.
   * @param way points at equal time intervals
   * @param from the start time, wall ms
   */
  glide(way: readonly Point[], from: number, ms: number): void {
    this.play(
      way[0]!,
      way.map((point) => ({ transform: this.placeAt(point) })),
      from,
      ms,
    );
  }

  /** Scales the sticker by `factor` with ease-out while it fades, on the compositor. */
  widen(at: Point, factor: number, from: number, ms: number): void {
    const steps = [0, 0.25, 0.5, 1].map((offset) => ({
      offset,
      opacity: 1 - offset,
      transform: `${this.placeAt(at)} scale(${1 + (factor - 1) * easeOut(offset)})`,
    }));
    this.play(at, steps, from, ms);
  }

  /** Hides the sticker, which frees its layer until the next move. */
  hide(): void {
    this.stop();
    if (this.place !== HIDDEN) this.canvas.style.visibility = this.place = HIDDEN;
  }

  remove(): void {
    this.stop();
    this.canvas.remove();
  }

  private play({ x, y }: Point, steps: readonly Keyframe[], from: number, ms: number): void {
    this.moveTo(x, y);
    const duration = ms + HOLD_LAST_KEYFRAME_MS;
    const timed = steps.map((step, i) => ({
      ...step,
      offset: ((step.offset ?? i / (steps.length - 1)) * ms) / duration,
    }));
    this.movement = this.canvas.animate([...timed, { ...steps.at(-1), offset: 1 }], { duration, fill: 'both' });
    this.movement.startTime = from;
  }

  private stop(): void {
    this.movement?.cancel();
    this.movement = null;
  }

  private placeAt({ x, y }: Point): string {
    return translation(x - this.width / 2, y - this.height / 2, this.ratio);
  }
}
