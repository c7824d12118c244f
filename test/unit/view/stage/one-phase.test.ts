/** A cluster without phase 1 has no promises and no second phase to show. */
import { expect, it } from 'vitest';
import { phaseProgress } from '#view/model/headline/phases.ts';
import { hasCrown } from '#view/stage/nodes/crown.ts';
import { played, runOf } from '#test/support/scenarios.ts';
import { replayed } from '#test/support/traced.ts';

it.each([
  ['mutant: one-phase-final-votes', 1.5, false, 'n1 proposes red.'],
  ['mutant: one-phase-changing-votes', 1.5, false, 'n1 proposes red.'],
  ['mutant: one-phase-changing-votes', 2.5, false, 'n1 proposed red, and a quorum accepted it.'],
  ['', 3.5, true, 'Phase 2: n1 proposes red.'],
])('with “%s” at %d s, the proposer has a crown: %s, and the headline says “%s”', (mutant, until, crown, line) => {
  const run = runOf(`synod: 1
title: One request
protocol: paxos
nodes: 3
network: { latency: 1 s }
config: { retryAfter: 1 min }
commands: [{ at: 1 s, type: propose, node: n1, value: red }]
until: ${until} s
${mutant}`);
  const { world } = replayed(run.header, played(run));
  expect([hasCrown(world, world.nodes.get(1)!, false), phaseProgress(world).text]).toEqual([crown, line]);
});
