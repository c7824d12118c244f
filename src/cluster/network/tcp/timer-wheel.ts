/** How late Linux's timers fire (kernel/time/timer.c), with the 250 ticks a second of Debian's kernel. Times are µs. */
const TICK_US = 4000;
/** A level of the wheel takes the timers that are due within this many of its slots. */
const LEVEL_SLOTS = 63;
const LEVEL_FACTOR = 8;
/** The slot of the coarsest level that TCP uses. */
export const WHEEL_PERIOD_US = TICK_US * LEVEL_FACTOR ** 3;

export function wholeTicks(us: number): number {
  return Math.ceil(us / TICK_US) * TICK_US;
}

/** Returns when a timer fires: at the end of its slot, up to an eighth late. @param phase the wheel's at time 0 */
export function wheelExpiry(now: number, timeout: number, phase: number): number {
  let slot = TICK_US;
  while (timeout >= LEVEL_SLOTS * slot) slot *= LEVEL_FACTOR;
  return (Math.floor((phase + now + timeout) / slot) + 1) * slot - phase;
}
