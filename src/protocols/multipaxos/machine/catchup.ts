/** Catch-up: requesting and sending missed chosen commands (*Paxos Made Live*, sections 4.2 and 5.5). */
import { getPaged } from '#util/paged.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { nextItem } from '#util/random.ts';
import { legacy } from './legacy.ts';
import { otherMembers, memberStatusOf } from './members.ts';
import { ITEMS_MAX } from './messages.ts';
import type { SlotItem } from './messages.ts';
import { send } from './state.ts';
import type { Out, ServerState } from './state.ts';
import { LEARN } from './timers.ts';

/** Requests any missing slots up to `upTo` from a peer that has them, unless a query is already in flight. */
export function catchUpTo(state: ServerState, to: NodeId, upTo: number, out: Out): void {
  if (upTo > state.catchUpTarget) state.catchUpTarget = upTo;
  if (upTo > state.highest) state.highest = upTo;
  if (state.applied >= upTo) return;
  if (!state.queryInFlight) {
    state.queryInFlight = true;
    sendQuery(state, to, out);
  }
  if (!state.catchUpTimerSet) setLearnTimer(state, out);
}

/** Queries a random peer while chosen slots are missing, or while this server is waiting to become a member. */
export function onLearnTimer(state: ServerState, out: Out): void {
  state.catchUpTimerSet = false;
  state.queryInFlight = false;
  const memberStatus = memberStatusOf(state);
  const awaitsMembership = memberStatus === 'joining' || memberStatus === 'rebuilding';
  if (state.applied >= state.catchUpTarget && !awaitsMembership) return;
  const others = otherMembers(state);
  if (others.length > 0) sendQuery(state, nextItem(state.random, others), out);
  setLearnTimer(state, out);
}

function setLearnTimer(state: ServerState, out: Out): void {
  state.catchUpTimerSet = true;
  out.push({ type: 'setTimer', name: LEARN, after: state.config.retryAfter });
}

export function sendQuery(state: ServerState, to: NodeId, out: Out): void {
  send(to, { type: 'query', from: state.applied + 1 }, out);
}

/** Sends the chosen commands from slot `from` on, if any, or the snapshot if that slot has been compacted. */
export function sendChosen(state: ServerState, to: NodeId, from: number, out: Out): void {
  if (from <= state.compactedUpTo) {
    sendSnapshot(state, to, out);
    return;
  }
  const items: SlotItem[] = [];
  for (let slot = from; slot <= state.applied && items.length < ITEMS_MAX; slot++) {
    items.push({ slot, ...getPaged(state.chosen, slot)! });
  }
  if (items.length > 0) send(to, { type: 'learned', items, more: items.at(-1)!.slot < state.applied }, out);
}

/**
 * A candidate and this server disagree about who the members are: whichever knows less catches up.
 * @param first the first slot that the candidate has not applied
 */
export function compareLogs(state: ServerState, candidate: NodeId, first: number, out: Out): void {
  sendChosen(state, candidate, first, out);
  if (!legacy(state)?.missesReadmission) catchUpTo(state, candidate, first - 1, out);
}

function sendSnapshot({ snapshot }: ServerState, to: NodeId, out: Out): void {
  if (snapshot === null) return;
  const { upTo, ballot, configs, database } = snapshot;
  send(to, { type: 'snapshot', upTo, ballot, configs, database: JSON.stringify(database) }, out);
}
