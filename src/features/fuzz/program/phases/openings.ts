/**
 * The first turns of an instance. Most mistakes show only until a value is chosen, and chance seldom sets them up in
 * time. So each opening builds a situation that one rule exists for, and leaves the rest to chance.
 */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Turn } from './turns.ts';

/** `a` and `b` are rival proposers. */
type Opening = (a: NodeId, b: NodeId, nodes: readonly NodeId[]) => readonly Partial<Turn>[];

/** A ballot that proposes a new value if it can, gets too few votes, and leaves its other accepts waiting. */
const stalled = (proposer: NodeId, changes: Partial<Turn> = {}): Partial<Turn> => ({
  proposer,
  start: 'request',
  restarts: [],
  catchesUp: [],
  prepares: 'majority',
  prefers: 'fresh',
  stopsPromises: false,
  accepts: 'minority',
  crashesProposer: false,
  stopsVotes: 'quorum',
  delays: true,
  hasLateReplies: false,
  ...changes,
});

/** An old accept arrives after a higher ballot's promises, and after a restart. */
const lateAccept: Opening = (a, b, nodes) => [stalled(a), stalled(b), { restarts: nodes, catchesUp: nodes }];

/** An acceptor votes in a ballot whose prepare it missed, gets an older accept, and is asked for its vote. */
const overtakenVote: Opening = (a, b, nodes) => [
  stalled(a, { accepts: 'sender' }),
  stalled(b, { prefers: 'voters', accepts: 'all' }),
  stalled(b, { catchesUp: nodes, prepares: 'all' }),
];

/** Two values have votes, and each rival hears of both. */
const splitVotes: Opening = (a, b) => [
  stalled(a, { accepts: 'sender' }),
  stalled(b),
  stalled(a, { prefers: 'voters', accepts: 'sender' }),
  stalled(b, { prefers: 'voters' }),
];

/** A proposer crashes as its accept leaves, and is asked for another value. */
const forgottenProposal: Opening = (a) => [stalled(a, { crashesProposer: true }), stalled(a, { hasLateReplies: true })];

/** A proposer times out in phase 2, and then hears of a vote that its first quorum lacked. */
const secondQuorum: Opening = (a, b) => [
  stalled(a, { accepts: 'sender' }),
  stalled(b, { restarts: [a], accepts: 'sender' }),
  stalled(b, { start: 'timer', prefers: 'voters' }),
  stalled(b),
];

/** Promises, and then votes, arrive during the proposer's next ballot. */
const lateReplies: Opening = (a) => [
  stalled(a, { stopsPromises: true }),
  stalled(a, { start: 'timer', hasLateReplies: true, switchesSides: false, stopsVotes: 'all' }),
  stalled(a, { start: 'timer', hasLateReplies: true }),
];

/** One value collects votes in several ballots, and a majority in none. */
const scatteredVotes: Opening = (a, b) => [stalled(a), stalled(a), stalled(b, { prefers: 'voters' })];

export const openings: readonly Opening[] = [
  splitVotes,
  lateAccept,
  forgottenProposal,
  secondQuorum,
  overtakenVote,
  lateReplies,
  scatteredVotes,
];

/** Too few promises arrive twice, and then too few votes. */
const countedTwice: Opening = (a) => [
  stalled(a, { prepares: 'minority', repeats: 'promise' }),
  stalled(a, { repeats: 'accepted' }),
];

/** A restarted proposer is refused by its own acceptor, the only one that could remind it of its proposal. */
const refusedAtHome: Opening = (a, b) => [
  stalled(a, { accepts: 'sender' }),
  stalled(b, { prepares: 'minority', prefers: 'voters' }),
  stalled(a, { restarts: [a], prepares: 'all' }),
];

/** Like `lateAccept`, but the accept leaves after the restart, as it must over TCP. */
const acceptAfterRestart: Opening = (a, b) => [
  stalled(a, { prepares: 'all', stopsPromises: true }),
  stalled(b, { prepares: 'sender', delays: false }),
  stalled(a, { restarts: [b], catchesUp: [a], accepts: 'all' }),
];

/** Like `overtakenVote`, but a restart loses the prepare, so every link stays in order. */
const prepareLostInRestart: Opening = (a, b, nodes) => {
  const [missing = a, ...others] = nodes.filter((node) => node !== a && node !== b);
  const order = [...new Set([...others, a, b, missing])];
  return [
    stalled(a, { order, stopsPromises: true }),
    stalled(b, { order, stopsPromises: true }),
    stalled(b, { restarts: [missing], catchesUp: [b], accepts: 'all', prepares: 'sender', stopsVotes: 'all' }),
    stalled(b, { catchesUp: [a], accepts: 'all', prepares: 'all', stopsVotes: 'all' }),
  ];
};

/** These need a majority without the two rivals, or a minority with more than the proposer. */
export const openingsForFive: readonly Opening[] = [
  countedTwice,
  refusedAtHome,
  acceptAfterRestart,
  prepareLostInRestart,
];
