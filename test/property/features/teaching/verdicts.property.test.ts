/** Checks the verdicts of lessons and challenges against an independent evaluator. */
import { expect, it } from 'vitest';
import { lessonTexts } from '#protocols/lessons.ts';
import { breadth } from '#test/support/breadth.ts';
import { challengeNamed, gradeText, Player, plays } from '#test/support/teaching/challenges.ts';
import { eventsOf } from '#test/support/events.ts';
import { clusterAt, stepsOf } from '#test/unit/features/teaching/lesson/learner.ts';
import { ReferenceEvaluator } from '../../view/claims/sentences.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';

it.each(Object.entries(lessonTexts))(
  'in the lesson %s, only the predictions marked as right come true',
  SLOW,
  (_, lesson) => {
    for (const { say, answers, right, before, after } of stepsOf(lesson).filter(({ kind }) => kind === 'predict')) {
      const reading = new ReferenceEvaluator(
        after.run.header,
        eventsOf(clusterAt(after).scheduler.log),
        before.end.seq,
        before.end.at,
      );
      const cameTrue = answers.filter((answer) => answer.expect.every(({ text }) => reading.holds(text)));
      expect(
        cameTrue.map(({ text }) => text),
        say,
      ).toEqual([answers[right!]!.text]);
    }
  },
);

for (const [name, { par, other, wrong }] of Object.entries(plays))
  it(`${name} is solved exactly if its goal is reached`, slowUnless(name === 'leave-in-doubt'), () => {
    const header = challengeNamed(name);
    const { goal, until } = header.challenge;
    // Each incomplete prefix of a solution serves as an attempt that nearly succeeds.
    const nearMisses = breadth([par], [par, other]).flatMap((play) => {
      const moves = play(new Player(header)).file.run.journal.filter(({ scripted }) => scripted === undefined);
      return moves.map(
        (_, count) => (player: Player) =>
          moves.slice(0, count).reduce((one, { at, command }) => one.at(at / 1e6).command(command), player),
      );
    });
    const verdicts = [par, other, wrong, ...nearMisses].map((play) => {
      const player = play(new Player(header));
      if (player.cluster.now < until) player.at(until / 1e6);
      const reading = new ReferenceEvaluator(
        header,
        eventsOf(player.cluster.scheduler.log).filter(({ at }) => at < until),
      );
      const { outcome } = gradeText(header, player.text);
      expect(outcome).toBe(goal.every((text) => reading.holds(text)) ? 'solved' : 'failed');
      return outcome;
    });
    expect(verdicts.slice(0, 3)).toEqual(['solved', 'solved', 'failed']);
  });
