import type { ScreenPoint } from '../app.ts';
import { expect, test } from '../fixtures.ts';
import type { Person } from '../person.ts';

const quiet = { load: { sessions: 0 } };
const C1 = 16;

test('the spare server is dragged onto the island, learns, and becomes a member @slow', async ({ person }) => {
  const { app, page } = person;
  await begin(person, 61);
  await person.app.withMotion();
  await person.waitForStillStage();
  const to = await app.centre(1);
  const between = { x: to.x, y: to.y + 90 };
  await app.dragBetween(await middleOf(person, '[data-spare] .disc'), between, async () => {
    await expect(person.preview).toContainText(/^n6 joins and catches up .* 6 members, majority 4$/);
  });
  await expect(app.node(6)).toHaveAccessibleName(/\bup\b/);
  await person.app.advance(30);
  await expect(page.getByRole('region', { name: 'Dock' })).toContainText('6 members');
  await expect(app.node(6)).not.toHaveAccessibleName(/joining/);
  await expect(person.island(1, 2, 3, 4, 5, 6, C1, C1 + 1)).toContainText('6 of 6');
});

test('a crashed server that is dropped on the bin is removed through the log @long', async ({ person }) => {
  const { app, page } = person;
  await begin(person, 62);
  const leader = await leaderOf(person);
  const going = leader === 2 ? 3 : 2;
  await person.crash(going);
  await person.waitForStillStage();
  await app.dragBetween(await app.centre(going), await middleOf(person, '[data-bin]'), async () => {
    await expect(person.preview).toContainText(`n${going} leaves through the log`);
  });
  await person.app.advance(30);
  await expect(app.node(going)).toHaveCount(0);
  await expect(page.getByRole('region', { name: 'Dock' })).toContainText('4 members');
  await person.expectLogged(`n${going} was removed`);
});

test('in ZAB, a server joins, and the leader leaves: another is elected @long', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ protocol: 'zab', seed: 64, config: quiet });
  const leader = await leaderOf(person);
  await app.pick('Tools', 'Members');
  const dock = page.getByRole('region', { name: 'Dock' });
  await person.waitForStillStage();
  const to = await app.centre(1);
  await app.dragBetween(await middleOf(person, '[data-spare] .disc'), { x: to.x, y: to.y + 90 }, async () => {
    await expect(person.preview).toContainText(/^n6 joins and catches up/);
  });
  await person.app.advance(30);
  await expect(dock).toContainText('6 members');
  await person.waitForStillStage();
  await app.dragBetween(await app.centre(leader), await middleOf(person, '[data-bin]'), async () => {
    await expect(person.preview).toContainText(`n${leader} leaves through the log`);
  });
  await person.app.advance(40);
  await expect(app.node(leader)).toHaveCount(0);
  await expect(dock).toContainText('5 members');
  expect(await leaderOf(person)).not.toBe(leader);
  await expect(page.locator('.headline')).toContainText(/leads epoch [2-9]/);
});

test('a client that is dragged away with the old leader waits, and two servers say that they lead @long', async ({
  person,
}) => {
  const { app, page } = person;
  // Turns checkQuorum off, so that the isolated leader does not step down.
  await begin(person, 63, { checkQuorum: false });
  const old = await leaderOf(person);
  for (const node of [old, C1])
    await app
      .node(node)
      .locator('.disc')
      .click({ modifiers: ['Shift'] });
  await person.dragOffIsland(C1);
  const rest = [1, 2, 3, 4, 5, C1 + 1].filter((node) => node !== old);
  await app.expectIslands([[old, C1], rest].sort((a, b) => a[0]! - b[0]!));
  await app.request('session:command', {
    type: 'request',
    node: C1,
    request: { type: 'operate', operation: { type: 'put', key: 'x', value: '3' }, server: old },
  });
  await person.app.advance(1);
  await expect(app.node(C1)).toHaveAccessibleName(/waits for put x = 3/);
  await person.app.advance(20);
  await expect(app.node(old)).toHaveAccessibleName(/leading in ballot .*outdated: n\d leads in ballot/);
  await expect(app.node(C1)).toHaveAccessibleName(/waits for put x = 3/);
  await page.getByRole('button', { name: /^Heal/ }).click();
  await person.app.advance(30);
  await expect(app.node(C1)).not.toHaveAccessibleName(/waits for/);
  await expect(app.node(old)).not.toHaveAccessibleName(/outdated/);
});

async function begin(person: Person, seed: number, config = {}): Promise<void> {
  await person.begin({ protocol: 'multipaxos', seed, config: { ...quiet, ...config } });
  await person.app.pick('Tools', 'Members');
  await leaderOf(person);
}

async function leaderOf({ app, page }: Person): Promise<number> {
  const leader = page.locator('button[data-node]:has(.leader)').first();
  await app.advanceUntil(leader, 4);
  await expect(leader).toBeVisible();
  return Number(await leader.getAttribute('data-node'));
}

async function middleOf({ page }: Person, selector: string): Promise<ScreenPoint> {
  const box = await page.locator(selector).boundingBox();
  if (box === null) throw new Error(`${selector} is not to be seen`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}
