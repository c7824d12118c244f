// @module-tag slow
import { expect, test } from 'vitest';
import { allStoryNames, storyText } from '#session/launch/stories.ts';
import { inProcess } from '#test/released/in-process.ts';
import { jsonLines } from '#test/released/released.ts';

const judged = allStoryNames.filter((name) => !/^(challenge|sweep):/m.test(storyText(name)));

test.each(judged)('the built-in story %s passes --strict', async (name) => {
  const { code, output } = await inProcess(/^compare:/m.test(storyText(name)) ? 'compare' : 'run', name, '--strict');
  expect([code, jsonLines(output).flatMap(({ warnings = [] }) => warnings)]).toEqual([0, []]);
});
