/** Takes a node for dead that does not do what the router waits for. */
import type { NodeLink } from './node-link.ts';

/** A node that has not finished its batch, started or answered after this much wall time, ms, is taken for dead. */
const NODE_TIMEOUT_MS = 20_000;
const LOOK_EVERY_MS = 1000;

export class Watchdog {
  private readonly clock: () => number;
  /** What a node is to do, and since when (wall time, ms). */
  private readonly waiting = new Map<NodeLink, { readonly since: number; readonly what: string }>();

  /** @param clock wall time in ms */
  constructor(clock: () => number) {
    this.clock = clock;
  }

  /** Watches from now on, without keeping the thread alive. */
  start(): void {
    setInterval(() => this.look(), LOOK_EVERY_MS).unref();
  }

  /** The same promise; the link of a node that never keeps it is ended. @param what the node is to do: `start` */
  within<T>(link: NodeLink, what: string, promise: Promise<T>): Promise<T> {
    this.waiting.set(link, { since: this.clock(), what });
    return promise.finally(() => this.waiting.delete(link));
  }

  private look(): void {
    for (const [link, { since, what }] of [...this.waiting]) {
      if (this.clock() - since >= NODE_TIMEOUT_MS) link.end(`did not ${what} within ${NODE_TIMEOUT_MS / 1000} s`);
    }
  }
}
