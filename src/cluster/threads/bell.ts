/** Counts the outputs of a router's nodes in shared memory, and wakes the router only for the last one that it awaits. */
const RINGS = 0;
const WAKE_AT = 1;

/**
 * How long the router spins before sleeping: most batches finish sooner than a wake-up takes. Nodes never spin, because
 * threads outnumber processors.
 */
const SPIN_MS = 0.03;

export class Bell {
  readonly memory: SharedArrayBuffer;
  private readonly cells: Int32Array;

  constructor(memory = new SharedArrayBuffer(8)) {
    this.memory = memory;
    this.cells = new Int32Array(memory);
  }

  get rings(): number {
    return Atomics.load(this.cells, RINGS);
  }

  ring(): void {
    const rings = Atomics.add(this.cells, RINGS, 1) + 1;
    // The counter wraps around.
    if (((rings - Atomics.load(this.cells, WAKE_AT)) | 0) >= 0) Atomics.notify(this.cells, RINGS);
  }

  /** Blocks for up to `ms`, until `count` more rings have followed the first `seen`. It may return sooner. */
  wait(seen: number, count: number, ms: number, clock: () => number): void {
    Atomics.store(this.cells, WAKE_AT, seen + count);
    // While several nodes work, one of them needs the router's processor.
    if (count === 1) for (const end = clock() + SPIN_MS; this.rings === seen && clock() < end;);
    Atomics.wait(this.cells, RINGS, seen, ms);
  }
}
