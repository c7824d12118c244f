/** The headline of a finding about a server that stays behind. A saved run has only the text, so it is also read. */
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';

export function stuckText(node: NodeId, commit: number, highest: number): string {
  return `${nameOf(node)} never caught up: its commit index stayed at ${commit}, while the others reached ${highest}.`;
}

export function lateText(node: NodeId, us: number, applied: number, wanted: number): string {
  return `${nameOf(node)} did not catch up in ${Math.floor(us / 1e6)} s: it had applied up to index ${applied}, and needed index ${wanted}.`;
}

/** Returns the first index that the server lacks; 0 for the headline of any other finding. */
export function missingIndexIn(headline: string): number {
  const [, index] = /^n\d+ (?:never caught up|did not catch up in \d+ s): \D+(\d+),/.exec(headline) ?? [];
  return index === undefined ? 0 : Number(index) + 1;
}
