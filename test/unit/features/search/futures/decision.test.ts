import { expect, it } from 'vitest';
import { stepAt } from '#cluster/world/place.ts';
import { jobOf } from '#features/fuzz/plan.ts';
import { count, runJobInline } from '#test/support/jobs.ts';
import { SLOW } from '#test/support/tiers.ts';
import { Played } from '#test/support/trace.ts';

it('the decision point is found even if hundreds of steps pass before the deciding vote', SLOW, () => {
  const played = Played.byHand({ nodes: 3 });
  // After step 4, two of three acceptors hold red, so every later ballot must propose it.
  played.type('n1 prepares 1 for red with all', 'n1 sends accept to n1');
  played.type('n2 prepares 2 for red with all', 'n2 sends accept to n2');
  for (let round = 3; round < 270; round++) played.type(`n1 prepares ${round} with all`);
  played.type('n1 sends accept to all');
  const { world, cluster } = played;
  const from = { ...cluster.run(), end: { at: world.at, seq: world.seq }, settled: true };
  const { result } = runJobInline(jobOf({ type: 'decision', protocol: 'paxos', from, slot: 1, statesMax: 10_000 }));
  expect([result.complete, stepAt(world, count(result, 'seq'))]).toEqual([true, 4]);
});
