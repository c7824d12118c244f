/** Interpolates virtual time between frames, for painters that draw at their own rate. */
import type { Playback } from '#cluster/events/frames.ts';

/** The longest extrapolation past the last frame, wall ms. */
const AHEAD_MAX_MS = 150;
/** The fraction of the clock's error that each new frame corrects. */
const CORRECTION = 0.2;
const US_PER_MS = 1000;

/**
 * At a fixed speed, the clock is smooth, monotonic and at most 150 ms of wall time ahead of the last frame. When paused
 * or at maximum speed, it returns the last frame's time.
 */
export class VirtualClock {
  private frameNow = 0;
  private shown = 0;
  /** Virtual µs per wall ms; 0 when not interpolating. */
  private rate = 0;
  /** Virtual time at wall time 0, extrapolated at the current rate. */
  private base = 0;

  /** Records a frame's virtual time `now` (µs) and its arrival time `wall` (ms). */
  sample(now: number, playback: Playback, wall: number): void {
    const rate = playback.playing && playback.speed !== 'max' ? playback.speed * US_PER_MS : 0;
    const base = now - rate * wall;
    const off = base - this.base;
    const smooth = rate === this.rate && rate > 0 && Math.abs(off) < AHEAD_MAX_MS * rate;
    this.base = smooth ? this.base + off * CORRECTION : base;
    if (!smooth && (rate === 0 || now < this.shown - AHEAD_MAX_MS * rate)) this.shown = now;
    this.rate = rate;
    this.frameNow = now;
  }

  reset(): void {
    this.frameNow = this.shown = this.rate = this.base = 0;
  }

  /** Returns the virtual time (µs) at wall time `wall` (ms). */
  read(wall: number): number {
    if (this.rate === 0) return this.frameNow;
    const running = Math.min(this.base + this.rate * wall, this.frameNow + this.rate * AHEAD_MAX_MS);
    this.shown = Math.max(this.shown, running);
    return this.shown;
  }
}
