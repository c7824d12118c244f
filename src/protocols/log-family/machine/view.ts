/** Selects the part of a server's log that the UI shows. */
import type { NodeId } from '#protocols/kit/actors.ts';
import { entryAt } from './log.ts';
import type { LogState } from './state.ts';

/** Number of recently applied entries shown. */
const APPLIED_SHOWN = 8;
/** Maximum number of uncommitted entries shown, lowest index first. */
const UNCOMMITTED_SHOWN_MAX = 256;

/** Returns the log indexes to show, ascending: recently applied, uncommitted and truncated entries. */
export function shownIndexes({ compacted, commit, last, truncated }: LogState): number[] {
  const first = Math.max(compacted, commit - APPLIED_SHOWN) + 1;
  const shown = new Set<number>();
  for (const { index } of truncated) if (index > compacted && (index < first || index > last)) shown.add(index);
  for (let index = first; index <= Math.min(last, commit + UNCOMMITTED_SHOWN_MAX); index++) shown.add(index);
  return [...shown].sort((a, b) => a - b);
}

/** Returns the servers that the leader knows to have an uncommitted entry; `null` for other entries and at followers. */
export function copiesOf(
  state: LogState,
  followers: ReadonlyMap<NodeId, { readonly match: number }> | undefined,
  index: number,
): NodeId[] | null {
  if (followers === undefined || index <= state.commit || entryAt(state, index) === undefined) return null;
  const others = [...followers].flatMap(([node, { match }]) => (match >= index ? [node] : []));
  return [state.node, ...others].sort((a, b) => a - b);
}
