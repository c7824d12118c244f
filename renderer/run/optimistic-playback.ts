/**
 * Optimistic playback state: the main process's last report, overlaid with unconfirmed requests. Frames in flight may
 * still carry the old state, and frames and replies arrive in either order.
 */
import type { Playback } from '#cluster/events/frames.ts';

export class OptimisticPlayback {
  #asked: { -readonly [K in keyof Playback]?: Playback[K] } = {};
  /**
   * The number of requests without a reply. While there are any, a frame that shows the requested state is no
   * confirmation, because it may predate the requests.
   */
  #unanswered = 0;
  #heard = false;
  #violations = 0;

  /** Records a requested change. A call to `onReply` must follow. */
  request(change: Partial<Playback>): void {
    this.#asked = { ...this.#asked, ...change };
    this.#unanswered++;
    this.#heard = false;
  }

  /**
   * Records the reply to a request.
   * @returns whether the caller must reapply the last reported state itself, because a paused run sends no more frames
   */
  onReply(done: boolean): boolean {
    this.#unanswered--;
    if (!done) this.forget();
    return !done || this.#heard;
  }

  /**
   * Records a frame. If a new violation has paused the run, a pending request to play is dropped, because no frame will
   * confirm it.
   */
  onFrame({ playing }: Playback, violations: number): void {
    if (violations > this.#violations && !playing && this.#asked.playing === true) delete this.#asked.playing;
    this.#violations = violations;
    this.#heard = true;
  }

  expectPause(): void {
    this.#asked.playing = false;
  }

  forget(): void {
    this.#asked = {};
  }

  /** Returns `reported` overlaid with the pending changes, and drops those that it confirms. */
  overlay(reported: Playback): Playback {
    if (this.#unanswered === 0) {
      if (this.#asked.playing === reported.playing) delete this.#asked.playing;
      if (this.#asked.speed === reported.speed) delete this.#asked.speed;
    }
    return { ...reported, ...this.#asked };
  }
}
