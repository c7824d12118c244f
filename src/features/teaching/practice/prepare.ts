import { parseScenario } from '#scenario/parse.ts';
import { rehearse, type RehearsedStep } from '../lesson/rehearsal.ts';
import { lessonFileOf } from './lesson-file.ts';
import { sampleSet, type PracticeOrder, type PracticeSet } from './set.ts';

export interface PreparedPractice {
  readonly set: PracticeSet;
  /** The lesson file. */
  readonly text: string;
  readonly steps: readonly RehearsedStep[];
}

/**
 * Draws a set and plays it once, so that nobody is handed an answer that the cluster does not confirm. Often yields
 * the share that is drawn, from 0 to 1, so that a caller can let other work run.
 */
export function* preparePractice(order: PracticeOrder): Generator<number, PreparedPractice> {
  const set = yield* sampleSet(order);
  const text = lessonFileOf(set);
  yield 1;
  const steps = [];
  for (const step of rehearse(parseScenario(text, set.title).lesson!, set.title)) {
    steps.push(step);
    yield 1;
  }
  return { set, text, steps };
}
