import { expect, it } from 'vitest';
import { stepText } from '#cluster/step-syntax/step-text.ts';
import type { RunOccurrence, WaitingMessage } from '#protocols/kit/trace.ts';
import { retell } from '#protocols/paxos/hand/retell.ts';

const [A, B, P] = [1, 2, 3];

function message(type: string, from: number, to: number): WaitingMessage {
  return { packet: 0, from, to, label: type, message: { type, instance: 1, ballot: { round: 1, node: P } } };
}

function reaction(input: WaitingMessage | null, sent: WaitingMessage[], request?: object): RunOccurrence {
  return { type: 'reaction', node: input?.to ?? P, input, sent, request };
}

it('a run is retold without learners, briefly and in full; a late promise keeps its own step', () => {
  const [toA, toB] = [message('prepare', P, A), message('prepare', P, B)];
  const [prompt, late] = [message('promise', A, P), message('promise', B, P)];
  const [accept, vote] = [message('accept', P, A), message('accepted', A, P)];
  const tellings = retell([
    reaction(null, [toA, toB], { type: 'propose', value: 'red' }),
    reaction(toA, [prompt]),
    reaction(toB, [late]),
    { type: 'crash', nodes: [B] },
    reaction(prompt, [accept]),
    reaction(late, []),
    { type: 'duplicate', message: accept },
    reaction(accept, [vote]),
    { type: 'duplicate', message: vote },
    reaction(vote, []),
  ]);
  const bare = [
    'P prepares 1 for red with A',
    'deliver prepare 1.3 from P to B',
    'B crashes',
    'P sends accept 1 to nobody',
    'deliver promise 1.3 from B to P',
    'P sends accept 1 to A',
  ];
  const learning = ['duplicate accepted 1.3 from A to P', 'deliver accepted 1.3 from A to P'];
  const full = [
    'P prepares 1 for red',
    'deliver prepare 1.3 from P to A',
    'deliver prepare 1.3 from P to B',
    'B crashes',
    'deliver promise 1.3 from A to P',
    'P sends accept 1 to nobody',
    'deliver promise 1.3 from B to P',
    'duplicate accept 1.3 from P to A',
    'P sends accept 1 to A',
  ];
  const texts = tellings.map((steps) => steps.map((step) => stepText(step, ['A', 'B', 'P'])));
  expect(texts).toEqual([bare, [...bare, ...learning], [...full, ...learning]]);
});
