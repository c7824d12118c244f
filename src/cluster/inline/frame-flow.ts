import { FRAMES_UNACKNOWLEDGED_MAX } from '../events/frames.ts';

/** Flow control for a source of frames, which sends none to a viewer that is absent or lags behind. */
export class FrameFlow {
  /** Whether the viewer needs a snapshot. */
  protected behind = true;
  private attached = false;
  private sent = 0;
  private acknowledged = 0;

  /** Connects or resets the viewer, so that the next frame is a snapshot. */
  attach(): void {
    this.attached = this.behind = true;
    this.acknowledged = this.sent;
  }

  acknowledge(frame: number): void {
    if (frame > this.acknowledged && frame <= this.sent) this.acknowledged = frame;
  }

  get wanted(): boolean {
    return this.attached && this.sent - this.acknowledged < FRAMES_UNACKNOWLEDGED_MAX;
  }

  /** Counts a frame as sent, and returns its number. */
  protected countFrame(): number {
    return ++this.sent;
  }
}
