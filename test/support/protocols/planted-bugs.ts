/** Realistic bugs that only a rare schedule exposes. Each wraps the step function of a correct protocol. */
import { protocolNamed } from '#protocols/kits.ts';

const raft = protocolNamed('raft');
const multipaxos = protocolNamed('multipaxos');

const ignoringTermOf = (type: string) => ({
  ...raft,
  step(state, input) {
    const isOld = input.message?.type === type && input.message.term < state.term;
    return raft.step(state, isOld ? { ...input, message: { ...input.message, term: state.term } } : input);
  },
});

export const plantedBugs = {
  'an acknowledgement of an earlier term is counted': ignoringTermOf('appended'),
  'a vote of an earlier term is counted': ignoringTermOf('vote'),
  'a read is confirmed by a round that began before it': {
    ...raft,
    step(state, input) {
      const effects = raft.step(state, input);
      const { leading } = state;
      if (leading)
        leading.reads = leading.reads.map((read) => ({ ...read, round: Math.min(read.round, leading.round) }));
      return effects;
    },
  },
  'a promise from a new disk counts for the erased one': {
    ...multipaxos,
    step(state, input) {
      const asked = input.message?.type === 'promise' && state.term?.answers.get(input.from);
      return multipaxos.step(state, asked ? { ...input, message: { ...input.message, diskId: asked.diskId } } : input);
    },
  },
  'the first piece of a promise counts as the whole': {
    ...multipaxos,
    step: (state, input) =>
      multipaxos.step(
        state,
        input.message?.type === 'promise' ? { ...input, message: { ...input.message, next: 0 } } : input,
      ),
  },
};
