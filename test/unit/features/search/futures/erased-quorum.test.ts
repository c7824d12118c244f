import { expect, it } from 'vitest';
import { basisText } from '#features/search/futures/answer.ts';
import { canChangeJob } from '#features/search/futures/can-change.ts';
import { faceOf } from '#protocols/kits.ts';
import { runJobInline } from '#test/support/jobs.ts';
import { played, runOf } from '#test/support/scenarios.ts';

it.each(['multipaxos', 'raft', 'zab'])('%s: a proof names the voters that have since lost their disks', (protocol) => {
  const commands = [
    { at: '20 s', type: 'crash', node: 'n1' },
    { at: '21 s', type: 'restart', node: 'n1', disk: 'erased' },
  ];
  const scenario = { synod: 1, title: 'Erased', protocol, nodes: 1, seed: 1, commands, until: '22 s' };
  const from = played(runOf(JSON.stringify(scenario), 'erased.yaml')).run();
  const { answer } = runJobInline(canChangeJob({ type: 'outlook', protocol, from, slot: 1, statesMax: 100 })).result;
  expect(answer.proof).toMatchObject({ quorum: [1], erased: [1] });
  expect(basisText(faceOf({ name: protocol }), answer)).toContain('n1 has since lost its disk');
});
