import { savingLast, type Mutant } from '#protocols/kit/mutants/mutant.ts';
import type { Saved } from '#protocols/kit/protocol.ts';
import { ENGINE_STEP_RULES } from '#protocols/kit/engine.ts';
import { saving } from '../../log-family/mutants/tampering.ts';
import { latestConfig } from '../machine/members.ts';
import type { PreVote, RequestVote } from '../machine/messages.ts';
import { readRecord, termRecord } from '../machine/records.ts';
import type { ServerState } from '../machine/state.ts';
import { compacting, alterIncoming, laterTerm, messageOf, raftMutant, type RaftMutantStep } from './tampering.ts';

const NEWEST = Infinity;

const withVote =
  (vote: ServerState['vote']) =>
  (record: Saved): Saved => {
    const fact = readRecord(record);
    return fact?.type === 'term' ? termRecord(fact.term, vote) : record;
  };

const isTerm = (record: Saved): boolean => readRecord(record)?.type === 'term';

const forgetsVotes: RaftMutantStep = (state, input, step) => {
  const request = messageOf(input, 'request-vote');
  if (request === null) return step(input);
  const before = request.term > state.term ? null : state.vote;
  const effects = step(input);
  if (state.term === request.term) state.vote = before;
  return saving(effects, withVote(state.vote));
};

const forgetsItself: RaftMutantStep = (state, input, step) => {
  const { term } = state;
  const effects = step(input);
  if (state.term === term || state.vote?.node !== state.node) return effects;
  state.vote = null;
  return saving(effects, withVote(null));
};

const clearsVote: RaftMutantStep = (state, input, step) => {
  const effects = step(input);
  const message = messageOf(input, 'append-entries') ?? messageOf(input, 'heartbeat');
  if (message?.term === state.term && state.vote !== null) {
    state.vote = null;
    state.termDirty = true;
  }
  return effects;
};

/** Saves a new term in two writes: the first clears the vote, and the second stores the term. */
const savesTwice: RaftMutantStep = (state, input, step) => {
  const { term, vote } = state;
  const effects = step(input);
  const first = effects.findIndex((effect) => effect.type === 'save' && effect.records.some(isTerm));
  if (vote === null || first < 0 || state.term === term) return effects;
  return effects.toSpliced(first, 0, { type: 'save', records: [termRecord(term, null)] });
};

/** Records a vote for the sender of any later term, and grants that vote on request. */
const votesForAnySender: RaftMutantStep = (state, input, step) => {
  if (input.type !== 'message') return step(input);
  const { from, message } = input;
  if (message.type === 'request-vote') {
    const hasVote = message.term === state.term && state.vote?.node === from;
    return step(hasVote ? { ...input, message: { ...message, lastTerm: NEWEST } } : input);
  }
  const isNews = laterTerm(state, input) > 0;
  const effects = step(input);
  const member = latestConfig(state).members.find(({ node }) => node === from);
  if (!isNews || member === undefined || state.vote !== null) return effects;
  state.vote = member;
  return saving(effects, withVote(member));
};

/** A leader votes in a later term without entering it. */
const keepsLeading: RaftMutantStep = (state, input, step) => {
  const { mode, leading, term, leader } = state;
  const isOver = mode === 'leader' && messageOf(input, 'request-vote') !== null && laterTerm(state, input) > 0;
  const effects = step(input);
  if (!isOver) return effects;
  Object.assign(state, { mode, leading, term, leader });
  // The note would say that it gave up its term.
  const dropped = ['lead', 'cancelTimer', ...(state.engine >= ENGINE_STEP_RULES ? ['note'] : [])];
  return effects.filter(({ type }) => !dropped.includes(type));
};

const adoptsTerm: RaftMutantStep = (state, input, step) => {
  const term = laterTerm(state, input);
  if (state.mode === 'leader' && messageOf(input, 'refuse') !== null && term > 0)
    Object.assign(state, { term, vote: null, termDirty: true });
  return step(input);
};

const trusting =
  (trusts: (state: ServerState, lastTerm: number) => boolean): RaftMutantStep =>
  (state, input, step) => {
    const newest = <Message extends PreVote | RequestVote>(message: Message): Message => {
      return trusts(state, message.lastTerm) ? { ...message, lastTerm: NEWEST } : message;
    };
    return alterIncoming('pre-vote', newest)(state, input, (given) =>
      alterIncoming('request-vote', newest)(state, given, step),
    );
  };

export const electionMutants: readonly Mutant[] = [
  raftMutant(
    'logs-not-compared',
    'A server votes for any candidate, whatever the candidate’s log lacks.',
    trusting(() => true),
  ),
  raftMutant('vote-not-stored', 'A server votes and records nothing, neither in memory nor on disk.', forgetsVotes),
  raftMutant('vote-not-saved', 'A server keeps its votes in memory only. A crash loses them.', (_, input, step) => {
    return saving(step(input), withVote(null));
  }),
  raftMutant(
    'term-not-saved',
    'A server keeps its term and its vote in memory only. A crash loses both.',
    (_, input, step) => {
      return saving(step(input), (record) => (isTerm(record) ? null : record));
    },
  ),
  raftMutant(
    'own-vote-not-stored',
    'A candidate counts its own vote without storing it, and can vote for another.',
    forgetsItself,
  ),
  raftMutant('vote-told-before-saved', 'A server sends its vote before it is saved.', (_, input, step) => {
    return messageOf(input, 'request-vote') === null ? step(input) : savingLast(step(input));
  }),
  raftMutant(
    'older-vote-counted',
    'A candidate counts a vote that it was given in an earlier term.',
    alterIncoming('vote', (message, { mode, term }) =>
      mode === 'candidate' ? { ...message, term: Math.max(message.term, term) } : message,
    ),
  ),
  raftMutant(
    'vote-cleared-by-the-leader',
    'A server forgets its vote when it hears from a leader, although the term has not changed.',
    clearsVote,
  ),
  raftMutant(
    'vote-and-term-apart',
    'A server that enters a new term clears its vote in one write and stores the term in another.',
    savesTwice,
  ),
  raftMutant(
    'later-term-taken-for-a-vote',
    'A server that learns of a later term records a vote for the sender, without comparing logs.',
    votesForAnySender,
  ),
  raftMutant(
    'snapshot-without-a-last-term',
    'A server whose whole log is in the snapshot compares logs as if its own were empty.',
    compacting(trusting(({ last, compacted }, lastTerm) => last === compacted && lastTerm > 0)),
  ),
  raftMutant(
    'leader-ignores-later-term',
    'A leader that votes for another in a later term keeps leading in its own.',
    keepsLeading,
  ),
  raftMutant(
    'leader-adopts-later-term',
    'A leader that learns of a later term from a refusal adopts that term and keeps leading.',
    adoptsTerm,
  ),
  raftMutant(
    'vote-repeated',
    'A server sends every vote twice: harmless.',
    (_, input, step) =>
      step(input).flatMap((effect) =>
        effect.type === 'send' && effect.message.type === 'vote' ? [effect, effect] : [effect],
      ),
    true,
  ),
];
