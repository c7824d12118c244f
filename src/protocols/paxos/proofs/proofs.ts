import { NEVER_US, type Proofs, type Searchable } from '#protocols/kit/proofs/proofs.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { paxosConformance } from '../checks/conformance.ts';
import { invariants, paxosInvariants } from '../checks/invariants.ts';
import type { PaxosRequest, PaxosState } from '../machine/paxos.ts';
import { paxosModel } from './model.ts';
import { paxosFuzz } from './fuzz.ts';
import { paxosExact } from './exact.ts';
import { paxosOutlook } from './outlook.ts';

const search: Searchable = {
  quick: { nodes: 3, values: 2, rounds: 2 },
  checks: invariants,
  clients: false,
  /**
   * Every node is an acceptor, and the first few propose. One learner is enough, because its knowledge follows from the
   * votes. Nacks only save time, so they are off, except for mutants, whose bug may depend on them.
   */
  config: (nodes, proposers, broken) => ({
    roles: nodes.map((node: NodeId) => {
      return ['acceptor', ...(node <= proposers ? ['proposer'] : []), ...(node === nodes[0] ? ['learner'] : [])];
    }),
    retryAfter: NEVER_US,
    backoffMin: NEVER_US,
    backoffMax: NEVER_US,
    learnEvery: NEVER_US,
    nacks: broken,
  }),
  configHelp: ['such as {"nacks":true}; by default only the', 'first node learns, and acceptors refuse silently'],
  model: paxosModel,
  onward: {
    round: (state) => (state as PaxosState).proposer.round,
    asked(given, instance) {
      const request = given as PaxosRequest;
      return request.type === 'propose' && request.instance === instance ? request.value : null;
    },
  },
};

export const paxosProofs: Proofs = {
  checkers: [paxosInvariants, paxosConformance],
  search,
  outlook: paxosOutlook,
  exact: paxosExact,
  fuzz: paxosFuzz,
};
