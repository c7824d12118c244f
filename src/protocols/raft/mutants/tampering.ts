import { sending, type Mutant } from '#protocols/kit/mutants/mutant.ts';
import type { Effect, Input, NodeId } from '#protocols/kit/protocol.ts';
import { tampering, type WrappedStep } from '../../log-family/mutants/tampering.ts';
import type { RaftRequest } from '../machine/config.ts';
import { inLease } from '../machine/election-timeout.ts';
import { truncate } from '../machine/log.ts';
import type { RaftMessage } from '../machine/messages.ts';
import { raft } from '../machine/raft.ts';
import type { ServerState } from '../machine/state.ts';

export type RaftInput = Input<RaftMessage, RaftRequest>;
export type RaftEffects = Effect<RaftMessage>[];

export type RaftMutantStep = WrappedStep<ServerState, RaftMessage, RaftRequest>;

type MessageOf<Type extends RaftMessage['type']> = Extract<RaftMessage, { type: Type }>;

export const {
  mutant: raftMutant,
  syncMutant,
  messageOf,
  alterIncoming,
} = tampering<ServerState, RaftMessage, RaftRequest>(raft.name);

function is<Type extends RaftMessage['type']>(message: RaftMessage, type: Type): message is MessageOf<Type> {
  return message.type === type;
}

export function alterOutgoing<Type extends RaftMessage['type']>(
  type: Type,
  change: (message: MessageOf<Type>, to: NodeId, state: ServerState) => RaftMessage,
): RaftMutantStep {
  return (state, input, step) =>
    sending(step(input), (message, to) => (is(message, type) ? change(message, to, state) : message));
}

/** Before the step, deletes the uncommitted entries from index `from` on; none if it is `null`. */
export function truncating(from: (state: ServerState, input: RaftInput) => number | null): RaftMutantStep {
  return (state, input, step) => {
    const index = Math.max(state.commit + 1, from(state, input) ?? Infinity);
    const records = index > state.last ? [] : truncate(state, index);
    const effects = step(input);
    return records.length === 0 ? effects : [{ type: 'save', records }, ...effects];
  };
}

/** Takes a snapshot after every entry and keeps no log, so that snapshot bugs show early. */
export function compacting(broken: RaftMutantStep): RaftMutantStep {
  return (state, input, step) => {
    const { config } = state;
    if (config.snapshotEvery !== 1 || config.snapshotKeep !== 0)
      state.config = { ...config, snapshotEvery: 1, snapshotKeep: 0 };
    return broken(state, input, step);
  };
}

/** Drops a new leader's first append-entries, to expose actions that should wait for that entry. */
export const losingFirstEntry: RaftMutantStep = (state, input, step) => {
  const { mode } = state;
  const effects = step(input);
  return mode === 'leader' || state.mode !== 'leader'
    ? effects
    : sending(effects, (message) => (message.type === 'append-entries' ? null : message));
};

export function laterTerm(state: ServerState, input: RaftInput): number {
  if (input.type !== 'message' || !('term' in input.message) || input.message.type === 'pre-vote') return 0;
  const { message } = input;
  if (message.type === 'request-vote' && !message.transfer && inLease(state)) return 0;
  const term = message.type === 'pre-voted' ? message.own : message.term;
  return term > state.term ? term : 0;
}

/** Marks the part of a mutant that only helps its bug to show, and breaks no rule. */
export function helpedBy(harmless: RaftMutantStep, mutant: Mutant): Mutant {
  return { ...mutant, reference: raftMutant(mutant.name, mutant.meaning, harmless).change };
}
