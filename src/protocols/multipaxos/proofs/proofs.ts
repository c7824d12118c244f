import { NEVER_US, type Proofs, type Searchable } from '#protocols/kit/proofs/proofs.ts';
import { multipaxosConformance } from '../checks/conformance.ts';
import { invariants, multipaxosInvariants } from '../checks/invariants.ts';
import { multipaxosModel } from './model.ts';
import { multipaxosFuzz } from './fuzz.ts';
import { multipaxosExact } from './exact.ts';
import { multipaxosOutlook } from './outlook.ts';
import { LOG_PROPERTIES } from './properties.ts';

const search: Searchable = {
  quick: { nodes: 2, values: 1, rounds: 2 },
  checks: invariants.filter(({ name }) => LOG_PROPERTIES.includes(name)),
  clients: true,
  /** Disables spontaneous elections, retransmission, load, forwarding and snapshots. */
  config: () => ({
    heartbeat: NEVER_US,
    electionMin: NEVER_US / 2,
    electionMax: NEVER_US,
    retryAfter: NEVER_US,
    clientTimeout: NEVER_US,
    // Saves messages: the next accept or heartbeat announces the chosen slots anyway.
    tellAtOnce: false,
    followers: 'refuse',
    // Turning off PreVote and CheckQuorum only adds behaviours.
    checkQuorum: false,
    preVote: false,
    snapshotEvery: 0,
    load: { sessions: 0 },
  }),
  model: multipaxosModel,
  onward: null,
};

export const multipaxosProofs: Proofs = {
  checkers: [multipaxosInvariants, multipaxosConformance],
  search,
  outlook: multipaxosOutlook,
  exact: multipaxosExact,
  fuzz: multipaxosFuzz,
};
