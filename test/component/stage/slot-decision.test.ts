import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { headlineOf } from '#view/model/headline/headline.ts';
import { leaderOf } from '#view/model/leader.ts';
import { slotInFocus } from '#view/model/slots.ts';
import { cardOf } from '#view/stage/nodes/cards.ts';
import { play, type TestScene } from '../support/mounting.ts';
import { fullHeadline } from '../support/headline.ts';
import { clearStage, stubStageLayout, node, stage } from './stage-scene.ts';
import { SLOW, slowUnless } from '../../support/tiers.ts';

beforeEach(stubStageLayout);
afterEach(clearStage);

const all = (selector: string): HTMLElement[] => [...document.querySelectorAll<HTMLElement>(selector)];

async function until(on: TestScene, isSo: () => boolean): Promise<void> {
  for (let i = 0; i < 400 && !isSo(); i++) await play(on, 60_000);
  expect(isSo()).toBe(true);
}

describe.each([
  ['multipaxos', 'chosen', 'votes'],
  ['raft', 'committed', 'copies'],
  ['zab', 'committed', 'acks'],
])('the stage of %s', (protocol, chosen, answers) => {
  /** Sends one request to an idle cluster, and plays until its slot is in focus. */
  async function asked() {
    const on = await stage(20_000_000, { protocol, config: { load: { sessions: 0 } } });
    const world = () => on.run.world!;
    const slot = world().chosenCount + 1;
    expect(all('.decider')).toEqual([]);
    await on.run.command({
      type: 'request',
      node: 16,
      request: { type: 'operate', operation: { type: 'put', key: 'x', value: '3' } },
    });
    await until(on, () => slotInFocus(world(), null) === slot);
    return { on, world, slot, leader: leaderOf(world())!.node };
  }

  it(
    'a slot is shown from its first vote until shortly after the decision',
    slowUnless(protocol === 'raft'),
    async () => {
      const { on, world, slot, leader } = await asked();
      expect(fullHeadline(on)).toMatch(
        new RegExp(`^n${leader} leads .* n${leader} has 1 of 3 ${answers} in \\w+ ${slot}\\.$`),
      );
      expect(node(leader).getAttribute('aria-label')).toContain(` x = 3, has 1 of 3 ${answers}`);

      await until(on, () => world().chosen.has(slot));
      const { quorum } = world().chosen.get(slot)!;
      expect(fullHeadline(on)).toContain(`${slot} is ${chosen}: c1 sets x = 3. Nobody knows it yet.`);
      expect(all('.decider').map(({ dataset }) => Number(dataset.node))).toEqual(quorum);
      for (const voter of quorum) expect(node(voter).getAttribute('aria-label')).toContain(' x = 3');

      await play(on, 8_000_000);
      expect(fullHeadline(on)).toMatch(new RegExp(`^n${leader} leads`));
      expect(all('.decider')).toEqual([]);
    },
  );

  it('the stage keeps the voters of an unlearned decision marked after the leader crashes', SLOW, async () => {
    const { on, world, slot, leader } = await asked();
    await until(on, () => world().chosen.has(slot));
    await on.run.command({ type: 'partition', groups: [[1, 16, 17], [2], [3], [4], [5]] });
    await on.run.command({ type: 'crash', node: leader });
    await play(on, 8_000_000);
    expect(all('.decider')).toHaveLength(3);
    expect(fullHeadline(on)).not.toContain('sets x');
  });

  it('the stage shows no individual slots at high speed', SLOW, async () => {
    const { on, world, slot, leader } = await asked();
    await until(on, () => world().chosen.has(slot));
    expect(headlineOf(world(), slot, false, false, true).rest).toMatch(/ leads /);
    expect(
      cardOf(world(), world().nodes.get(leader)!, { slot, picked: false, fast: true, now: 0, leaving: new Map() }),
    ).toMatchObject({ name: expect.not.stringContaining('x = 3'), decider: false, goal: 0 });
  });
});
