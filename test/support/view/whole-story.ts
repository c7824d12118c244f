import { tellPeriod } from '#view/results/period-story.ts';

/** Returns a period's sentences, with those that unfold on a click. */
export function wholeStory(...args: Parameters<typeof tellPeriod>): string[] {
  const { told, more } = tellPeriod(...args);
  return [...told, ...more];
}
