import type { ComparisonListener, ComparisonThread } from '#features/experiments/window/comparison-thread.ts';
import type { FromLive } from '#features/experiments/compare/live.ts';
import { LiveComparison } from '#features/experiments/compare/run/live-comparison.ts';
import type { LiveData } from '#features/experiments/window/serve-comparison.ts';

/** Plays a comparison in the test's thread. Messages are copied, as between threads. @param clock wall time, ms */
export function inlineComparison(
  { comparison, starts, playback }: LiveData,
  listener: ComparisonListener,
  clock: () => number,
): ComparisonThread & { readonly live: LiveComparison } {
  let answer: Extract<FromLive, { id: number }>;
  const post = (sent: FromLive): void => {
    const message = structuredClone(sent);
    if (message.type === 'frames') listener.frames(message);
    else if (message.type === 'news') listener.news(message);
    else answer = message;
  };
  const live = new LiveComparison(comparison, starts, playback, post, clock);
  return {
    live,
    async ask(type, argument) {
      live.onMessage({ type: 'request', id: 1, request: { type, argument } as never });
      if (answer.type === 'refusal') throw new Error(answer.error);
      return answer.value as never;
    },
    acknowledge: (frames) => live.onMessage({ type: 'acknowledge', frames }),
    close: async () => {},
  };
}
