import { expectOwnWords, leaderAmong } from '../vocabulary.ts';
import { expect, test } from '../fixtures.ts';

/** Terms of other protocols that must not appear in a ZAB run. */
const FOREIGN = /.*\b(?:ballots?|acceptors?|proposers?|promises?|chosen|slots?|instances?|terms?|phase [12])\b.*/gi;

test('a dragged-away ZAB leader is replaced in a later epoch, and catches up after healing @long', async ({
  person,
}) => {
  const { app, page } = person;
  await person.begin({ protocol: 'zab', seed: 3, clients: 1, config: { load: { sessions: 0 } } });
  const old = await leaderAmong(person, [1, 2, 3, 4, 5]);
  await expect(page.locator('.headline')).toContainText(`n${old} leads epoch 1.`);

  await person.dragOffIsland(old);
  await expect(person.island(old)).toHaveAccessibleName(/2 more would do, cannot commit/);
  const next = await leaderAmong(
    person,
    [1, 2, 3, 4, 5].filter((node) => node !== old),
  );
  await expect(page.locator('.headline')).toContainText(/leads epoch [2-9]/);
  await app.request('session:command', {
    type: 'request',
    node: 16,
    request: { type: 'operate', server: next, operation: { type: 'put', key: 'x', value: 'red' } },
  });
  await person.app.advance(10);
  await expect(app.node(next)).toHaveAccessibleName(/committed 1\b/);

  await person.dragOntoIsland(old, next);
  await person.app.advance(30);
  await expect(app.node(old)).toHaveAccessibleName(/committed 1\b/);
  await expectOwnWords(person, FOREIGN);
});
