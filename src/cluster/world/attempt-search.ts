/** Finds ballots among the many that a slot can have By hand, without reading the others. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { ListSummaries } from '#util/shared-list.ts';
import type { Attempt, Exchange } from './attempt-log.ts';

/** What some attempts have between them. A set of nodes has a bit for each: 1 << node. */
export interface AttemptSummary {
  /** The proposers that have begun phase 2. */
  readonly proposers: number;
  /** The acceptors that have voted. */
  readonly voters: number;
  /** The acceptors with a promise, and those with a vote, that they have not forgotten. */
  readonly holders: readonly number[];
  readonly firstId: number;
  readonly lastId: number;
  /** The ID of each proposer's latest attempt, by node. */
  readonly lastIds: readonly number[];
}

export const hasNode = (nodes: number, node: NodeId): boolean => (nodes & (1 << node)) !== 0;

const known = new WeakMap<Attempt, AttemptSummary>();

function nodesWhose(exchanges: Attempt['phases'][0], fits: (exchange: Exchange) => boolean): number {
  return exchanges.reduce((nodes, one, node) => (one !== undefined && fits(one) ? nodes | (1 << node) : nodes), 0);
}

function summarize({ id, rank, proposal, phases }: Attempt): AttemptSummary {
  const voters = nodesWhose(phases[1], ({ outcome }) => outcome === 'granted');
  const holders = phases.map((all) =>
    nodesWhose(all, (one) => (one.outcome === 'granted' || one.isSaved) && !one.isForgotten),
  );
  const lastIds: number[] = [];
  lastIds[rank.node] = id;
  return { proposers: proposal === null ? 0 : 1 << rank.node, voters, holders, firstId: id, lastId: id, lastIds };
}

function merge(parts: readonly AttemptSummary[]): AttemptSummary {
  const all = {
    proposers: 0,
    voters: 0,
    holders: [0, 0],
    firstId: Infinity,
    lastId: -Infinity,
    lastIds: [] as number[],
  };
  for (const part of parts) {
    all.proposers |= part.proposers;
    all.voters |= part.voters;
    all.holders[0]! |= part.holders[0]!;
    all.holders[1]! |= part.holders[1]!;
    all.firstId = Math.min(all.firstId, part.firstId);
    all.lastId = Math.max(all.lastId, part.lastId);
    part.lastIds.forEach((id, node) => (all.lastIds[node] = Math.max(all.lastIds[node] ?? id, id)));
  }
  return all;
}

export const attemptSummaries = new ListSummaries<Attempt, AttemptSummary>(
  (attempt) => known.get(attempt) ?? known.set(attempt, summarize(attempt)).get(attempt)!,
  merge,
);
