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
  /**
   * The last frame that may predate the requests, if known. An earlier one confirms nothing. A later one is right even
   * if it contradicts them: a run can pause again, such as at a violation, before any frame has shown it playing.
   */
  #lastStale: number | null = null;

  /** Records a requested change. A call to `onReply` must follow. */
  request(change: Partial<Playback>): void {
    this.#asked = { ...this.#asked, ...change };
    this.#unanswered++;
    this.#heard = false;
  }

  /**
   * Records the reply to a request.
   * @param lastStale the last frame that may predate the change; `null` if the request failed
   * @returns whether the caller must reapply the last reported state itself, because a paused run sends no more frames
   */
  onReply(lastStale: number | null): boolean {
    this.#unanswered--;
    if (lastStale === null) this.forget();
    else this.#lastStale = lastStale;
    return lastStale === null || this.#heard;
  }

  onFrame(): void {
    this.#heard = true;
  }

  expectPause(): void {
    this.#asked.playing = false;
    // Frames of the playing run may still be in flight.
    this.#lastStale = null;
  }

  forget(): void {
    this.#asked = {};
  }

  /**
   * Returns `reported` overlaid with the pending changes, and drops those that it confirms or outdates.
   * @param frame the number of the frame that reported it
   */
  overlay(reported: Playback, frame: number): Playback {
    const lastStale = this.#lastStale ?? frame;
    if (this.#unanswered === 0 && frame >= lastStale) {
      if (frame > lastStale) this.forget();
      if (this.#asked.playing === reported.playing) delete this.#asked.playing;
      if (this.#asked.speed === reported.speed) delete this.#asked.speed;
    }
    return { ...reported, ...this.#asked };
  }
}
