/** Orders a host's first work, so that the parts do not compete: the window, then the run, then all else. */
import type { RequestHandlers } from './handle-request.ts';

/** Each stage begins after these delays at the latest, since a hidden or crashed window reports nothing. */
const DRAWN_TIMEOUT_MS = 5000;
const RUNNING_TIMEOUT_MS = 1000;
/** The time that the window gets to draw the run's first frame. */
const FIRST_FRAME_MS = 200;

const delay = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

export class StartUp {
  /** Resolves when the window is built, and the first run may start. */
  readonly drawn: Promise<void>;
  /** Resolves when the first run is on screen, and its replayer may start. */
  readonly settled: Promise<void>;
  #markDrawn!: () => void;
  #markRunning!: () => void;

  constructor() {
    const attached = new Promise<void>((resolve) => (this.#markDrawn = resolve));
    const running = new Promise<void>((resolve) => (this.#markRunning = resolve));
    this.drawn = Promise.race([attached, delay(DRAWN_TIMEOUT_MS)]);
    this.settled = this.drawn
      .then(() => Promise.race([running, delay(RUNNING_TIMEOUT_MS)]))
      .then(() => delay(FIRST_FRAME_MS));
  }

  /** Returns the handlers that follow the window's progress. @param begun resolves once there is a run to attach to */
  watching(
    handlers: Pick<RequestHandlers, 'session:attach' | 'frame:acknowledge'>,
    begun: Promise<unknown>,
  ): typeof handlers {
    let isOpening = true;
    void begun.then(() => (isOpening = false));
    return {
      'session:attach': async (what) => {
        this.#markDrawn();
        // Opening a file may itself need the replayer or the autosave.
        if (isOpening) this.#markRunning();
        if (what?.cluster === undefined) await begun;
        return handlers['session:attach'](what);
      },
      'frame:acknowledge': (frame) => {
        this.#markRunning();
        return handlers['frame:acknowledge'](frame);
      },
    };
  }
}
