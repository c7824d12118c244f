const neverChanged = new Int32Array(new SharedArrayBuffer(4));

/** Monotonic time in ms that all threads share. `sleep` blocks the thread. */
export const realClock = {
  now: (): number => Number(process.hrtime.bigint()) / 1e6,
  sleep: (ms: number): void => void Atomics.wait(neverChanged, 0, 0, ms),
};
