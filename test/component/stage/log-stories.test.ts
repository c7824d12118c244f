import { useByHand } from '#renderer/stores/by-hand/by-hand.ts';
import { afterEach, expect, it } from 'vitest';
import { headCountText, islandStatus } from '#view/model/network/islands.ts';
import { slotInFocus, tallyAt } from '#view/model/slots.ts';
import ColumnDetail from '#renderer/panels/rows/ColumnDetail.vue';
import { cardOf } from '#view/stage/nodes/cards.ts';
import { clear, play, settled, show, type TestScene } from '../support/mounting.ts';
import { opened, fullHeadline } from '../support/headline.ts';

afterEach(clear);

async function at(name: string, seconds: number): Promise<TestScene> {
  const on = await opened(name);
  await play(on, seconds * 1_000_000);
  return on;
}

function cardsOf({ run }: TestScene) {
  const world = run.world!;
  const focus = { slot: slotInFocus(world, null), picked: false, now: world.at, leaving: new Map() };
  return run.nodes.map((node) => cardOf(world, world.nodes.get(node)!, focus));
}

it('a ZAB membership change needs a majority of both the old and the new members', async () => {
  const on = await at('zab-new-members', 10.9);
  const world = on.run.world!;
  const leader = world.nodes.get(3)!;
  expect(tallyAt(world, leader, slotInFocus(world, null))).toMatchObject({ have: 1, goal: 3 });
  expect(headCountText(islandStatus(world, on.run.actors))).toBe(
    '3 of 3 old and 4 of 4 new members, a majority of each needed',
  );
  expect(cardsOf(on)[2]!.name).toContain('logged members,');
});

it('a joint configuration is named in full', async () => {
  expect(fullHeadline(await at('joint-consensus', 5.51))).toMatch(
    /^A change of members is committed\. .* Members n1 n4 n5 and n1 n2 n3: 4 nodes appended it in term 1\.$/,
  );
});

it('the ribbons outline an entry that has a majority but is not committed', async () => {
  const on = await at('figure-8', 12.9);
  expect(fullHeadline(on)).toMatch(/^3 of 5 have entry 2, but it is not committed\./);
  const squares = cardsOf(on).map(({ ribbon }) => ribbon.find(({ slot }) => slot === 2)!);
  expect(squares.filter(({ state, ink }) => state === 'held' && ink === '--value-red')).toHaveLength(3);
});

it('the headline reports a decision while a deposed leader still believes that it leads', async () => {
  const on = await at('two-leaders', 11.35);
  expect(fullHeadline(on)).toMatch(
    /^Slot \d+ is chosen: c2 sets x = "new side"\. Nobody knows it yet\. n4 leads with ballot 2\.4\..* n1 still believes that it leads\.$/,
  );
  const names = cardsOf(on).map(({ name }) => name);
  for (const side of ['old', 'new']) expect(names.join()).toContain(`accepted x = "${side} side"`);
  expect(cardsOf(on).flatMap(({ node, disc }) => (disc.state === 'filled' ? `n${node} ${disc.rank}` : []))).toEqual([
    'n1 1.1',
    'n4 2.4',
  ]);
});

it('the headline says that a new leader re-proposes a slot that it does not know to be chosen', async () => {
  expect(fullHeadline(await at('leader-crash', 10.2))).toContain(
    'n4 does not know that slot 3 is chosen, and asks again.',
  );
});

it('a vote in the table is coloured as chosen only once its value is chosen', async () => {
  const on = await at('adopted-value', 3);
  show(ColumnDetail);
  await settled();
  const values = () => [...document.querySelectorAll('.value')].map(({ classList }) => classList.contains('chosen'));
  expect(new Set(values())).toEqual(new Set([false]));
  await play(on, 10_000_000);
  expect(new Set(values())).toEqual(new Set([true]));
});

it('a server without a vote in the selected slot still shows its promise for all slots', async () => {
  const world = (await at('two-leaders', 10.7)).run.world!;
  expect(
    cardOf(world, world.nodes.get(3)!, { slot: 1, picked: true, now: world.at, leaving: new Map() }),
  ).toMatchObject({ name: expect.not.stringContaining('accepted'), rows: [{ label: 'promised', rank: '2.4' }, {}] });
});

it('a restart while paused shows at once, and no time passes', async () => {
  const { run } = await at('two-leaders', 1);
  await run.setPlayback({ playing: false });
  const before = run.frameNow;
  await run.command({ type: 'crash', node: 2 });
  await run.command({ type: 'restart', node: 2 });
  await expect.poll(() => run.world!.nodes.get(2)).toMatchObject({ up: true, incarnation: 2 });
  expect(run.frameNow - before).toBeLessThanOrEqual(1);
});

it('By hand ends when another run is opened', async () => {
  const on = await at('two-leaders', 1);
  await useByHand().enter();
  await settled();
  expect(useByHand().active).toBe(true);
  await on.run.switchRun('Open', on.bridge.request('library:open', { name: 'amnesia' }));
  await settled();
  expect(useByHand().active).toBe(false);
});
