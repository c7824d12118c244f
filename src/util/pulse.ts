/** A counter by which another thread can tell that this one is busy, and not hung. */
let pulse: Int32Array = new Int32Array(1);

export function sharePulse(shared: Int32Array): void {
  pulse = shared;
}

/** Call regularly in work that can keep a thread from its event loop for many seconds. */
export function beat(): void {
  pulse[0]!++;
}
