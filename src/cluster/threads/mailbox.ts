/**
 * Shared memory between the router and one node, as a fast path beside their message port. Waking an event loop takes
 * longer than most batches, so each side briefly waits on an atomic cell, then falls back to the port.
 *
 * Two cells decide which side may write:
 *
 * - `BATCH`: `AWAY` (the node is busy or in its event loop), `PARKED` (it will look here), `GIVEN` (a batch is here).
 * - `OUTPUT`: `BY_PORT`, `AWAITED` (the router waits here), `HERE`, `POSTED` (sent by the port after all, because it is
 * too large or has a view).
 *
 * The body holds the batch from `GIVEN` until the node has run it, then the output until the next batch.
 */
import type { NodeOutput } from '../scheduler/batch.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { Bell } from './bell.ts';

const BATCH = 0;
const OUTPUT = 1;
const OPEN = 2;
const LENGTH = 3;
const BUSY = 4;
/** Indexes of the 64-bit cells, which follow the 32-bit ones. */
const NEXT_DUE = 4;
const BLOCKED_UNTIL = 5;
const HEAD_BYTES = 64;
/** The mailbox's capacity, enough for hundreds of messages. Larger batches and outputs use the port. */
const BODY_BYTES = 128 * 1024;

const AWAY = 0;
const PARKED = 1;
const GIVEN = 2;

const BY_PORT = 0;
const AWAITED = 1;
const HERE = 2;
const POSTED = 3;

export interface MailboxData {
  readonly memory: SharedArrayBuffer;
  /** The memory of the router's `Bell`. */
  readonly bell: SharedArrayBuffer;
}

class Mailbox {
  protected readonly cells: Int32Array;
  protected readonly times: Float64Array;
  protected readonly body: Uint8Array;
  protected readonly bell: Bell;

  constructor({ memory, bell }: MailboxData) {
    this.cells = new Int32Array(memory, 0, HEAD_BYTES / 4);
    this.times = new Float64Array(memory, 0, HEAD_BYTES / 8);
    this.body = new Uint8Array(memory, HEAD_BYTES);
    this.bell = new Bell(bell);
  }

  protected compareAndSwap(cell: number, before: number, after: number): boolean {
    return Atomics.compareExchange(this.cells, cell, before, after) === before;
  }
}

export class RouterMailbox extends Mailbox {
  readonly data: MailboxData;

  constructor(bell: SharedArrayBuffer) {
    const data = { memory: new SharedArrayBuffer(HEAD_BYTES + BODY_BYTES), bell };
    super(data);
    this.data = data;
  }

  get open(): boolean {
    return Atomics.load(this.cells, OPEN) === 1;
  }

  /** Call before `give`, to receive the output through the mailbox. */
  awaitOutput(): void {
    Atomics.store(this.cells, OUTPUT, AWAITED);
  }

  /** Hands a batch to a parked node. @returns false if it must go by the port instead */
  give(batch: Uint8Array): boolean {
    if (batch.length > BODY_BYTES || Atomics.load(this.cells, BATCH) !== PARKED) return false;
    this.body.set(batch);
    this.cells[LENGTH] = batch.length;
    if (!this.compareAndSwap(BATCH, PARKED, GIVEN)) return false;
    Atomics.notify(this.cells, BATCH);
    return true;
  }

  /** Sends a parked node back to its event loop, where it reads the port. */
  sendAway(): void {
    if (this.compareAndSwap(BATCH, PARKED, AWAY)) Atomics.notify(this.cells, BATCH);
  }

  /** Returns the output, whose bytes are valid until the next batch; `posted` if it went by the port; else `null`. */
  take(node: NodeId): NodeOutput | 'posted' | null {
    const state = Atomics.load(this.cells, OUTPUT);
    if (state === POSTED) return 'posted';
    if (state !== HERE) return null;
    return {
      node,
      bytes: this.body.subarray(0, this.cells[LENGTH]),
      nextDue: this.times[NEXT_DUE]!,
      blockedUntil: this.times[BLOCKED_UNTIL]!,
      busy: this.cells[BUSY] === 1,
      view: null,
    };
  }

  /** Stops waiting. @returns true if the output will come by the port, false if `take` already has it */
  leave(): boolean {
    return this.compareAndSwap(OUTPUT, AWAITED, BY_PORT);
  }
}

export class NodeMailbox extends Mailbox {
  constructor(data: MailboxData) {
    super(data);
    Atomics.store(this.cells, OPEN, 1);
  }

  /**
   * Promises to call `park`. Call before the output leaves: the router may have the next batch at once, and one that went
   * by the port would lie there while the node waits here.
   */
  expectBatch(): void {
    Atomics.store(this.cells, BATCH, PARKED);
  }

  /** Hands an output to a waiting router. @returns false if it must go by the port instead */
  deliver(output: NodeOutput): boolean {
    const { bytes, nextDue, blockedUntil, busy, view } = output;
    if (view !== null || bytes.length > BODY_BYTES || Atomics.load(this.cells, OUTPUT) !== AWAITED) return false;
    this.body.set(bytes);
    this.cells[LENGTH] = bytes.length;
    this.cells[BUSY] = busy ? 1 : 0;
    this.times[NEXT_DUE] = nextDue;
    this.times[BLOCKED_UNTIL] = blockedUntil;
    return this.ring(HERE);
  }

  posted(): void {
    this.ring(POSTED);
  }

  /** Waits up to `ms` for a batch, whose bytes are valid until it has run. After `null`, the next comes by the port. */
  park(ms: number): Uint8Array | null {
    Atomics.wait(this.cells, BATCH, PARKED, ms);
    if (Atomics.exchange(this.cells, BATCH, AWAY) !== GIVEN) return null;
    return this.body.subarray(0, this.cells[LENGTH]);
  }

  private ring(state: number): boolean {
    if (!this.compareAndSwap(OUTPUT, AWAITED, state)) return false;
    this.bell.ring();
    return true;
  }
}
