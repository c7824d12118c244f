/**
 * Play, pause and speed as the window shows them: what main has told, and over it what was asked for and is not
 * confirmed yet. Frames that were under way still say otherwise, and frames and answers come in either order.
 */
import type { Transport } from '../src/contract/index.ts';

export class AskedTransport {
  #asked: { -readonly [K in keyof Transport]?: Transport[K] } = {};
  /** Until all are answered, a frame that agrees with what was asked may be an older one. */
  #unanswered = 0;
  /** Whether a frame has come since the last question. */
  #heard = false;
  #violations = 0;

  /** Main is asked for a change; `answered` must follow. */
  ask(change: Partial<Transport>): void {
    this.#asked = { ...this.#asked, ...change };
    this.#unanswered++;
    this.#heard = false;
  }

  /** @returns whether to look at what main has told last: a run that is paused sends no further frame */
  answered(done: boolean): boolean {
    this.#unanswered--;
    if (!done) this.forget();
    return !done || this.#heard;
  }

  /** A frame has come. A run pauses itself at a violation, perhaps before any frame has said that it plays. */
  hear({ playing }: Transport, violations: number): void {
    if (violations > this.#violations && !playing && this.#asked.playing === true) delete this.#asked.playing;
    this.#violations = violations;
    this.#heard = true;
  }

  /** Main has paused the run without being asked to. */
  expectPause(): void {
    this.#asked.playing = false;
  }

  forget(): void {
    this.#asked = {};
  }

  /** What to show. What main confirms is no longer asked for. */
  over(told: Transport): Transport {
    if (this.#unanswered === 0) {
      if (this.#asked.playing === told.playing) delete this.#asked.playing;
      if (this.#asked.speed === told.speed) delete this.#asked.speed;
    }
    return { ...told, ...this.#asked };
  }
}
