import { isDecided } from '#cluster/world/credits.ts';
import type { ChosenWorld, World } from '#cluster/world/world.ts';
import { knowersOf } from '#view/model/chosen.ts';

const SLOTS_MAX = 10;
/** A busy log's latest slots are always on their way to some node. */
const NEWS_US = 3_000_000;

/**
 * Picks the slots for a summary of fixed length: all of a few, or else those that went wrong, and the first that some
 * node has not learned.
 * @param all sorted by slot
 */
export function listedSlots(world: World, all: readonly ChosenWorld[]): readonly ChosenWorld[] {
  if (all.length <= SLOTS_MAX) return all;
  const wrong = all.filter((one) => one.conflict !== null || (world.votes !== null && !isDecided(one)));
  const unlearned = all.find((one) => world.at - one.at > NEWS_US && knowersOf(world, one).extent !== 'all');
  const picked = new Set([...wrong, ...(unlearned ? [unlearned] : [])].slice(0, SLOTS_MAX));
  return all.filter((one) => picked.has(one));
}
