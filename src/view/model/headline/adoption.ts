/** Finds adoptions: a proposer asks for the value of a reported vote, and not for one of its own. */
import { attemptsAt } from '#cluster/world/attempt-log.ts';
import type { World } from '#cluster/world/world.ts';
import type { ClaimFields } from '#protocols/kit/face/claim.ts';
import { itemAt } from '#util/shared-list.ts';
import { AttemptList } from '../attempt-list.ts';
import type { AttemptFacts } from '../attempts.ts';

type Forcing = ClaimFields['forced'];

export interface Adoption {
  readonly forcing: Forcing;
  /** The proposer's own value; `null` if it had none for this slot. It may be the adopted one. */
  readonly wanted: string | null;
  /** The event at which phase 2 began. */
  readonly seq: number;
}

/** Returns the claim that a reported vote forced an attempt's value; `null` if none did. */
export function forcingOf(slot: number, { rank, value, bound }: AttemptFacts): Forcing | null {
  return bound?.value === value ? { slot, rank, value, node: bound.voter, vote: bound.rank } : null;
}

/** Returns the adoption by the slot's highest rank that has begun phase 2; `null` if that rank was free to pick. */
export function adoptionIn(world: World, slot: number): Adoption | null {
  // Most slots have a single attempt, which had nothing to adopt.
  if (world.attempts === null || attemptsAt(world.attempts, slot).length < 2) return null;
  const list = new AttemptList(world, slot);
  const facts = list.lastProposal(() => true);
  const forcing = facts && !facts.isGiven && forcingOf(slot, facts);
  if (!forcing) return null;
  const { proposal } = itemAt(attemptsAt(world.attempts, slot), list.indexOf(facts.id))!;
  return { forcing, wanted: facts.wanted, seq: proposal!.seq };
}

/** Returns the adoptions from event `since` on, latest first. */
export function adoptionsSince(world: World, since: number): Adoption[] {
  return [...(world.attempts?.slots.keys() ?? [])]
    .flatMap((slot) => (slot > 0 && adoptionIn(world, slot)) || [])
    .filter(({ seq }) => seq >= since)
    .sort((a, b) => b.seq - a.seq);
}

/** A proposer that is forced to ask for what it wanted anyway has adopted nothing that a reader could see. */
export const isOthers = ({ forcing, wanted }: Adoption): boolean => wanted !== forcing.value;
