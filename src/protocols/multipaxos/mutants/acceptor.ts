import { compareBallots, NO_BALLOT } from '../../paxos-family/ballot.ts';
import type { MultiPaxosMessage } from '../machine/messages.ts';
import { bornRecord, slotOfRecord } from '../machine/records.ts';
import type { ServerState } from '../machine/state.ts';
import { deletePaged, getPaged, setPaged } from '#util/paged.ts';
import type { Effect, Saved } from '#protocols/kit/protocol.ts';
import { savingLast, type Mutant } from '#protocols/kit/mutants/mutant.ts';
import { logMutant, messageOf, alterOutgoing, type ServerTampering } from './log.ts';

const isPromise = ({ key }: Saved): boolean => key === 'ballot';
const isVote = (record: Saved): boolean => slotOfRecord(record) > 0;

function without(
  effects: readonly Effect<MultiPaxosMessage>[],
  lost: (record: Saved) => boolean,
): Effect<MultiPaxosMessage>[] {
  return effects.flatMap((effect): Effect<MultiPaxosMessage>[] => {
    if (effect.type !== 'save') return [effect];
    const records = effect.records.filter((record) => !lost(record));
    return records.length === 0 ? [] : [{ ...effect, records }];
  });
}

const forgetsPromises: ServerTampering = {
  before(state, input) {
    if (messageOf(input, 'prepare') === null) return;
    const { promised } = state;
    return () => void (state.promised = promised);
  },
  effects: (effects, _, input) => (messageOf(input, 'prepare') === null ? effects : without(effects, isPromise)),
};

const forgetsVotes: ServerTampering = {
  before(state, input) {
    const accept = messageOf(input, 'accept');
    if (accept === null) return;
    const vote = getPaged(state.votes, accept.slot);
    return () => {
      if (vote === undefined) deletePaged(state.votes, accept.slot);
      else if (accept.slot > state.compactedUpTo) setPaged(state.votes, accept.slot, vote);
    };
  },
  effects: (effects, _, input) => (messageOf(input, 'accept') === null ? effects : without(effects, isVote)),
};

/** Lowers the promise during a step that would otherwise reject the message. */
const withPromise = (
  type: 'prepare' | 'accept',
  lowered: (state: ServerState, ballot: ServerState['promised']) => ServerState['promised'],
  restored: boolean,
): ServerTampering => ({
  before(state, input) {
    const message = messageOf(input, type);
    if (message === null || compareBallots(message.ballot, state.promised) >= 0) return;
    const { promised } = state;
    state.promised = lowered(state, message.ballot);
    return () => {
      if (restored) state.promised = promised;
    };
  },
});

/** Keeps the matching records in memory only, so a crash loses them. */
const unsaved = (lost: (record: Saved) => boolean): ServerTampering => ({
  effects: (effects) => without(effects, lost),
});

const sendingBeforeSave = (type: 'prepare' | 'accept'): ServerTampering => ({
  effects: (effects, _, input) => (messageOf(input, type) === null ? effects : savingLast(effects)),
});

const alterStored = (find: (stored: readonly Saved[], state: ServerState) => readonly Saved[]): ServerTampering => ({
  input: (input, state) => (input.type === 'start' ? { ...input, stored: find(input.stored, state) } : input),
});

export const logAcceptorMutants: readonly Mutant[] = [
  logMutant(
    'accept-without-ballot-check',
    'An acceptor votes in any ballot, even below the one that it has promised.',
    withPromise('accept', (_, ballot) => ballot, true),
  ),
  logMutant(
    'lower-prepare-answered',
    'An acceptor promises a lower ballot than before, and forgets the higher promise.',
    withPromise('prepare', () => NO_BALLOT, false),
  ),
  logMutant(
    'promise-not-stored',
    'An acceptor promises and records nothing, neither in memory nor on disk.',
    forgetsPromises,
  ),
  logMutant('vote-not-stored', 'An acceptor votes and records only the promise.', forgetsVotes),
  logMutant(
    'promise-not-saved',
    'An acceptor keeps its promises in memory only. A crash loses them.',
    unsaved(isPromise),
  ),
  logMutant('vote-not-saved', 'An acceptor keeps its votes in memory only. A crash loses them.', unsaved(isVote)),
  logMutant(
    'promise-told-before-saved',
    'An acceptor sends its promise before it is saved.',
    sendingBeforeSave('prepare'),
  ),
  logMutant('vote-told-before-saved', 'An acceptor sends its vote before it is saved.', sendingBeforeSave('accept')),
  logMutant(
    'promise-hides-votes',
    'An acceptor promises without reporting its votes.',
    alterOutgoing('promise', (message) => ({ ...message, items: [] })),
  ),
  logMutant(
    'slots-above-not-reported',
    'An acceptor reports its vote in the first slot of a prepare, and none above it.',
    alterOutgoing('promise', (message) => ({
      ...message,
      items: message.items.filter(({ slot }) => slot === message.from),
      next: 0,
    })),
  ),
  logMutant(
    'disk-lost-at-restart',
    'A restarted server has lost everything but its name, and keeps voting as a member.',
    alterStored((stored) => stored.filter(({ key }) => key === 'born')),
  ),
  logMutant(
    'promise-lost-at-restart',
    'A restarted server has forgotten its promises.',
    alterStored((stored) => stored.filter((record) => !isPromise(record))),
  ),
  logMutant(
    'votes-lost-at-restart',
    'A restarted server has forgotten its votes.',
    alterStored((stored) => stored.filter((record) => !isVote(record))),
  ),
  logMutant(
    'erased-server-votes-on',
    'A server whose disk was erased keeps voting, instead of asking to become a member again.',
    alterStored((stored, { incarnation, founders, node }) => {
      return stored.length === 0 && incarnation > 1 && founders.includes(node) ? [bornRecord(1, true)] : stored;
    }),
  ),
  logMutant(
    'promise-repeated',
    'An acceptor sends every promise twice: harmless.',
    {
      effects: (effects) =>
        effects.flatMap((effect) =>
          effect.type === 'send' && effect.message.type === 'promise' ? [effect, effect] : [effect],
        ),
    },
    true,
  ),
  logMutant(
    'disk-read-backwards',
    'A restarted server reads its disk in another order and writes its promise again: harmless.',
    {
      ...alterStored((stored) => stored.toReversed()),
      effects: (effects, _, input) =>
        input.type === 'start' && input.stored.some(isPromise)
          ? [{ type: 'save', records: input.stored.filter(isPromise) }, ...effects]
          : effects,
    },
    true,
  ),
];
