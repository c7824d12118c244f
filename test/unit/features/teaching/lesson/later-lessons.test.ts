/** Lessons 11 to 14: their open tasks, solved in other ways than *Show me* takes, and their questions. */
import { beforeAll, describe, expect, it } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { lessonTexts } from '#protocols/lessons.ts';
import { parseScenario } from '#scenario/parse.ts';
import type { RehearsedStep } from '#features/teaching/lesson/rehearsal.ts';
import { POINTS_MAX, questionsOf, scoreBlindRules } from '#test/support/teaching/blind-rules.ts';
import { Learner, stepsOf } from './learner.ts';

/** A command, or seconds to let pass. */
type Move = Command | number;

const timeOut = (node: number): Command => ({ type: 'fire', node, timer: 'election' });
const crash = (node: number): Command => ({ type: 'crash', node, point: 'now' });
const restart = (node: number): Command => ({ type: 'restart', node, disk: 'kept' });
const retire = (node: number, replace = false): Command => ({ type: 'retire', node, replace, cancel: false });
const configure = (config: object): Command => ({ type: 'configure', config });
const setLatency = (us: number): Command => ({
  type: 'network',
  settings: { latency: { distribution: 'constant', min: us } },
});

const attempts: Record<string, [what: string, isSolved: boolean, moves: Move[]][]> = {
  'lesson-11': [
    ['n4 wins a later term, after n5 has lost', true, [timeOut(5), 2, timeOut(4)]],
    ['n4 hands the entry to n3, which commits it', true, [crash(1), crash(2), timeOut(4), 2.6, timeOut(3)]],
    ['n2 is elected', false, [timeOut(2)]],
  ],
  'lesson-12': [
    ['n2 is elected with the promise of n1', true, [restart(1), crash(3), timeOut(2)]],
    ['n1 returns after an election, and leads again', true, [timeOut(2), 2, restart(1), 2, crash(2), timeOut(1)]],
    ['n2 is elected without n1', false, [timeOut(2)]],
  ],
  'lesson-13': [
    ['n3 is restarted to help with its own removal', true, [restart(3), retire(3)]],
    ['n3 is restarted and replaced, while n4 stays away', true, [restart(3), retire(3, true)]],
    ['n3 is removed without a majority', false, [retire(3)]],
  ],
  'lesson-14': [
    ['only the longest timeout is raised', true, [configure({ electionMax: 3_000_000 })]],
    ['the network is made faster', true, [setLatency(20_000)]],
    ['the heartbeat is slowed down', false, [configure({ heartbeat: 100_000 })]],
  ],
};

describe.each(Object.entries(attempts))('the open task of %s', (name, list) => {
  let steps: RehearsedStep[];
  beforeAll(() => {
    steps = stepsOf(lessonTexts[name]!);
  });

  it.each(list)('%s: solved is %s', async (_what, isSolved, moves) => {
    const learner = new Learner(steps);
    await learner.player.go(steps.findIndex(({ kind }) => kind === 'goal'));
    for (const move of [...moves, 15]) {
      if (typeof move === 'number') await learner.play().then(() => learner.wait(move * 1_000_000));
      else await learner.pause().then(() => learner.move(move));
    }
    expect(learner.player.view.phase).toBe(isSolved ? 'done' : 'task');
  });
});

it('no blind rule beats chance by more than 10 points in lessons 11 to 14 alone', () => {
  const questions = Object.keys(attempts).flatMap((name) =>
    questionsOf(parseScenario(lessonTexts[name]!, name).lesson!),
  );
  expect(scoreBlindRules(questions).filter(({ points }) => points > POINTS_MAX)).toEqual([]);
});
