/** Clusters in which each node has one role of its protocol. */
import { pluralOf } from '#util/plural.ts';
import { idOf, NODES_MAX } from './protocol.ts';

/** How many nodes have each role, in the order of the nodes. */
export type RoleCounts = { readonly [role: string]: number };

export interface SeparateRoles {
  /** The layout of the textbooks. The voters come first, so that they are n1, n2, … as in any other cluster. */
  readonly usual: RoleCounts;
  /** The two choices, as a dialog offers them. */
  readonly labels: { readonly all: string; readonly separate: string };
  /** Returns the settings that give each node its role, from n1 on. */
  config(roles: readonly string[]): { readonly [field: string]: unknown };
}

export function roleOfEachNode(counts: RoleCounts): string[] {
  return Object.entries(counts).flatMap(([role, count]) => Array<string>(count).fill(role));
}

export function nodeCountOf(counts: RoleCounts): number {
  return Object.values(counts).reduce((sum, count) => sum + count, 0);
}

/** Explains why no cluster can have these counts, as a clause; `null` if one can. */
export function roleCountsProblem(counts: RoleCounts): string | null {
  const missing = Object.keys(counts).find((role) => counts[role]! < 1);
  if (missing !== undefined) return `a cluster needs at least one ${missing}`;
  const total = nodeCountOf(counts);
  return total > NODES_MAX ? `that makes ${total} nodes, and a cluster has at most ${NODES_MAX}` : null;
}

/** Says which nodes have each role: `acceptors n1–n3, proposers n4–n5, learner n6`. */
export function roleCountsText(counts: RoleCounts): string {
  const roles = roleOfEachNode(counts);
  return Object.keys(counts)
    .map((role) => {
      const [first, last] = [idOf(roles.indexOf(role) + 1), idOf(roles.lastIndexOf(role) + 1)];
      return first === last ? `${role} ${first}` : `${pluralOf(role)} ${first}–${last}`;
    })
    .join(', ');
}
