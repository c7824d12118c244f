/**
 * The search model for Raft, from an empty log or from the middle of a run. To keep the state space finite, there are
 * no heartbeats (append-entries also carries the commit index) and no retransmissions (the search can already delay and
 * duplicate messages).
 */
import type { SearchRequest, SearchModel, Properties } from '#protocols/kit/proofs/model.ts';
import type { SearchScope } from '#protocols/kit/proofs/proofs.ts';
import { baseModel, clientRequests, ignoring } from '../../log-family/proofs/model.ts';
import { invariants } from '../checks/invariants.ts';
import type { RaftMessage } from '../machine/messages.ts';
import type { ServerState } from '../machine/state.ts';
import { CONTACT, ELECTION } from '../machine/timers.ts';
import { raftEvidenceOf, type RaftEvidence } from './evidence.ts';
import { checkState, checkStep, raftSometimes, seenIn } from './properties.ts';

/** Number of entries searched: one for each of two leaders, and one from a client. */
export const ENTRIES = 3;

/** Client traffic, messages for reads, leases and CheckQuorum, and refusals that only announce a later term. */
const INERT: readonly RaftMessage['type'][] = [
  'response',
  'redirect',
  'heartbeat',
  'alive',
  'refuse',
  'join',
  'change',
  'answer',
];

/** The search ignores fields that are constant within its scope, or that only affect replies, retries and leases. */
export const words = ignoring(
  'founders',
  'nonVoting',
  'peers',
  'incarnation',
  'diskId',
  'epoch', // The disk ID in its stored record.
  'wasMember',
  'changes',
  'sentRecently',
  'expiredRound',
);

export function raftModel(scope: SearchScope): SearchModel {
  const { nodes, rounds, slot, begun = false } = scope;
  const candidates = nodes.slice(0, scope.proposers);
  const requests = clientRequests(scope);
  const last = slot - 1 + ENTRIES;
  return {
    ...baseModel(scope),
    words,
    properties: propertiesOf(scope),
    asks: (_, state): readonly SearchRequest[] => ((state as ServerState).mode === 'leader' ? requests : []),
    within(given) {
      const state = given as ServerState;
      return (
        state.term <= rounds &&
        state.last <= last &&
        (begun || state.mode === 'follower' || candidates.includes(state.node))
      );
    },
    fires: (timer) => timer === ELECTION || timer === CONTACT,
    inert: (message) => INERT.includes((message as RaftMessage).type),
  };
}

function propertiesOf({ selected }: SearchScope): Properties<unknown> {
  const properties: Properties<RaftEvidence> = {
    checks: invariants,
    sometimes: raftSometimes,
    evidence(node, said) {
      const evidence = raftEvidenceOf(node, said);
      return { evidence, key: JSON.stringify(evidence) };
    },
    step: (node, before, disk, _, moments) => checkStep(node, before, disk, moments, selected),
    state: checkState(selected),
    seen: seenIn,
  };
  return properties as Properties<unknown>;
}
