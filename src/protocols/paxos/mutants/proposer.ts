import { compareBallots, isBallot, NO_BALLOT, sameBallot } from '../../paxos-family/ballot.ts';
import { createPaged, getPaged, setPaged } from '#util/paged.ts';
import type { PaxosConfig } from '../machine/config.ts';
import type { Accepted, PaxosMessage } from '../machine/messages.ts';
import { paxos, type PaxosRequest, type PaxosState } from '../machine/paxos.ts';
import type { Effect, NodeId } from '#protocols/kit/protocol.ts';
import type { QuorumSystem } from '#protocols/kit/votes/quorum.ts';
import {
  byMajority,
  counted,
  savingLast,
  sending,
  tampered,
  type Mutant,
  type Tampering,
} from '#protocols/kit/mutants/mutant.ts';

export type PaxosTampering = Tampering<PaxosState, PaxosMessage, PaxosConfig, PaxosRequest>;

export function paxosMutant(name: string, meaning: string, tampering: PaxosTampering, control = false): Mutant {
  return { name, protocol: paxos.name, meaning, control, change: (protocol) => tampered(protocol, tampering) };
}

const quorums = (system: (acceptors: number) => QuorumSystem): PaxosTampering => ({
  config: (config) => ({
    ...config,
    quorum: system(config.roles.filter((roles) => roles.includes('acceptor')).length),
  }),
});

/** Ignores the proposer's saved round and its own promise when starting an attempt. */
const forgetsRounds: PaxosTampering = {
  before(state, input) {
    if (input.type === 'start') return () => void (state.proposer.round = 0);
    if (input.type !== 'request' || input.request.type !== 'propose') return;
    const { instance } = input.request;
    const own = getPaged(state.acceptor, instance);
    if (own === undefined) return;
    setPaged(state.acceptor, instance, { ...own, promised: NO_BALLOT });
    return () => setPaged(state.acceptor, instance, own);
  },
};

/** Each node gets its own range of rounds of this size: 10001, 10002, … for n1. */
const ROUNDS_PER_NODE = 10_000;

/** A proposer counts up within its own range of rounds, whatever higher ballots it has seen. */
const numbersByNode: PaxosTampering = {
  // Without backoff, a proposer that its own acceptor refuses would retry every microsecond.
  config: (config) => ({ ...config, backoff: true }),
  before(state, input) {
    const isProposal = input.type === 'request' && input.request.type === 'propose';
    if (!isProposal && input.type !== 'timer') return;
    const { proposer, acceptor } = state;
    proposer.round = Math.max(proposer.round, state.node * ROUNDS_PER_NODE);
    proposer.seen = 0;
    Object.assign(state, { acceptor: createPaged() });
    return () => void Object.assign(state, { acceptor });
  },
};

const countsOlderPromises: PaxosTampering = {
  input(input, state) {
    if (input.type !== 'message' || input.message.type !== 'promise') return input;
    const { message } = input;
    const proposal = state.proposer.proposals.get(message.instance);
    if (proposal === undefined || compareBallots(message.ballot, proposal.ballot) >= 0) return input;
    return { ...input, message: { ...message, ballot: proposal.ballot } };
  },
};

const NOTHING_REPORTED = { reportedBallot: NO_BALLOT, reportedValue: '' };

const ignoresVotes: PaxosTampering = {
  input(input) {
    if (input.type !== 'message' || input.message.type !== 'promise') return input;
    return { ...input, message: { ...input.message, acceptedBallot: NO_BALLOT, acceptedValue: '' } };
  },
};

const takesLowestVote: PaxosTampering = {
  input(input, state) {
    if (input.type !== 'message' || input.message.type !== 'promise') return input;
    const { reportedBallot, reportedValue } = state.proposer.proposals.get(input.message.instance) ?? NOTHING_REPORTED;
    if (!isBallot(reportedBallot) || compareBallots(input.message.acceptedBallot, reportedBallot) < 0) return input;
    return { ...input, message: { ...input.message, acceptedBallot: reportedBallot, acceptedValue: reportedValue } };
  },
  before(state, input) {
    if (input.type !== 'message' || input.message.type !== 'promise' || !isBallot(input.message.acceptedBallot)) return;
    const proposal = state.proposer.proposals.get(input.message.instance);
    if (proposal?.phase === 'prepare' && sameBallot(proposal.ballot, input.message.ballot))
      proposal.reportedBallot = NO_BALLOT;
  },
};

const proposesTwoValues: PaxosTampering = {
  effects(effects, { acceptors }) {
    const others = acceptors.slice(Math.ceil(acceptors.length / 2));
    return sending(effects, (message, to) =>
      message.type === 'accept' && others.includes(to) ? { ...message, value: `${message.value}′` } : message,
    );
  },
};

