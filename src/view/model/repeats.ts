import { isDecided } from '#cluster/world/credits.ts';
import type { ChosenWorld, World } from '#cluster/world/world.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { slotWord } from './words.ts';

/** Returns the first slot that was decided for the same request of a client, so that this slot has no effect. */
export function repeatOf(world: Pick<World, 'chosen'>, slot: number): number | null {
  const chosen = world.chosen.get(slot);
  if (chosen?.repeats === undefined) return null;
  const first = world.chosen.get(chosen.repeats);
  return isAgreed(chosen) && (first === undefined || isAgreed(first)) ? chosen.repeats : null;
}

/** Returns `repeat of slot 5, no effect`, or null. */
export function repeatText(world: Pick<World, 'chosen' | 'protocol'>, slot: number): string | null {
  const first = repeatOf(world, slot);
  return first === null ? null : `repeat of ${slotWord(protocolNamed(world.protocol))} ${first}, no effect`;
}

const isAgreed = (chosen: ChosenWorld): boolean => chosen.conflict === null && isDecided(chosen);
