import { NEVER_US, type Proofs, type Searchable } from '#protocols/kit/proofs/proofs.ts';
import { IDLE_SERVICE } from '../../log-family/proofs/model.ts';
import { zabConformance } from '../checks/conformance.ts';
import { invariants, zabInvariants } from '../checks/invariants.ts';
import type { ZabState } from '../machine/zab.ts';
import { zabFuzz } from './fuzz.ts';
import { zabModel } from './model.ts';
import { zabOutlook } from './outlook.ts';
import { ZAB_PROPERTIES } from './properties.ts';

const search: Searchable = {
  quick: { nodes: 3, values: 1, rounds: 2 },
  checks: invariants.filter(({ name }) => ZAB_PROPERTIES.includes(name)),
  clients: true,
  /** Disables spontaneous timers, load, forwarding and snapshots. */
  config: () => ({
    heartbeat: NEVER_US,
    syncLimit: NEVER_US,
    initLimit: NEVER_US,
    electionWait: NEVER_US,
    voteAgain: NEVER_US,
    ...IDLE_SERVICE,
  }),
  model: zabModel,
  onward: {
    round: (state) =>
      'accepted' in (state as ZabState)
        ? Math.max((state as { readonly accepted: number }).accepted, (state as { readonly round: number }).round)
        : 0,
    // A search that continues a run adds no requests.
    asked: () => null,
  },
};

export const zabProofs: Proofs = {
  checkers: [zabInvariants, zabConformance],
  search,
  outlook: zabOutlook,
  fuzz: zabFuzz,
};
