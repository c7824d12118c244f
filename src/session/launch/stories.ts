import { comparisonStories as comparisons } from '#scenario/comparison-stories.ts';
import { experiments } from '#scenario/experiments.ts';
import { exerciseTexts } from '#scenario/exercises.ts';
import { libraryText, storyNames } from '#scenario/library.ts';
import { matchName } from '#util/spelling.ts';
import { nameInSourcePath } from './source-path.mjs';

export const allStoryNames: readonly string[] = [
  ...storyNames,
  ...Object.keys(exerciseTexts),
  ...Object.keys(comparisons),
  ...Object.keys(experiments),
];

/** Returns the built-in story with this name, or with this path in a release's source tree. */
export function matchStory(given: string): string | undefined {
  return matchName(nameInSourcePath(given) ?? given, allStoryNames);
}

export function storyText(name: string): string {
  return comparisons[name] ?? experiments[name] ?? exerciseTexts[name] ?? libraryText(name);
}
