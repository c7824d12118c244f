import { expect, it } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { Learner, stepsOf } from './learner.ts';

const split = (...groups: number[][]): Command => ({ type: 'partition', groups });
const crash = (node: number): Command => ({ type: 'crash', node, point: 'now' });

const ISOLATE = 'do: [{ type: partition, groups: [[n1, n2, n3, n4], [n5]] }]';
const PUT_APART = 'Put n1, n2, n3 and n4 on one island, and n5 on its own island.';
const APART = 'commands: [{ type: partition, groups: [[n1, n2, n3, n4], [n5]] }]';

async function learnerAt(step: string, fields = 'protocol: paxos'): Promise<Learner> {
  const learner = new Learner(stepsOf(`synod: 1\ntitle: Moves\n${fields}\nsteps: [{ say: Do it., ${step} }]`));
  await learner.player.go(0);
  return learner;
}

it.each<[hint: string, step: string, made: Command[], fields?: string]>([
  [`You changed the islands. ${PUT_APART}`, ISOLATE, [split([1, 3, 4, 5], [2])]],
  [`You left the islands as they were. ${PUT_APART}`, ISOLATE, [split([1, 2, 3, 4, 5])]],
  [
    'You changed the islands. Put n2 and n3 on one island, and n1 on its own island.',
    'commands: [{ type: partition, groups: [[n1, n2], [n3]] }], do: [{ type: partition, groups: [[n1], [n2, n3]] }]',
    [split([2], [1, 3])],
    'protocol: paxos\nnodes: 3',
  ],
  [
    'You changed the islands. Put n1, n2 and n3 on one island, and n4 and n5 each on its own island.',
    'do: [{ type: partition, groups: [[n1, n2, n3], [n4], [n5]] }]',
    [split([1, 2, 3], [4, 5])],
  ],
  [
    'You changed the islands. Put n1, n2 and n3 on one island, and n4 and n5 on another.',
    `${APART}, do: [{ type: partition, groups: [[n1, n2, n3], [n4, n5]] }]`,
    [split([1, 2, 3], [5], [4])],
  ],
  [
    'You changed the islands. Heal the network.',
    `${APART}, do: [{ type: partition, groups: [[n1, n2, n3, n4, n5]] }]`,
    [split([2, 3, 4], [1, 5])],
  ],
  [`You crashed n5. ${PUT_APART}`, ISOLATE, [crash(5)]],
  ['You crashed n4. Crash n5.', 'do: [{ type: crash, node: n4 }, { type: crash, node: n5 }]', [crash(4)]],
  ['You crashed A. Crash B.', 'do: [{ type: crash, node: B }]', [crash(1)], 'protocol: paxos\nnames: [A, B, C]'],
  [
    'You proposed blue at n2. Propose red at n1.',
    'do: [{ type: propose, node: n1, value: red }]',
    [{ type: 'propose', node: 2, value: 'blue' }],
  ],
  [
    'You restarted n3. Restart n3 with an erased disk.',
    'commands: [{ type: crash, node: n3 }], do: [{ type: restart, node: n3, disk: erased }]',
    [{ type: 'restart', node: 3, disk: 'kept' }],
  ],
  [
    'You fired the election timer of n2. Fire the election timer of n1.',
    'do: [{ type: fire, node: n1, timer: election }]',
    [{ type: 'fire', node: 2, timer: 'election' }],
    'protocol: raft',
  ],
  [
    'You cut the link from n1 to n3. Cut the link between n1 and n2.',
    'do: [{ type: cut, links: [{ from: n1, to: n2 }, { from: n2, to: n1 }] }]',
    [{ type: 'cut', links: [{ from: 1, to: 3 }] }],
  ],
  [
    'You changed the network’s settings. Change the network’s settings in the way that the step says.',
    'do: [{ type: network, settings: { loss: 50 % } }]',
    [{ type: 'network', settings: { loss: { probability: 0.1 } } }],
  ],
])('an unfinished action says “%s”', async (text, step, made, fields) => {
  const learner = await learnerAt(step, fields);
  for (const move of made) await learner.move(move);
  expect(learner.player.view).toMatchObject({ phase: 'task', shortfall: { text, isFinal: false } });
});

it('the hint goes when the step is reset, and when the move is made', async () => {
  const learner = await learnerAt(ISOLATE);
  await learner.move(split([1, 3, 4, 5], [2]));
  await learner.player.go(0);
  expect(learner.player.view.shortfall).toBeNull();
  await learner.move(split([1, 3, 4, 5], [2]));
  await learner.move(split([1, 2, 3, 4], [5]));
  expect(learner.player.view).toMatchObject({ phase: 'done', shortfall: null });
});
