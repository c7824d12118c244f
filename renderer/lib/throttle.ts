/**
 * Throttles `call` to once per `ms`, which may depend on the value. The first call is immediate, and the last is never
 * dropped.
 */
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

/**
 * How long a due call waits for others by default, wall ms. It is longer than any gap between two frames of a playing
 * run.
 */
const GRACE_MS = 120;

const waiting = new Map<() => void, number>();

/**
 * Throttles text updates on a shared clock. When one throttled call runs, all others that are due run with it, so the
 * page is laid out only once.
 * @param ms the period; 0 calls immediately, as for a paused run
 * @param grace how long a due call waits for another before its own timer fires, ms
 */
export function throttledTogether<T>(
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
