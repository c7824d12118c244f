import { compareBallots, NO_BALLOT, sameBallot } from '../../paxos-family/ballot.ts';
import { deletePaged, getPaged, setPaged } from '#util/paged.ts';
import type { PaxosMessage } from '../machine/messages.ts';
import type { PaxosState } from '../machine/paxos.ts';
import { readRecord, slotRecord, type AcceptorSlot } from '../machine/state.ts';
import type { Effect, Saved } from '#protocols/kit/protocol.ts';
import { savingLast, sending, type Mutant } from '#protocols/kit/mutants/mutant.ts';
import { paxosMutant, type PaxosTampering } from './proposer.ts';

const NO_SLOT: AcceptorSlot = { promised: NO_BALLOT, acceptedBallot: NO_BALLOT, acceptedValue: '' };

type Keep = (before: AcceptorSlot, after: AcceptorSlot) => AcceptorSlot;

/** Answers a message correctly, but keeps the result of `keep` in memory and on disk. */
const keeping = (type: 'prepare' | 'accept', keep: Keep): PaxosTampering => ({
  before(state, input) {
    if (input.type !== 'message' || input.message.type !== type) return;
    const { instance } = input.message;
    const before = getPaged(state.acceptor, instance) ?? NO_SLOT;
    return () => {
      const after = getPaged(state.acceptor, instance);
      if (after !== undefined && after !== before) setPaged(state.acceptor, instance, keep(before, after));
    };
  },
  effects(effects, state, input) {
    if (input.type !== 'message' || input.message.type !== type) return effects;
    return savingSlots(effects, (instance) => getPaged(state.acceptor, instance)!);
  },
});

function savingSlots(
  effects: readonly Effect<PaxosMessage>[],
  kept: (instance: number) => AcceptorSlot,
): Effect<PaxosMessage>[] {
  return effects.map((effect) => {
    if (effect.type !== 'save') return effect;
    const records = effect.records.map((record) => {
      const fact = readRecord(record);
      return fact.type === 'slot' ? slotRecord(fact.instance, kept(fact.instance)) : record;
    });
    return { ...effect, records };
  });
}

const unchecked = (type: 'prepare' | 'accept', keep: Keep): PaxosTampering => {
  const { before: remember, effects } = keeping(type, keep);
  return {
    before(state, input) {
      if (input.type !== 'message' || input.message.type !== type) return;
      const { instance, ballot } = input.message;
      const undo = remember!(state, input);
      const slot = getPaged(state.acceptor, instance);
      if (slot !== undefined && compareBallots(ballot, slot.promised) < 0) {
        setPaged(state.acceptor, instance, { ...slot, promised: NO_BALLOT });
      }
      return undo;
    },
    ...(effects && { effects }),
  };
};

/** Drops the saves caused by this message type, so a crash loses the state. */
const unsaved = (type: 'prepare' | 'accept'): PaxosTampering => ({
  effects: (effects, _, input) =>
    input.type === 'message' && input.message.type === type
      ? effects.filter((effect) => effect.type !== 'save')
      : effects,
});

const sendingBeforeSave = (type: 'prepare' | 'accept'): PaxosTampering => ({
  effects: (effects, _, input) =>
    input.type === 'message' && input.message.type === type ? savingLast(effects) : effects,
});

const alterStored = (find: (stored: readonly Saved[]) => readonly Saved[]): PaxosTampering => ({
  input: (input) => (input.type === 'start' ? { ...input, stored: find(input.stored) } : input),
});

const slots =
  (change: (slot: AcceptorSlot) => AcceptorSlot) =>
  (stored: readonly Saved[]): readonly Saved[] =>
    stored.map((record) => {
      const fact = readRecord(record);
      return fact.type === 'slot' ? slotRecord(fact.instance, change(fact.slot)) : record;
    });

/** Forgets the promise after sending a nack, so that a lower ballot is accepted next. */
const forgetsWhenRefusing: PaxosTampering = {
  effects(effects, state) {
    for (const effect of effects) {
      if (effect.type === 'send' && effect.message.type === 'nack') forgetPromise(state, effect.message.instance);
    }
    return effects;
  },
};

