/** The first lessons explain a word where they first need it, and quote the table as it is. */
import { expect, it } from 'vitest';
import { lessonTexts } from '#protocols/lessons.ts';
import { faceIn } from '#view/model/cluster.ts';
import { cellTexts } from '#view/stage/rows/attempts/words.ts';
import { Played } from '#test/support/trace.ts';
import { attemptsIn } from '#test/support/view/attempts.ts';
import { stepsOf } from './learner.ts';

const lessons = { 0: stepsOf(lessonTexts['lesson-0']!), 2: stepsOf(lessonTexts['lesson-2']!) };

it.each([
  [0, 'round', 'the first try'],
  [0, '2.1', 'is higher than 1.2'],
  [0, 'label', 'who promises'],
  [0, 'attempt 5', 'part 1'],
  [2, 'cut off', 'no message can reach them'],
  [2, 'disk', 'a crash does not erase'],
  [2, 'link', 'connection'],
] as const)('lesson %i explains “%s” in the step that first has it', (lesson, word, explanation) => {
  const texts = lessons[lesson].map(({ say, explain }) => `${say} ${explain}`.toLowerCase());
  expect(texts.find((text) => text.includes(word))).toContain(explanation);
});

it.each([
  [3, 3, 'promised, unheard'],
  [3, 7, 'promised, unheard'],
  [9, 9, 'refused for 1.5'],
])('what step %i of lesson 2 quotes is in the table after step %i: “%s”', (quoting, shown, quote) => {
  expect(lessons[2][quoting - 1]!.explain).toContain(`“${quote}”`);
  const { run, end } = lessons[2][shown - 1]!.after;
  const played = new Played(run.header);
  for (const { at, command, scripted } of run.journal) if (scripted === undefined) played.runUntil(at).command(command);
  const { world } = played.runUntil(end.at);
  const wording = { face: faceIn(world), shown: String, isByHand: false };
  const cells = attemptsIn(world, 1).flatMap((attempt) => attempt.cells.flatMap((phase) => Object.values(phase)));
  expect(cells.map((cell) => cellTexts(wording, cell)[0])).toContain(quote);
});
