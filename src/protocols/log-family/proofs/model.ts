import { CLIENT_FIRST } from '#protocols/kit/actors.ts';
import type { SearchRequest, SearchModel } from '#protocols/kit/proofs/model.ts';
import { NEVER_US, type SearchScope } from '#protocols/kit/proofs/proofs.ts';
import type { FieldClasses } from '#protocols/kit/proofs/renaming.ts';
import { requestOf } from '#protocols/log-service/client/first-request.ts';
import { createRandom } from '#util/random.ts';
import type { LogState } from '../machine/state.ts';

/** Fields that do not distinguish two states of the search. */
const IGNORED = [
  // The model checker fires timers in any order, and the settings are the same in every state.
  'random',
  'config',
  // Derived from the log and the commit index.
  'database',
  'saved',
  // Used only for display, replies, reads and timing.
  'truncated',
  'pending',
  'catchUp',
  'confirmed',
  'reads',
  // Internal fields of the copy-on-write map that stores the log.
  'owner',
  'count',
  'body',
];

/** Tells the model checker which fields to ignore when it compares states. Uses no symmetry reduction. */
export function ignoring(...fields: string[]): FieldClasses {
  return { nodes: new Set(), values: new Set(), unordered: new Set(), ignored: new Set([...IGNORED, ...fields]) };
}

/** Returns one client request per value. A search that continues a run adds no requests. */
export function clientRequests({ values, begun }: SearchScope): SearchRequest[] {
  return begun ? [] : values.map((value, at) => requestOf(CLIENT_FIRST + at, value));
}

export function baseModel({ protocol, nodes, config, values }: SearchScope) {
  return {
    protocol,
    nodes,
    config,
    values,
    symmetric: false,
    alike: [],
    catchUpTimer: null,
    reseed: (state, seed) => void Object.assign((state as LogState).random, createRandom(seed)),
    found: () => [],
    renamedDisk: (disk) => disk,
  } satisfies Partial<SearchModel>;
}

/** Settings for a search: no client retries or load, no forwarding and no snapshots. */
export const IDLE_SERVICE = { clientTimeout: NEVER_US, followers: 'refuse', snapshotEvery: 0, load: { sessions: 0 } };
