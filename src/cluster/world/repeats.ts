/** Finds the slots that hold a client's request a second time. The service's sessions give those no effect. */
import { faceOf, protocolNamed } from '#protocols/kits.ts';
import { forgetsSessions } from '#protocols/log-service/broken-rules.ts';
import { operationIn } from '#protocols/log-service/command.ts';
import type { RunHeader } from '../setup/run.ts';
import type { ChosenWorld, World } from './world-types.ts';

/**
 * Returns the name of the request that an entry holds, such as `c1.1003#4`. Returns null for any other entry, and in a
 * run that may apply a request twice.
 */
export function requestIn(run: Pick<RunHeader, 'protocol' | 'mutant'>, value: string): string | null {
  const protocol = protocolNamed(run.protocol);
  const operation = protocol.leaders ? operationIn(value) : null;
  if (operation === null || faceOf(protocol).isOpaque || forgetsSessions(run.mutant)) return null;
  return `${operation.session}#${operation.sequence}`;
}

/** Marks the repeats among the slots that hold a newly chosen value. The new slot need not be the last of them. */
export function markRepeats(world: World, { value }: ChosenWorld): void {
  if (requestIn(world, value) === null) return;
  const copies: ChosenWorld[] = [];
  for (const other of world.chosen.values()) if (other.value === value) copies.push(other);
  const repeats = Math.min(...copies.map((copy) => copy.repeats ?? copy.slot));
  for (const copy of copies) if (copy.slot > repeats) world.chosen.set(copy.slot, { ...copy, repeats });
}

/** Returns the repeat that a slot's decision has brought about: the slot itself, or a later one that was decided first. */
export function repeatRevealedBy({ chosen }: World, slot: number): { slot: number; first: number } | null {
  const first = chosen.get(slot)?.repeats;
  if (first !== undefined) return { slot, first };
  const later = [...chosen.values()].flatMap((other) => (other.repeats === slot ? other.slot : []));
  return later.length === 0 ? null : { slot: Math.min(...later), first: slot };
}
