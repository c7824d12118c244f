import { beforeAll, describe, expect, it } from 'vitest';
import { CommandError, type Command } from '#cluster/commands/commands.ts';
import type { RehearsedStep } from '#features/teaching/lesson/rehearsal.ts';
import { lessonTexts } from '#protocols/lessons.ts';
import { parseScenario } from '#scenario/parse.ts';
import { mix } from '#util/random.ts';
import { breadth } from '#test/support/breadth.ts';
import { clusterAt, Learner, stepsOf } from './learner.ts';
import { SLOW } from '#test/support/tiers.ts';

describe.each(Object.entries(lessonTexts))('%s', (name, text) => {
  let steps: RehearsedStep[];
  /**
   * The digests before and after each step. They are an independent check, since the lesson player compares only
   * commands.
   */
  let digests: { task: string; done: string }[];
  beforeAll(() => {
    steps = stepsOf(text);
    digests = steps.map(({ before, after }) => ({ task: clusterAt(before).digest, done: clusterAt(after).digest }));
  });

  it('the lesson has pointers, hints and explanations in every step, and a reply to every wrong prediction', () => {
    expect(steps.length).toBeGreaterThanOrEqual(10);
    // Beside a beginner's first votes, a pointer looks like one more ring. So lesson 0 has none.
    const isPointedRightly = ({ point }: RehearsedStep) => point.length > 0 === (name !== 'lesson-0');
    expect(steps.filter((step) => !isPointedRightly(step)).map(({ say }) => say)).toEqual([]);
    const lacking = steps.filter(
      ({ kind, hint, explain, answers }) =>
        !explain || (!hint && kind !== 'watch') || answers.some((one) => !one.right && !one.why),
    );
    expect(lacking.map(({ say }) => say)).toEqual([]);
  });

  it('the lesson ends with what was learned', () => {
    expect(parseScenario(text, 'lesson.yaml').learned).toEqual(expect.any(String));
  });

  it('the lesson is finished by the right moves and answers', async () => {
    const learner = new Learner(steps);
    const { player } = learner;
    for (const [index, step] of steps.entries()) {
      await player.go(index);
      expect(player.view).toMatchObject({ index, phase: 'task', drift: 'none', right: null, explain: '' });
      for (const move of step.moves) await learner.move(move);
      if (step.kind === 'predict') await player.show(step.answers.findIndex(({ right }) => right));
      if (step.kind === 'watch' || step.kind === 'goal') await learner.play();
      await learner.wait(step.kind === 'goal' ? step.after.end.at - step.before.end.at : undefined);
      expect(player.view).toMatchObject({
        index,
        phase: 'done',
        drift: 'none',
        restored: false,
        right: player.view.guess,
      });
      expect(learner.cluster.digest).toBe(digests[index]!.done);
    }
    expect(learner.loads.slice(1)).not.toContain(true);
  });

  it('the lesson disproves every wrong prediction with a run, and accepts no wrong move', SLOW, async () => {
    const learner = new Learner(steps);
    const { player } = learner;
    for (const [index, step] of steps.entries()) {
      for (const [guess, { right, why }] of step.answers.entries()) {
        if (right) continue;
        await player.go(index);
        await player.show(guess);
        expect(player.view).toMatchObject({ phase: 'running', right: null, why: '' });
        await learner.wait();
        expect(player.view).toMatchObject({ phase: 'done', guess, why });
        expect(player.view.right).not.toBe(guess);
        expect(learner.cluster.digest).toBe(digests[index]!.done);
      }
      if (step.moves.length === 0) continue;
      await player.go(index);
      await learner.move({ type: 'network', settings: { duplication: { probability: 0.01 } } });
      await learner.play();
      await learner.wait(10_000_000);
      expect(player.view).toMatchObject({ index, phase: 'task', explain: '' });
    }
  });

  it('the lesson never gets stuck or mistakes another run for its own under random interference', SLOW, async () => {
    for (let seed = 1; seed <= breadth(1, 12); seed++) {
      let draws = 0;
      const below = (count: number) => (mix(seed + text.length, ++draws) >>> 0) % count;
      const learner = new Learner(steps);
      const { player } = learner;
      for (const [index, step] of steps.entries()) {
        await player.go(index);
        for (let i = 0; i < 6; i++) {
          await interfere(learner, step, below);
          await player.look();
          const { phase, drift } = player.view;
          if (drift === 'none' && (phase === 'task' || (phase === 'done' && step.kind !== 'goal')))
            expect(learner.cluster.digest, `seed ${seed}, step ${index + 1}`).toBe(digests[index]![phase]);
        }
        if (player.view.phase === 'away') await player.go(index);
        await player.show();
        await learner.wait();
        expect(player.view, `seed ${seed}`).toMatchObject({ index, phase: 'done', drift: 'none' });
        expect(learner.cluster.digest).toBe(digests[index]!.done);
      }
    }
  });
});

async function interfere(learner: Learner, step: RehearsedStep, below: (count: number) => number): Promise<void> {
  const { header, journal } = learner.cluster.run();
  const node = 1 + below(header.nodes.length);
  const give = async (...commands: Command[]) => {
    for (const command of commands)
      await learner.move(command).catch((error) => error instanceof CommandError || Promise.reject(error));
  };
  const rewindTo = (count: number) =>
    learner.load({ run: { header, journal: journal.slice(0, count) }, end: journal[count] ?? { at: 0, seq: 0 } });
  const ways = [
    () => give(...header.nodes.map((one): Command => ({ type: 'crash', node: one, point: 'now' }))),
    () => give({ type: 'network', settings: { loss: { probability: 1 } } }),
    () => give({ type: 'crash', node, point: 'now' }, { type: 'restart', node, disk: 'erased' }),
    () => give({ type: 'partition', groups: [[node], header.nodes.filter((one) => one !== node)] }),
    () => give({ type: 'hold', on: true }),
    () => give(...step.moves),
    () => rewindTo(Math.max(0, journal.length - 1)),
    () => rewindTo(below(journal.length || 1)),
    () => learner.load({ run: { header: { ...header, seed: 77 }, journal: [] }, end: { at: 0, seq: 0 } }),
    () => learner.play().then(() => learner.wait(below(5_000_000))),
    () => learner.wait(8_000_000),
    () => learner.cluster.step(),
    () => learner.player.show(step.answers.length > 0 ? below(step.answers.length) : null),
    () => learner.player.leave().then(() => learner.player.go(learner.player.view.index)),
  ];
  await ways[below(ways.length)]!();
}
