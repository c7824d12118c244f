import type { NodeLink } from './node-link.ts';
import { idOf } from '#protocols/kit/protocol.ts';
import { threadFailure } from '#util/system/computer-failures.ts';

/** The time a node has to start, finish a batch or answer a request. */
const NODE_TIMEOUT_MS = 20_000;
const CHECK_INTERVAL_MS = 1000;

export class NodeWatchdog {
  /** Each node's pending action. Its wait is counted in checks, since the clock also runs while Synod is suspended. */
  private readonly waiting = new Map<NodeLink, { waitedMs: number; readonly what: string }>();
  /** Runs only while a node is awaited, so that the router of a paused run sleeps. */
  private timer: NodeJS.Timeout | undefined;

  /** Ends the link if the promise does not settle in time. @param what a verb for the error, such as `start` */
  within<T>(link: NodeLink, what: string, promise: Promise<T>): Promise<T> {
    this.waiting.set(link, { waitedMs: 0, what });
    this.timer ??= setInterval(() => this.checkTimeouts(), CHECK_INTERVAL_MS).unref();
    return promise.finally(() => this.waiting.delete(link));
  }

  private checkTimeouts(): void {
    for (const [link, action] of [...this.waiting]) {
      action.waitedMs += CHECK_INTERVAL_MS;
      const late = `did not ${action.what} within ${NODE_TIMEOUT_MS / 1000} s`;
      if (action.waitedMs >= NODE_TIMEOUT_MS) link.end(threadFailure(`the thread of ${idOf(link.node)}`, late).text);
    }
    if (this.waiting.size > 0) return;
    clearInterval(this.timer);
    this.timer = undefined;
  }
}
