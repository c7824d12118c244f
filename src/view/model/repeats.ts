import { isDecided } from '#cluster/world/credits.ts';
import type { ChosenWorld, World } from '#cluster/world/world.ts';

/** Returns the first slot that was decided for the same request of a client, so that this slot has no effect. */
export function repeatOf(world: Pick<World, 'chosen'>, slot: number): number | null {
  const chosen = world.chosen.get(slot);
  if (chosen?.repeats === undefined) return null;
  const first = world.chosen.get(chosen.repeats);
  return isAgreed(chosen) && (first === undefined || isAgreed(first)) ? chosen.repeats : null;
}

const isAgreed = (chosen: ChosenWorld): boolean => chosen.conflict === null && isDecided(chosen);
