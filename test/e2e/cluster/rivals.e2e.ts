import { expect, test } from '../fixtures.ts';
import { expectReadable, FRAME } from '../readable/index.ts';

test('a value on each side of a partition has one winner, and a click proposes the loser again @slow', async ({
  person,
}) => {
  const { app, page } = person;
  await person.begin({ seed: 7 });
  await person.dragOffIsland(2);
  await person.dragOntoIsland(3, 2);
  await person.propose(5, 'blue');
  await app.advance(4);
  await person.propose(2, 'red');
  await app.advance(2);
  await page.getByRole('button', { name: 'Heal' }).click();
  await app.advance(12);
  expect((await app.chosen()).map(({ value }) => value)).toEqual(['blue']);
  await expect(person.log).toContainText('red lost instance 1 to blue');
  await expectReadable(person, 'a value that lost', [...FRAME, '.propose']);
  await person.log.getByRole('button', { name: 'Propose again: red' }).click();
  expect((await app.advanceToChosen(2)).value).toBe('red');
});
