/** Plays lessons 11 to 14 in a small window, making each move with the controls that its step or hint names. */
import { expect, test } from '../../fixtures.ts';
import type { Person } from '../../person.ts';

type Move = (person: Person) => Promise<unknown>;

const timeOut = (person: Person, node: number) => person.chooseWithin(node, 'Fire timer', 'election timeout');

async function press({ app }: Person, ...keys: string[]): Promise<void> {
  for (const key of keys) await app.page.keyboard.press(key);
}

/** The moves by step number. Every other step is a prediction. */
const lessons: [name: string, steps: number, moves: Record<number, Move>][] = [
  [
    'lesson-11',
    11,
    {
      1: (person) => person.dragOffIsland(3),
      3: (person) => timeOut(person, 1),
      9: (person) => timeOut(person, 4).then(() => person.play()),
      10: (person) => person.choose(2, /^Restart without its last save/),
    },
  ],
  [
    'lesson-12',
    12,
    {
      1: (person) => person.dragOffIsland(1),
      3: (person) => person.crash(1).then(() => press(person, 'Shift+J')),
      7: async (person) => {
        await person.restart(1);
        await person.expectUp(1, true);
        await timeOut(person, 1);
        await person.play();
      },
    },
  ],
  [
    'lesson-13',
    12,
    {
      1: (person) => press(person, 'a'),
      3: (person) => person.dragOffIsland(4),
      5: async (person) => {
        await person.dragOntoIsland(4, 1);
        await person.choose(3, /^Remove n3(?! at once)/);
        await person.play();
      },
      8: (person) => person.choose(1, /^Remove n1(?! at once)/),
      11: (person) => person.crash(1).then(() => person.crash(2)),
    },
  ],
  [
    'lesson-14',
    11,
    {
      1: (person) => person.crash(1),
      5: (person) => person.crash(1),
      7: async (person) => {
        await person.openSettings();
        await person.settings.getByRole('button', { name: /^Elections/ }).click();
        await person.setNumber('Longest election timeout', '4000');
        await person.setNumber('Shortest election timeout', '2000');
        await person.play();
      },
      8: (person) => person.dragOffIsland(3),
    },
  ],
];

// Each takes a minute. course.test.ts plays the same lessons without a window.
for (const [name, steps, moves] of lessons) {
  test(`${name} can be played with the controls that it names @long`, async ({ person }) => {
    const { app } = person;
    const card = app.page.getByRole('region', { name: 'Lesson', exact: true });
    await person.begin({ seed: 1 });
    await app.request('learn:open', { name });
    for (let step = 1; step <= steps; step++) {
      await expect(card).toContainText(`Step ${step} of ${steps}`);
      await expect(card).toHaveAttribute('data-phase', 'task');
      const move = moves[step];
      await (move === undefined ? card.getByRole('button', { name: 'Show me' }).click() : move(person));
      if (move === undefined) {
        await expect(card).not.toHaveAttribute('data-phase', 'task');
        await app.request('playback:set', { speed: 'max' });
      }
      await expect(card).toHaveAttribute('data-phase', 'done');
      await expect(card).not.toContainText('restore');
      if (step < steps) await card.getByRole('button', { name: 'Next', exact: true }).click();
    }
  });
}
