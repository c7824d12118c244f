import { expect, it } from 'vitest';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { cardOf } from '#view/stage/nodes/cards.ts';
import { headerWith } from '../../../support/trace.ts';
import { replayed } from '../../../support/traced.ts';

function cardAfter(...more: string[]): string {
  const header = headerWith({ trace: ['n1 prepares 1 for red with all', 'n1 sends accept to all', ...more] });
  const cluster = new InlineCluster(header, { observe: true });
  cluster.runUntil(1);
  const { world } = replayed(header, cluster);
  return JSON.stringify(cardOf(world, world.nodes.get(1), { slot: 1, picked: false, now: 0, leaving: new Map() }));
}

it('a proposer that has learned the value By hand is no longer said to lack votes', () => {
  expect(cardAfter()).toContain('heard 0 of 2');
  expect(cardAfter('n1 learns')).not.toContain('0 of 2');
});
