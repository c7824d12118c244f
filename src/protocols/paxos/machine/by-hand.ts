/**
 * The proposer, By hand (src/protocols/kit/trace.ts): it begins each phase when it is told to. The rules stay in proposer.ts,
 * and this file holds every exception to them.
 */
import { ENGINE_STEP_RULES } from '#protocols/kit/engine.ts';
import type { Input } from '#protocols/kit/protocol.ts';
import { replyWith } from '#protocols/kit/reply.ts';
import type { HandMachine } from '#protocols/kit/trace.ts';
import { getPaged } from '#util/paged.ts';
import { formatBallot, isBallot } from '../../paxos-family/ballot.ts';
import type { PaxosRequest } from './config.ts';
import { keepAsEarlier, proposalAt } from './earlier-ballots.ts';
import { quote, type PaxosMessage } from './messages.ts';
import {
  accept,
  answer,
  countPromise,
  countTimeout,
  createProposal,
  hasPromises,
  onChosen,
  onNack,
  onOwnAcceptor,
  onPromise,
  onRetry,
  prepare,
  propose,
  rememberRival,
  RETRY,
} from './proposer.ts';
import { beliefs, watch } from './standing.ts';
import { NO_REQUEST, NO_VALUE } from './state.ts';
import type { ProposalState, Out, PaxosState } from './state.ts';

export const byHand: HandMachine<PaxosState, PaxosRequest, Input<PaxosMessage, PaxosRequest>> = {
  set(state, on) {
    if (on) state.hand ??= { earlier: new Map(), touched: new Set() };
    else leave(state);
  },
  watch,
  beliefs,
  resume: { type: 'resume' },
};

/** The proposer of the paper. */
const byItself = { propose, onPromise, onNack, onOwnAcceptor, onRetry, onChosen };

type Proposer = Readonly<typeof byItself>;

/** It decides by itself again, but its proposal may still lack a value, or list who reported which vote. */
const handedBack: Proposer = {
  ...byItself,
  propose(state, request, instance, value, out) {
    const current = state.proposer.proposals.get(instance);
    const mayPropose = state.isProposer && getPaged(state.learner.chosen, instance) === undefined;
    if (mayPropose && current?.wanted === NO_VALUE) Object.assign(current, { request, wanted: value });
    else propose(state, request, instance, value, out);
  },
  onPromise(state, from, message, out) {
    const proposal = state.proposer.proposals.get(message.instance);
    if (proposal?.phase !== 'prepare') return;
    if (countPromise(proposal, from, message) && hasPromises(state, proposal)) beginPhase2(state, proposal, out);
  },
  onRetry(state, instance, out) {
    const proposal = state.proposer.proposals.get(instance);
    if (!proposal) return;
    countTimeout(state, proposal, out);
    beginBallot(state, proposal, out);
  },
};

/** It waits for the user: a quorum begins no phase 2, and neither a higher ballot nor a chosen value ends a ballot. */
const whenTold: Proposer = {
  ...handedBack,
  onPromise(state, from, message) {
    const proposal = proposalAt(state, message.instance, message.ballot.round);
    if (proposal?.value !== null || !countPromise(proposal, from, message)) return;
    const { acceptedBallot: ballot, acceptedValue: value } = message;
    if (isBallot(ballot)) proposal.reports = [...(proposal.reports ?? []), { node: from, ballot, value }];
  },
  onNack: rememberRival,
  onOwnAcceptor() {},
  onChosen(state, instance, value, out) {
    const proposal = state.proposer.proposals.get(instance);
    if (proposal) answer(state, proposal, value, out);
  },
};

/** Returns the handlers of proposer.ts, unless the instance is By hand or has a proposal left over from that. */
export function proposerFor(state: PaxosState, instance: number): Proposer {
  if (state.hand !== undefined) return whenTold;
  const proposal = state.proposer.proposals.get(instance);
  return proposal?.wanted === NO_VALUE || proposal?.reports !== undefined ? handedBack : byItself;
}

function beginBallot(state: PaxosState, proposal: ProposalState, out: Out, round?: number): void {
  keepAsEarlier(state, proposal);
  delete proposal.reports;
  prepare(state, proposal, out, round);
}

function beginPhase2(state: PaxosState, proposal: ProposalState, out: Out): void {
  wantReported(proposal);
  accept(state, proposal, out);
}

/** A ballot can begin before any client has asked for a value. The reported value is then its own. */
function wantReported(proposal: ProposalState): void {
  if (proposal.wanted === NO_VALUE && isBallot(proposal.reportedBallot)) proposal.wanted = proposal.reportedValue;
}

