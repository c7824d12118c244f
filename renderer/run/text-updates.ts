/** Throttles the text about a playing run, which updates less often than the stage is painted. */
import { isFast, isSlow, type Playback } from '#cluster/events/frames.ts';
import type { FeedState } from './feed.ts';
import { inOwnFrame } from '../lib/animation-frames.ts';
import { throttledTogether } from '../lib/throttle.ts';

/** The text update interval, wall ms. It is longer in a fast run, whose changes cannot be read anyway. */
const EVERY_MS = 100;
const EVERY_FAST_MS = 200;
/** A busy run sends its next frame within this time. */
const NEXT_FRAME_MS = 20;

/** Schedules a commit for the next animation frame. A slow run commits immediately, since it sends few frames. */
export function scheduleCommit(playback: Playback, commit: () => void): void {
  if (isSlow(playback) && !document.hidden) queueMicrotask(commit);
  else requestAnimationFrame(commit);
}

export function throttleTextUpdates(write: (state: FeedState) => void): (state: FeedState) => void {
  let latest: FeedState;
  const writeLatest = (): void => write(latest);
  return throttledTogether<FeedState>(
    ({ playback }) => (isFast(playback) ? EVERY_FAST_MS : EVERY_MS),
    (state) => {
      latest = state;
      // In a fast run nearly all text changes at once, so give the update its own frame.
      if (isFast(state.playback)) inOwnFrame(writeLatest);
      else writeLatest();
    },
    NEXT_FRAME_MS,
  );
}
