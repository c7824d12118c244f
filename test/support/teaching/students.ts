/** Simulated students who take practice sets. */
import { diagnose } from '#features/teaching/practice/diagnosis.ts';
import { createRandom, nextFloat, nextInteger } from '#util/random.ts';
import { kindOf, type WrittenQuestion } from './practice.ts';

const SLIP = 0.1;

const rightOf = ({ answers }: WrittenQuestion): number => answers.findIndex(({ right }) => right);

/**
 * For each kind of question and misconception, in percent: the score of a student who follows it, and the lead over
 * chance of one who avoids its answer. Both guess if that answer is not offered.
 */
export function beliefScores(questions: readonly WrittenQuestion[]) {
  return [...new Set(questions.map(kindOf))].sort().flatMap((kind) => {
    const own = questions.filter((one) => kindOf(one) === kind);
    return Object.keys(own[0]!.misconceptions).map((name) => {
      let [follows, avoids] = [0, 0];
      for (const question of own) {
        const [pick, { length }] = [question.misconceptions[name]! - 1, question.answers];
        follows += pick < 0 ? 1 / length : Number(pick === rightOf(question));
        avoids += pick < 0 ? 0 : Number(pick !== rightOf(question)) / (length - 1) - 1 / length;
      }
      return { kind, name, follows: (100 * follows) / own.length, avoids: (100 * avoids) / own.length };
    });
  });
}

/** The percentage of students who get the right diagnosis. They follow a misconception, or none, and sometimes slip. */
export function diagnosedShare(
  protocol: string,
  sets: readonly (readonly WrittenQuestion[])[],
  name: string | null,
): number {
  const random = createRandom(1);
  const verdicts = sets.flatMap((set) => {
    const steps = set.map((one) => ({ ...one, right: rightOf(one) }));
    return Array.from({ length: 20 }, () => {
      const picks = steps.map(({ misconceptions, right, answers: { length } }) => {
        const intended = (misconceptions[name ?? ''] ?? right + 1) - 1;
        if (intended < 0) return nextInteger(random, 0, length - 1);
        return nextFloat(random) < SLIP ? (intended + nextInteger(random, 1, length - 1)) % length : intended;
      });
      return (diagnose(protocol, steps, picks).misconception?.name ?? null) === name;
    });
  });
  return (100 * verdicts.filter(Boolean).length) / verdicts.length;
}
