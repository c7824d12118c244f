/**
 * The search model for ZAB, from an empty history or from the middle of a run. The search ignores time, so it omits
 * pings and repeated votes.
 */
import type { Negotiation, SearchRequest, SearchModel, Properties } from '#protocols/kit/proofs/model.ts';
import type { SearchScope } from '#protocols/kit/proofs/proofs.ts';
import { baseModel, clientRequests, ignoring } from '../../log-family/proofs/model.ts';
import { invariants } from '../checks/invariants.ts';
import type { ZabMessage } from '../machine/messages.ts';
import type { ServerState } from '../machine/state.ts';
import { LEADER_TIMEOUT, FINALIZE, VOTE } from '../machine/timers.ts';
import { keyOf, zabEvidenceOf, type ZabEvidence } from './evidence.ts';
import { checkState, checkStep, seenIn, zabSometimes } from './properties.ts';

/** Number of transactions searched: one that only a leader has, and one that replaces or follows it. */
export const ENTRIES = 2;

export const INERT: readonly ZabMessage['type'][] = ['response', 'redirect', 'ping', 'pong'];

/** The search ignores fields that are constant within its scope, or that only count pings and time votes. */
export const words = ignoring('engine', 'servers', 'nonVoting', 'ackedRound', 'missedPings', 'voteInterval');

/**
 * An election runs as a single step. Its many orderings cannot affect safety, because the winner must still pass
 * discovery.
 */
export const agreement: Negotiation = {
  isNegotiation: (message) => (message as ZabMessage).type === 'vote',
  again: VOTE,
  settle: FINALIZE,
};

export function zabModel(scope: SearchScope): SearchModel {
  const { nodes, rounds, slot, begun = false } = scope;
  // The last nodes are the candidates, because the highest server ID wins between equal histories.
  const leaders = begun ? nodes : nodes.slice(-scope.proposers);
  const requests = clientRequests(scope);
  const last = slot - 1 + ENTRIES;
  return {
    ...baseModel(scope),
    words,
    properties: propertiesOf(scope, begun ? null : requests.map(({ value }) => value)),
    asks(_, given): readonly SearchRequest[] {
      const { mode, phase } = given as ServerState;
      return mode === 'leading' && phase === 'broadcast' ? requests : [];
    },
    within(given) {
      const { accepted, round, last: own, mode, node } = given as ServerState;
      return accepted <= rounds && round <= rounds && own <= last && (mode !== 'leading' || leaders.includes(node));
    },
    agreement,
    fires: (timer) => timer === FINALIZE || timer === LEADER_TIMEOUT || timer === VOTE,
    inert: (message) => INERT.includes((message as ZabMessage).type),
  };
}

function propertiesOf({ selected, nodes }: SearchScope, values: readonly string[] | null): Properties<unknown> {
  const properties: Properties<ZabEvidence> = {
    checks: invariants,
    sometimes: zabSometimes,
    evidence(node, said, disk) {
      const evidence = zabEvidenceOf(node, said, disk);
      return { evidence, key: keyOf(evidence) };
    },
    step: (node, _, disk, __, moments) => checkStep(node, nodes.length, disk, moments, selected),
    state: checkState(selected, values),
    seen: seenIn,
  };
  return properties as Properties<unknown>;
}
