/** At most one call every `ms`, which may depend on what it was called with; the first at once and always the last. */
export function throttled<T>(ms: number | ((value: T) => number), call: (value: T) => void): (value: T) => void {
  let waiting: { value: T } | null = null;
  let timer: ReturnType<typeof setTimeout> | null = null;

  function tick(): void {
    timer = null;
    if (waiting === null) return;
    const { value } = waiting;
    waiting = null;
    timer = setTimeout(tick, typeof ms === 'number' ? ms : ms(value));
    call(value);
  }

  return (value) => {
    waiting = { value };
    if (timer === null) tick();
  };
}

/** Longer than any pause between two frames of a run that plays, wall ms. */
const GRACE_MS = 120;

/** Calls that wait, with the wall time at which each is due. */
const waiting = new Map<() => void, number>();

/**
 * The same for what is written about a run: once in each period of `ms` on one clock, and together with the first of
 * its kind that comes then, rather than by a timer of its own. So all that is due is written in the same frame, which
 * is laid out once.
 * @param ms 0: at once, as for a run that is paused
 * @param grace how long a call that is due waits for another, ms
 */
export function inStep<T>(
  ms: number | ((value: T) => number),
  call: (value: T) => void,
  grace = GRACE_MS,
): (value: T) => void {
  let due = -Infinity;
  let period = 0;
  let last: T;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function tick(): void {
    clearTimeout(timer);
    waiting.delete(tick);
    due = period === 0 ? -Infinity : Math.ceil(performance.now() / period + 0.5) * period;
    call(last);
  }

  return (value) => {
    last = value;
    period = typeof ms === 'number' ? ms : ms(value);
    const now = performance.now();
    if (period === 0 || due <= now) {
      tick();
      for (const [other, at] of waiting) if (at <= now) other();
    } else if (!waiting.has(tick)) {
      waiting.set(tick, due);
      timer = setTimeout(tick, due - now + grace);
    }
  };
}
