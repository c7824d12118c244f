import type { World } from '#cluster/world/world.ts';
import { AttemptList } from '#view/model/attempt-list.ts';

/** Returns all ballots that the *Ballots* table has for a slot. */
export function attemptsIn(world: World, slot: number, withholds = false) {
  const list = new AttemptList(world, slot, { withholds, withElections: true });
  return Array.from({ length: list.length }, (_, index) => list.at(index)!);
}
