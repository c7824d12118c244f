/**
 * A small canvas over the stage, a layer of its own. What is painted on it can be moved without being painted again, and
 * nothing around it is: that costs a fraction of painting the whole stage in every frame.
 */
import { translation } from './translation.ts';

const HIDDEN = 'hidden';

export class Sticker {
  /** Sides, CSS px. */
  readonly width: number;
  readonly height: number;
  private readonly canvas: HTMLCanvasElement;
  private readonly ratio: number;
  private place = '';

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

  /** Empties it. @returns what paints on it, in CSS px from its middle; `null` where nothing can be painted */
  begin(): CanvasRenderingContext2D | null {
    const { ratio, width, height } = this;
    const context = this.canvas.getContext('2d');
    context?.setTransform(ratio, 0, 0, ratio, (width / 2) * ratio, (height / 2) * ratio);
    context?.clearRect(-width / 2, -height / 2, width, height);
    return context;
  }

  /** Puts its middle there, px. */
  moveTo(x: number, y: number): void {
    const place = translation(x - this.width / 2, y - this.height / 2, this.ratio);
    if (this.place === HIDDEN) this.canvas.style.visibility = '';
    if (place !== this.place) this.canvas.style.transform = this.place = place;
  }

  /** It is no layer any more, and costs nothing until it is moved again. */
  hide(): void {
    if (this.place !== HIDDEN) this.canvas.style.visibility = this.place = HIDDEN;
  }

  remove(): void {
    this.canvas.remove();
  }
}