function leave(state: PaxosState): void {
  // A value that was first named in an earlier ballot is still wanted.
  if (state.engine >= ENGINE_STEP_RULES)
    for (const { instance, wanted } of [...(state.hand?.earlier.values() ?? [])].reverse()) {
      const current = state.proposer.proposals.get(instance);
      if (current?.wanted === NO_VALUE) current.wanted = wanted;
    }
  delete state.hand;
}

/** Makes a learner report on the instances of a message, however far they are from the latest. */
export function touch({ hand }: PaxosState, message: PaxosMessage): void {
  for (const { instance } of message.type === 'learned' ? message.items : [message]) hand?.touched.add(instance);
}

/** Begins the ballot of `round` for a client's value. If that ballot has begun, the value replaces the one wanted. */
export function proposeIn(
  state: PaxosState,
  id: number,
  { instance, value, round }: { readonly instance: number; readonly value: string; readonly round: number },
  out: Out,
): void {
  const known = proposalAt(state, instance, round);
  if (!state.isProposer || (known === undefined && round <= state.proposer.round))
    return refuse(state, id, `begin round ${round}`, out);
  const current = state.proposer.proposals.get(instance) ?? createProposal(state, instance, NO_REQUEST, NO_VALUE);
  if (current.request !== NO_REQUEST) {
    const text = `n${state.node} was asked for ${quote(value)} instead of ${quote(current.wanted)}`;
    out.push({ type: 'reply', id: current.request, reply: replyWith('unknown', text) });
  }
  current.request = id;
  if (known === undefined) beginBallot(state, current, out, round);
  (known ?? current).wanted = value;
  const chosen = getPaged(state.learner.chosen, instance);
  if (chosen !== undefined) answer(state, current, chosen.value, out);
}

/** Begins the ballot of `round`, or sends its prepare again to the acceptors `to`. */
export function prepareIn(
  state: PaxosState,
  id: number,
  { instance, round, to }: Extract<PaxosRequest, { type: 'prepare' }>,
  out: Out,
): void {
  const ballot = { round, node: state.node };
  if (proposalAt(state, instance, round) !== undefined) {
    for (const acceptor of to) out.push({ type: 'send', to: acceptor, message: { type: 'prepare', instance, ballot } });
  } else if (state.isProposer && round > state.proposer.round) {
    const current = state.proposer.proposals.get(instance) ?? createProposal(state, instance, NO_REQUEST, NO_VALUE);
    beginBallot(state, current, out, round);
  } else return refuse(state, id, `begin round ${round}`, out);
  out.push({ type: 'reply', id, reply: replyWith('done', `n${state.node} prepared ${formatBallot(ballot)}`) });
}

/** Begins phase 2 of the ballot of `round`, or sends its accept again to the acceptors `to`. */
export function acceptIn(
  state: PaxosState,
  id: number,
  { instance, round, to }: Extract<PaxosRequest, { type: 'accept' }>,
  out: Out,
): void {
  const proposal = proposalAt(state, instance, round);
  if (proposal === undefined || (proposal.value === null && !canAccept(state, proposal)))
    return refuse(state, id, `send an accept in round ${round}`, out);
  const { ballot, value } = proposal;
  if (value === null) beginPhase2(state, proposal, out);
  else
    for (const acceptor of to)
      out.push({ type: 'send', to: acceptor, message: { type: 'accept', instance, ballot, value } });
  const text = `n${state.node} sent the accept of ${formatBallot(ballot)}`;
  out.push({ type: 'reply', id, reply: replyWith('done', text) });
}

/** Takes the decisions that were left to the user. A proposal that lacks promises goes on when its timer fires. */
export function resume(state: PaxosState, id: number, out: Out): void {
  for (const proposal of state.hand === undefined ? [...state.proposer.proposals.values()] : []) {
    const { instance } = proposal;
    const chosen = getPaged(state.learner.chosen, instance);
    wantReported(proposal);
    if (chosen !== undefined) onChosen(state, instance, chosen.value, out);
    else if (proposal.wanted === NO_VALUE) {
      state.proposer.proposals.delete(instance);
      out.push({ type: 'cancelTimer', name: RETRY + instance });
    } else if (proposal.phase === 'prepare' && hasPromises(state, proposal)) accept(state, proposal, out);
  }
  out.push({ type: 'reply', id, reply: replyWith('done', `n${state.node} decides by itself again`) });
}

function canAccept(state: PaxosState, proposal: ProposalState): boolean {
  return hasPromises(state, proposal) && (isBallot(proposal.reportedBallot) || proposal.wanted !== NO_VALUE);
}

function refuse(state: PaxosState, id: number, what: string, out: Out): void {
  out.push({ type: 'reply', id, reply: replyWith('refused', `n${state.node} cannot ${what}`) });
}
