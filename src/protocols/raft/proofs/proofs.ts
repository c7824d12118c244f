import { NEVER_US, type Proofs, type Searchable } from '#protocols/kit/proofs/proofs.ts';
import { IDLE_SERVICE } from '../../log-family/proofs/model.ts';
import { raftConformance } from '../checks/conformance.ts';
import { invariants, raftInvariants } from '../checks/invariants.ts';
import type { RaftState } from '../machine/raft.ts';
import { raftFuzz } from './fuzz.ts';
import { raftModel } from './model.ts';
import { raftExact } from '../exact/exact.ts';
import { raftOutlook } from './outlook.ts';
import { RAFT_PROPERTIES } from './properties.ts';

const search: Searchable = {
  quick: { nodes: 3, values: 1, rounds: 2 },
  checks: invariants.filter(({ name }) => RAFT_PROPERTIES.includes(name)),
  clients: true,
  /** Disables spontaneous elections, retransmission, load, forwarding and snapshots. */
  config: () => ({
    heartbeat: NEVER_US / 2,
    electionMin: NEVER_US / 2,
    electionMax: NEVER_US,
    retryAfter: NEVER_US,
    // Turning off PreVote and CheckQuorum only adds behaviours.
    preVote: false,
    checkQuorum: false,
    ...IDLE_SERVICE,
  }),
  model: raftModel,
  onward: {
    round: (state) => ('term' in (state as RaftState) ? (state as { readonly term: number }).term : 0),
    // A search that continues a run adds no requests.
    asked: () => null,
  },
};

export const raftProofs: Proofs = {
  checkers: [raftInvariants, raftConformance],
  disaster: 'StateMachineSafety',
  search,
  outlook: raftOutlook,
  exact: raftExact,
  fuzz: raftFuzz,
};
