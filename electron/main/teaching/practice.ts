import { setImmediate as turn } from 'node:timers/promises';
import { CommandError } from '../../../src/engine/cluster/commands/commands.ts';
import { practiceKits } from '../../../src/protocols/practice.ts';
import { preparePractice } from '../../../src/teaching/practice/prepare.ts';
import { QUESTIONS_DEFAULT } from '../../../src/teaching/practice/set.ts';
import type { LessonStart } from '../run/run-start.ts';
import type { TaskControl } from '../tasks.ts';

/**
 * Draws a practice set in small pieces, because the event loop must keep forwarding frames and input.
 * @throws CommandError if the protocol has no practice questions
 */
export async function practiceLesson(protocol: string, seed: number, task: TaskControl): Promise<LessonStart> {
  if (!Object.hasOwn(practiceKits, protocol)) throw new CommandError(`there is no practice for “${protocol}”`);
  const work = preparePractice({ protocol, seed, questions: QUESTIONS_DEFAULT });
  let next = work.next();
  for (; next.done !== true; next = work.next()) {
    task.progress(next.value);
    await turn();
    task.signal.throwIfAborted();
  }
  const { set, steps } = next.value;
  return { id: `practice ${protocol} ${seed}`, title: set.title, steps, remarks: [] };
}
