/**
 * Gets a proposer to send the request that a step moves. It need only ask a quorum (*Paxos Made Simple*, section 2.2), and
 * may turn to the other acceptors when a timer fires, in the same ballot or in a new one.
 */
import { ENGINE_ANY_PROPOSER } from '#protocols/kit/engine.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { HandAction } from '#protocols/kit/trace.ts';
import { ballotKey } from '../labels/ballot.ts';
import type { BallotLabel } from '../labels/label.ts';
import { carries, isSameBallot, labelsOn, saidIn, waitingIn, type ProgramView } from './said.ts';
import { timersFor } from './timers.ts';

/** A proposer that draws three of five acceptors for each ballot picks a given three once in ten. */
const TRIES_MAX = { prepare: 100, accept: 8 };

/**
 * Returns a timer to fire if the node has sent the request to some acceptors, but never to one of `to`.
 * @param tries how many timers the step has fired for this
 */
export function askingOthers(
  view: ProgramView,
  node: NodeId,
  request: BallotLabel,
  to: readonly NodeId[],
  tries: number,
): HandAction | null {
  const is = request.is === 'accept' ? 'accept' : 'prepare';
  if (view.engine < ENGINE_ANY_PROPOSER || tries >= TRIES_MAX[is] || !view.isUp(node)) return null;
  const sent = (view.answers.sent ?? []).filter((one) => labelsOn(one).some((label) => label.is === is));
  const asked = sent.flatMap((one) => (one.from === node && carries(one, is, request) ? one.to : []));
  // Many programs call their own acceptor, or do without it.
  const asksItself = sent.some((one) => one.from === one.to);
  if (asked.length === 0 || to.every((one) => asked.includes(one) || (one === node && !asksItself))) return null;
  const [retry, ...others] = timersFor(view, node, request.slot);
  if (retry === undefined) return null;
  if (is === 'accept') {
    // A new ballot ends phase 2, so the retry comes last.
    const latest = saidIn(view, request.slot, 'prepare', node).at(-1)?.label ?? request;
    return isSameBallot(latest, request) ? { type: 'fire', node, timer: others[tries % others.length] ?? retry } : null;
  }
  // A timer may add one acceptor each time, so each fires once for every node.
  const timers = [...others, retry];
  return { type: 'fire', node, timer: timers[Math.floor(tries / view.actors.length) % timers.length]! };
}

/** Returns the moves that bring a refusal to a proposer, for one that repeats its requests until it is refused. */
export function beingRefused(view: ProgramView, node: NodeId, ballot: BallotLabel): HandAction[] {
  if (view.engine < ENGINE_ANY_PROPOSER) return [];
  const [request] = saidIn(view, ballot.slot, 'promise')
    .filter((one) => one.node !== node && view.isUp(one.node) && ballotKey(one.label.ballot) > ballotKey(ballot.ballot))
    .flatMap((one) =>
      (['accept', 'prepare'] as const).flatMap((is) => waitingIn(view, ballot, is, node, one.node) ?? []),
    );
  if (request === undefined) return [];
  return [
    { type: 'deliver', packet: request.packet },
    { type: 'deliver-new', from: request.to, to: node, labels: [] },
  ];
}