const announcesTooEarly: PaxosTampering = {
  effects(effects, state) {
    return effects.flatMap((effect): Effect<PaxosMessage>[] => {
      if (effect.type !== 'send' || effect.message.type !== 'accept') return [effect];
      const { instance, ballot, value } = effect.message;
      const told = { type: 'learned', instance, items: [{ instance, ballot, value }], more: false } as const;
      const learns = state.learners.includes(effect.to) && effect.to !== state.node;
      return learns ? [effect, { type: 'send', to: effect.to, message: told }] : [effect];
    });
  },
};

const alterVotes = (
  change: (vote: Accepted, from: NodeId, state: PaxosState) => { vote: Accepted; from: NodeId },
): PaxosTampering => ({
  input(input, state) {
    if (input.type !== 'message' || input.message.type !== 'accepted') return input;
    const { vote, from } = change(input.message, input.from, state);
    return { ...input, from, message: vote };
  },
});

const addsUpBallots = alterVotes((vote, from, state) => {
  const tallies = getPaged(state.learner.tallies, vote.instance) ?? [];
  const ballot = tallies.find(({ value }) => value === vote.value)?.ballot ?? vote.ballot;
  return { vote: { ...vote, ballot }, from };
});

const countsCopies = alterVotes((vote, from, state) => {
  const tallies = getPaged(state.learner.tallies, vote.instance) ?? [];
  const voters = tallies.find(({ ballot }) => sameBallot(ballot, vote.ballot))?.voters ?? [];
  const other = voters.includes(from) ? state.acceptors.find((node) => !voters.includes(node)) : undefined;
  return { vote, from: other ?? from };
});

export const paxosProposerMutants: readonly Mutant[] = [
  {
    ...paxosMutant(
      'quorum-of-one',
      'A single acceptor is a quorum, in both phases.',
      quorums(() => counted(1, 1)),
    ),
    reference: byMajority,
  },
  {
    ...paxosMutant(
      'quorums-that-do-not-meet',
      'Flexible Paxos with q1 + q2 = n: 2 and 2 of 4, say, so that a quorum of promises can miss a quorum of votes.',
      quorums((n) => counted(Math.floor(n / 2), Math.ceil(n / 2))),
    ),
    reference: byMajority,
  },
  paxosMutant(
    'ballot-reused-after-restart',
    'A restarted proposer starts counting its ballots again, and reuses one.',
    forgetsRounds,
  ),
  paxosMutant(
    'node-number-first',
    'Ballots begin with the node’s number, so a lower node cannot outbid a higher one. Only progress suffers.',
    numbersByNode,
  ),
  paxosMutant(
    'older-promise-counted',
    'A proposer counts a promise for an earlier ballot of its own.',
    countsOlderPromises,
  ),
  paxosMutant(
    'reported-votes-ignored',
    'A proposer proposes its own value, whatever votes were reported to it.',
    ignoresVotes,
  ),
  paxosMutant(
    'any-reported-value',
    'A proposer adopts any reported value, such as that of the lowest ballot. It takes three ballots to show.',
    takesLowestVote,
  ),
  paxosMutant(
    'two-values-at-a-ballot',
    'A proposer proposes one value to half of the acceptors and another to the rest.',
    proposesTwoValues,
  ),
  paxosMutant('value-nobody-wanted', 'A proposer that is free to choose proposes a value that no client asked for.', {
    effects: (effects, { proposer }) =>
      sending(effects, (message) => {
        const isFree =
          message.type === 'accept' && proposer.proposals.get(message.instance)?.reportedBallot.round === 0;
        return isFree ? { ...message, value: `nobody’s ${message.ballot.node}` } : message;
      }),
  }),
  paxosMutant('round-saved-too-late', 'A proposer saves its round only after it has sent the prepares.', {
    effects: (effects, _, { type }) => (type === 'message' ? effects : savingLast(effects)),
  }),
  paxosMutant(
    'chosen-before-quorum',
    'A proposer announces its value as chosen when it has only proposed it.',
    announcesTooEarly,
  ),
  paxosMutant('ballots-added-up', 'A learner adds up votes for a value from different ballots.', addsUpBallots),
  paxosMutant('copy-counted', 'A learner counts a duplicated vote twice.', countsCopies),
  paxosMutant(
    'legal-flexible-quorums',
    'Flexible Paxos with small quorums for votes and large ones for promises, q1 + q2 = n + 1: harmless.',
    quorums((n) => counted(n + 1 - Math.max(1, Math.floor(n / 2)), Math.floor(n / 2))),
    true,
  ),
];