function forgetPromise(state: PaxosState, instance: number): void {
  const slot = getPaged(state.acceptor, instance);
  if (slot === undefined) return;
  if (slot.acceptedBallot.round === 0) deletePaged(state.acceptor, instance);
  else setPaged(state.acceptor, instance, { ...slot, promised: slot.acceptedBallot });
}

const repeatsPromise: PaxosTampering = {
  effects(effects, state, input) {
    if (input.type !== 'message' || input.message.type !== 'prepare') return effects;
    if (effects.some(({ type }) => type !== 'note')) return effects;
    const { instance, ballot } = input.message;
    const slot = getPaged(state.acceptor, instance);
    if (slot === undefined || !sameBallot(slot.promised, ballot)) return effects;
    const { acceptedBallot, acceptedValue } = slot;
    return [
      { type: 'send', to: input.from, message: { type: 'promise', instance, ballot, acceptedBallot, acceptedValue } },
    ];
  },
};

export const paxosAcceptorMutants: readonly Mutant[] = [
  paxosMutant(
    'accept-without-ballot-check',
    'An acceptor votes in any ballot, even below the one that it has promised.',
    unchecked('accept', ({ promised }, after) => ({
      ...after,
      promised: compareBallots(promised, after.promised) > 0 ? promised : after.promised,
    })),
  ),
  paxosMutant(
    'lower-prepare-answered',
    'An acceptor promises a lower ballot than before, and forgets the higher promise.',
    unchecked('prepare', (_, after) => after),
  ),
  paxosMutant(
    'promise-not-stored',
    'An acceptor promises and records nothing, neither in memory nor on disk.',
    keeping('prepare', (before) => before),
  ),
  paxosMutant(
    'vote-not-stored',
    'An acceptor votes and records only the promise.',
    keeping('accept', (before, { promised }) => ({ ...before, promised })),
  ),
  paxosMutant(
    'promise-not-raised-by-vote',
    'An acceptor that votes in a ballot whose prepare it missed keeps its lower promise.',
    keeping('accept', ({ promised }, after) => ({ ...after, promised })),
  ),
  paxosMutant(
    'promise-not-saved',
    'An acceptor keeps its promises in memory only. A crash loses them.',
    unsaved('prepare'),
  ),
  paxosMutant('vote-not-saved', 'An acceptor keeps its votes in memory only. A crash loses them.', unsaved('accept')),
  paxosMutant(
    'promise-told-before-saved',
    'An acceptor sends its promise before it is saved.',
    sendingBeforeSave('prepare'),
  ),
  paxosMutant('vote-told-before-saved', 'An acceptor sends its vote before it is saved.', sendingBeforeSave('accept')),
  paxosMutant('promise-hides-vote', 'An acceptor promises without reporting its last vote.', {
    effects: (effects) =>
      sending(effects, (m) => (m.type === 'promise' ? { ...m, acceptedBallot: NO_BALLOT, acceptedValue: '' } : m)),
  }),
  paxosMutant(
    'promise-lost-by-refusing',
    'An acceptor that refuses a ballot forgets the promise that made it refuse.',
    forgetsWhenRefusing,
  ),
  paxosMutant(
    'disk-lost-at-restart',
    'A restarted node has an empty disk, and takes part as if nothing had happened.',
    alterStored(() => []),
  ),
  paxosMutant(
    'promises-lost-at-restart',
    'A restarted node has forgotten its promises, but not its votes.',
    alterStored(slots((slot) => ({ ...slot, promised: NO_BALLOT }))),
  ),
  paxosMutant(
    'votes-lost-at-restart',
    'A restarted node has forgotten its votes, but not its promises.',
    alterStored(slots(({ promised }) => ({ ...NO_SLOT, promised }))),
  ),
  paxosMutant(
    'promise-repeated',
    'An acceptor answers a repeated prepare with the same promise: harmless.',
    repeatsPromise,
    true,
  ),
  paxosMutant(
    'disk-read-backwards',
    'A restarted node reads its disk in another order and writes it again: harmless.',
    {
      ...alterStored((stored) => stored.toReversed()),
      effects: (effects, _, input) =>
        input.type === 'start' && input.stored.length > 0
          ? [{ type: 'save', records: input.stored }, ...effects]
          : effects,
    },
    true,
  ),
];
