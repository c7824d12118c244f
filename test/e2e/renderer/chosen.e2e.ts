import { expect, test } from '../fixtures.ts';

test('a value with three of five votes stays chosen when the cluster splits before any node learns it @long', async ({
  person,
}) => {
  const { app } = person;
  await person.begin({ seed: 1, network: { latency: { distribution: 'constant', min: 1_000_000 } } });
  await person.propose(1, 'raven');
  await person.show('Instance');
  const panel = person.panel('chosen');
  // The votes are saved 3 s after the proposal, and arrive 1 s later.
  await app.advance(3.5);
  await expect(panel).toContainText('"raven" is chosen. Nobody knows it yet');
  for (const node of [3, 4, 5]) await person.dragOffIsland(node);
  await app.expectIslands([[1, 2], [3], [4], [5]]);
  await person.app.advance(40);

  await expect(person.island(1, 2)).toHaveAccessibleName(
    /2 of 5 acceptors, 3 needed: one more would do, cannot choose/,
  );
  await expect.poll(() => person.highestRound(), 'n1 goes on trying').toBeGreaterThan(2);
  await expect(panel).toContainText('"raven" is chosen. Nobody knows it yet');
  expect(await app.chosen()).toMatchObject([{ slot: 1, value: 'raven', knownTo: [] }]);

  await person.dragOntoIsland(3, 1);
  await person.app.advance(30);
  await expect(panel).toContainText(/"raven" is chosen, known to n1, n2/);
});
