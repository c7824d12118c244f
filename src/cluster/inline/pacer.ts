import type { Speed } from '../events/frames.ts';

/** The most lag recovered after a stall, such as a suspended laptop, so that the run does not race ahead. */
const CATCH_UP_MAX_MS = 100;
/** Bounds on the sleep between events. Waking more often costs more than the work itself. */
const SLEEP_MIN_MS = 4;
const SLEEP_MAX_MS = 46;
/** How often the output of processes that follow the real clock is read, ms. */
export const REAL_TIME_POLL_MS = 2;

export class Pacer {
  private wall: number;
  private virtual: number;
  private readonly clock: () => number;
  private readonly isRealTime: boolean;
  private speed: Speed;

  /**
   * @param clock monotonic wall time, ms
   * @param isRealTime whether to make up all lag, because a wall-clock program does not wait for the run
   */
  constructor(clock: () => number, speed: Speed, virtual: number, isRealTime = false) {
    this.isRealTime = isRealTime;
    this.clock = clock;
    this.speed = speed;
    this.wall = clock();
    this.virtual = virtual;
  }

  /** Restarts pacing at this speed from virtual time `virtual` (µs). */
  restart(speed: Speed, virtual: number): void {
    this.speed = speed;
    this.wall = this.clock();
    this.virtual = virtual;
  }

  /**
   * Returns the virtual time allowed by now, µs; Infinity at `max` speed.
   * @param reached the current virtual time, µs
   */
  limit(reached: number): number {
    if (this.speed === 'max') return Infinity;
    const wall = this.clock();
    if (this.isRealTime) return Math.floor(this.virtual + (wall - this.wall) * 1000);
    const elapsed = Math.min(wall - this.wall, CATCH_UP_MAX_MS);
    const ahead = reached + CATCH_UP_MAX_MS * 1000 * this.speed;
    this.virtual = Math.min(this.virtual + elapsed * 1000 * this.speed, ahead);
    this.wall = wall;
    return Math.floor(this.virtual);
  }

  /** Returns how long to sleep, in wall ms, if the next activity is at virtual time `next` (µs). */
  sleepMs(next: number): number {
    if (this.isRealTime) return REAL_TIME_POLL_MS;
    const left = this.speed === 'max' ? 0 : (next - this.virtual) / (1000 * this.speed);
    return Math.min(SLEEP_MAX_MS, Math.max(SLEEP_MIN_MS, left));
  }
}
