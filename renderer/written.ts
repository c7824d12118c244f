/** What is written about a run that plays follows what is painted of it. */
import { isFast, isSlow, type Transport } from '../src/contract/index.ts';
import type { FeedState } from './feed.ts';
import { inOwnFrame } from './frames.ts';
import { inStep } from './throttle.ts';

/** So often, wall ms; less often when time runs so fast that nobody could read what changes. */
const EVERY_MS = 50;
const EVERY_FAST_MS = 200;
/** A busy run has sent another frame by then. */
const NEXT_FRAME_MS = 20;

/**
 * Takes in news with the next animation frame. Those of a slow run at once: they are few, and most change nothing that
 * is seen.
 */
export function beforeShown(transport: Transport, commit: () => void): void {
  if (isSlow(transport) && !document.hidden) queueMicrotask(commit);
  else requestAnimationFrame(commit);
}

/** @returns what is to be told of every frame */
export function writtenSoon(write: (state: FeedState) => void): (state: FeedState) => void {
  let latest: FeedState;
  const writeLatest = (): void => write(latest);
  return inStep<FeedState>(
    ({ transport }) => (isFast(transport) ? EVERY_FAST_MS : EVERY_MS),
    (state) => {
      latest = state;
      // In a fast run nearly all words change at once.
      if (isFast(state.transport)) inOwnFrame(writeLatest);
      else writeLatest();
    },
    NEXT_FRAME_MS,
  );
}
