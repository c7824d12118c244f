/** What the nodes have reported By hand, as a fold of events. Immutable, so that checkpoints and worlds share it. */
import { DEPARTURES_ENTRY } from '#protocols/kit/mutants/departure.ts';
import type { Json, NodeId } from '#protocols/kit/protocol.ts';
import { withReported, type Standing } from '#protocols/kit/standing.ts';
import { EMPTY_SORTED, sortedEntries, withSorted } from '#util/sorted-map.ts';

export type Standings = { readonly [node: NodeId]: { readonly held: Standing; readonly forgotten: Standing } };

const NOTHING = { held: EMPTY_SORTED, forgotten: EMPTY_SORTED };

export function standingOf(standings: Standings, node: NodeId): Standings[NodeId] {
  return standings[node] ?? NOTHING;
}

/** @param value `null` removes the entry */
export function withEntry(standings: Standings, node: NodeId, key: string, value: Json): Standings {
  if (key === DEPARTURES_ENTRY) return standings;
  const { held, forgotten } = standingOf(standings, node);
  return { ...standings, [node]: { held: withReported(held, key, value), forgotten } };
}

export function afterCrash(standings: Standings, node: NodeId): Standings {
  const { held, forgotten } = standingOf(standings, node);
  const all = sortedEntries(held).reduce((lost, [key, value]) => withSorted(lost, key, value), forgotten);
  return { ...standings, [node]: { held: EMPTY_SORTED, forgotten: all } };
}
