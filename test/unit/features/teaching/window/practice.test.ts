import { expect, it } from 'vitest';
import { TaskCancelledError, Tasks } from '#session/tasks.ts';
import { practiceLesson } from '#features/teaching/window/practice.ts';

const tasks = new Tasks(() => {});
const draw = (protocol: string) => tasks.run('Drawing', (task) => practiceLesson({ protocol, seed: 7 }, task));

it('the event loop turns while a set is drawn, so the user can cancel it', async () => {
  setImmediate(() => tasks.cancelAll());
  await expect(draw('raft')).rejects.toThrow(TaskCancelledError);
});

it.each(['zab', 'constructor'])('the window cannot ask for practice in %s', async (protocol) => {
  await expect(draw(protocol)).rejects.toThrow('there is no practice for');
});
