import { setTimeout as sleep } from 'node:timers/promises';
import { MessageChannel, type MessagePort } from 'node:worker_threads';
import type { RunHeader } from '#cluster/setup/run.ts';
import type { FollowBatch, FollowCredit } from '#cluster/replayer/messages.ts';
import { ThreadCluster } from '#cluster/threads/thread-cluster.ts';
import { namedIds } from '#protocols/kit/named-text.ts';
import { TURN_MS, type DriveRequest, type DriveResult, type DriveListener } from './drive.ts';
import { workerFile } from '../worker-file.ts';
import { flushCodeCache } from '#util/system/code-cache.ts';
import { atMost } from '#util/system/turn.ts';
import { CLEAN_UP_MS, withWorkFolder } from '../with-work-folder.ts';

/** Virtual time of the first step, µs. Later steps adapt to the event rate. */
const TURN_US = 100_000;
const TURN_MIN_US = 1000;
const TURN_MAX_US = 10_000_000;
/** Target events per step, small enough to react to Ctrl+C promptly. */
const TURN_EVENTS = 2000;

const workers = {
  router: workerFile('router'),
  node: workerFile('node'),
};

class WatchedCluster {
  readonly cluster: ThreadCluster;
  latest: Pick<FollowBatch, 'end' | 'digest'> = { end: { at: 0, seq: 0 }, digest: '' };
  #batches = 0;
  #wake: () => void = () => {};
  #failure: Error | null = null;
  #turn = TURN_US;
  readonly #listener: DriveListener;

  /** @param feed the port on which the router sends event batches, as it does to the replayer thread */
  constructor(cluster: ThreadCluster, feed: MessagePort, listener: DriveListener) {
    this.cluster = cluster;
    this.#listener = listener;
    feed.on('message', ({ events, end, digest }: FollowBatch) => {
      if (events === null)
        this.#failure = new Error('events arrived faster than they could be printed; use --host inline');
      else if (events.count > 0) listener.events(events);
      this.latest = { end, digest };
      feed.postMessage({ taken: ++this.#batches } satisfies FollowCredit);
      this.#wake();
    });
    cluster.onFailure = (failure) => {
      this.#failure = failure;
      this.#wake();
    };
    cluster.onProblem = ({ title, detail }) => {
      listener.problem(namedIds(title), namedIds(detail));
      // The status request fails if the problem ended the router thread.
      cluster.status().catch((error: Error) => {
        this.#failure = error;
        this.#wake();
      });
    };
  }

  /** Advances one step towards virtual time `limit` (µs), and waits until its events are forwarded. */
  async advance(limit: number): Promise<Awaited<ReturnType<ThreadCluster['status']>>> {
    const before = await this.cluster.status();
    const status = await this.cluster.runUntil(Math.min(before.now + this.#turn, limit));
    await this.waitForEvents(status.events);
    const events = status.events - before.events;
    const next = events === 0 ? this.#turn * 2 : this.#turn * Math.min(2, TURN_EVENTS / events);
    this.#turn = Math.round(Math.min(TURN_MAX_US, Math.max(TURN_MIN_US, next)));
    await this.#listener.ready?.();
    return status;
  }

  /** Waits until this many events have been forwarded. @throws Error if the router thread has exited. */
  waitForEvents(events: number): Promise<void> {
    return this.until(() => this.latest.end.seq >= events);
  }

  /** Waits until `holds` is true, testing after each batch. @throws Error if the router thread has exited. */
  async until(holds: () => boolean): Promise<void> {
    while (!holds()) {
      if (this.#failure !== null) throw this.#failure;
      await new Promise<void>((resume) => (this.#wake = resume));
    }
  }
}

/** @throws SystemFailure if a disk or a thread fails */
export async function driveThreads(drive: DriveRequest): Promise<DriveResult> {
  const { header, until, speed, signal, listener } = drive;
  return withThreadCluster(header, listener, async (watched) => {
    const { cluster } = watched;
    let status = await cluster.status();
    const begun = performance.now();
    while (!signal.aborted && status.now < until && !status.awaitsStep) {
      const wall = speed === 'max' ? Infinity : Math.round((performance.now() - begun) * 1000 * speed);
      status = await watched.advance(Math.min(wall, until));
      if (speed !== 'max') await sleep(TURN_MS);
    }
    const { now, events, digest, script } = status;
    return { run: await cluster.run(), end: { at: now, seq: events }, digest, script };
  });
}

export async function withThreadCluster<T>(
  header: RunHeader,
  listener: DriveListener,
  use: (watched: WatchedCluster) => Promise<T>,
): Promise<T> {
  return withWorkFolder(async (directory) => {
    const playback = { playing: false, speed: 1 };
    const { port1, port2 } = new MessageChannel();
    const cluster = await ThreadCluster.start({
      header,
      run: 1,
      directory,
      workers,
      playback,
      observe: false,
      replayer: port2,
    });
    try {
      return await use(new WatchedCluster(cluster, port1, listener));
    } finally {
      port1.close();
      await flushCodeCache();
      await atMost(CLEAN_UP_MS, cluster.close());
    }
  }, true);
}
