/** A nondeterministic Paxos: each timer step emits a note with a random number. */
import { paxos } from '#protocols/paxos/machine/paxos.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';

export const nondeterministicPaxos: AnyProtocol = {
  ...paxos,
  step(state, input) {
    const effects = paxos.step(state, input);
    return input.type === 'timer' ? [...effects, { type: 'note', text: `rolled ${Math.random()}` }] : effects;
  },
};
