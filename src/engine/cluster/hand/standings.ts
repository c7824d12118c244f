/** What the nodes have reported By hand, as a fold of events. Immutable, so that checkpoints and worlds share it. */
import type { Json, NodeId } from '#kit/protocol.ts';
import type { Standing } from '#kit/trace.ts';

export type Standings = { readonly [node: NodeId]: { readonly held: Standing; readonly forgotten: Standing } };

const NOTHING = { held: {}, forgotten: {} };

export function standingOf(standings: Standings, node: NodeId): Standings[NodeId] {
  return standings[node] ?? NOTHING;
}

/** @param value `null` removes the entry */
export function withEntry(standings: Standings, node: NodeId, key: string, value: Json): Standings {
  const { held, forgotten } = standingOf(standings, node);
  const { [key]: _old, ...others } = held;
  return { ...standings, [node]: { held: value === null ? others : { ...held, [key]: value }, forgotten } };
}

export function afterCrash(standings: Standings, node: NodeId): Standings {
  const { held, forgotten } = standingOf(standings, node);
  return { ...standings, [node]: { held: {}, forgotten: { ...forgotten, ...held } } };
}
