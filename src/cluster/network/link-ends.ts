/** The ends of a `link` command, each of which can name several nodes. */
import { isClient, type NodeId } from '#protocols/kit/actors.ts';
import { directionKey, type Direction } from './topology.ts';

/** `all` is every server and client that exists when the command runs. */
export type LinkEnd = NodeId | readonly NodeId[] | 'all';

export interface LinkEnds {
  readonly from: LinkEnd;
  readonly to: LinkEnd;
  /** Whether the directions back are meant too. */
  readonly both?: boolean | undefined;
}

export function isOneNode(end: LinkEnd): end is NodeId {
  return end !== 'all' && !Array.isArray(end);
}

/** Returns the nodes of an end, each once. Without `actors`, only those that it names. */
export function nodesAt(end: LinkEnd, actors: readonly NodeId[] = []): readonly NodeId[] {
  return isOneNode(end) ? [end] : end === 'all' ? actors : [...new Set(end)];
}

/** Returns each direction from one end to the other. A node has no link to itself, and clients talk only to servers. */
export function directionsBetween(ends: LinkEnds, actors: readonly NodeId[]): Direction[] {
  if (ends.both) {
    const there = directionsBetween({ from: ends.from, to: ends.to }, actors);
    const known = new Set(there.map(({ from, to }) => directionKey(from, to)));
    const back = there.map(({ from, to }) => ({ from: to, to: from }));
    return [...there, ...back.filter(({ from, to }) => !known.has(directionKey(from, to)))];
  }
  // Saved runs may name any single pair, and must still log it.
  if (isOneNode(ends.from) && isOneNode(ends.to)) return [{ from: ends.from, to: ends.to }];
  return nodesAt(ends.from, actors)
    .flatMap((from) => nodesAt(ends.to, actors).map((to) => ({ from, to })))
    .filter(({ from, to }) => from !== to && !(isClient(from) && isClient(to)));
}

/** Whether the ends have no link between them in a cluster of any size. */
export function joinsNothing(ends: LinkEnds): boolean {
  return ends.from !== 'all' && ends.to !== 'all' && directionsBetween(ends, []).every(({ from, to }) => from === to);
}
