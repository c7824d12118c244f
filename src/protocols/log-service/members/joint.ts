/** Counts votes under joint consensus, where the old and the new members each need a majority. */
import type { NodeId } from '#protocols/kit/protocol.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';

/** Returns how many of `given` are in one or two groups, and the fewest votes that give a majority of each. */
export function tallyIn(
  groups: readonly (readonly NodeId[])[],
  given: readonly NodeId[],
): { readonly have: number; readonly goal: number } {
  const [first = 0, second = 0] = groups.map((group) =>
    Math.max(0, majorityOf(group.length) - group.filter((node) => given.includes(node)).length),
  );
  const inBoth = groups[1]?.filter((node) => groups[0]!.includes(node) && !given.includes(node)).length ?? 0;
  const have = given.filter((node) => groups.some((group) => group.includes(node))).length;
  const missing = first + second - Math.min(first, second, inBoth);
  return { have, goal: groups.length === 1 ? majorityOf(groups[0]!.length) : have + missing };
}
