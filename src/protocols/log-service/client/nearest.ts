/** With `load.nearest`, a client begins each operation at its home: the nearest server that has not failed it lately. */
import type { NodeId, NodeSetup } from '#protocols/kit/protocol.ts';

export interface HomeState {
  /** The servers at the client's start, nearest first. */
  readonly nearest: readonly NodeId[];
  /** The server that replaces the nearest one until `done` reaches `until`. */
  away?: { readonly server: NodeId; readonly until: number };
  /** The number of answered operations. */
  done: number;
}

/** A client has no clock, so it counts answered operations until it tries its nearest server again. */
const RETURN_AFTER = 20;

/** Returns the servers, nearest first. Clients spread over servers that are equally near. */
export function byDistance({ node, peers, clients, distances }: NodeSetup<unknown>): NodeId[] {
  const distance = (server: NodeId): number => distances?.[server] ?? Number.MAX_SAFE_INTEGER;
  const sorted = peers.toSorted((a, b) => distance(a) - distance(b));
  const nearest = sorted.filter((server) => distance(server) === distance(sorted[0]!));
  const first = clients.indexOf(node) % nearest.length;
  return [...nearest.slice(first), ...nearest.slice(0, first), ...sorted.slice(nearest.length)];
}

export function homeOf({ nearest, away, done }: HomeState): NodeId {
  return away !== undefined && done < away.until ? away.server : nearest[0]!;
}

/** Moves the home to the next nearest server, if `failed` is the home. */
export function leaveHome(state: HomeState, failed: NodeId): void {
  if (failed !== homeOf(state)) return;
  const { nearest, done } = state;
  state.away = { server: nearest[(nearest.indexOf(failed) + 1) % nearest.length]!, until: done + RETURN_AFTER };
}
