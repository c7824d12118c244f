import type { NodeId } from '#protocols/kit/protocol.ts';

/** A membership change that some node has learned: `members` vote from `slot` on, and `before` until then. */
export interface MemberChange {
  readonly slot: number;
  readonly members: readonly NodeId[];
  readonly before: readonly NodeId[];
}

export interface Membership {
  /** The current members, ascending. */
  readonly members: readonly NodeId[];
  /** A decided change that only takes effect at `slot`, or `null`. */
  readonly next: { readonly slot: number; readonly members: readonly NodeId[] } | null;
}

export function latestChange(
  known: MemberChange | null,
  founders: readonly NodeId[],
  { slot, members }: { readonly slot: number; readonly members: readonly NodeId[] },
): MemberChange {
  if (known !== null && slot <= known.slot) return known;
  return { slot, members, before: known?.members ?? founders };
}

/**
 * Returns the current and pending members.
 * @param applied the last slot applied by any running server; a change takes effect once all earlier slots are applied
 */
export function membershipWith(latest: MemberChange | null, founders: readonly NodeId[], applied: number): Membership {
  if (latest === null) return { members: founders, next: null };
  const { slot, members, before } = latest;
  return slot <= applied + 1 ? { members, next: null } : { members: before, next: { slot, members } };
}

export function isMember({ members, next }: Membership, node: NodeId): boolean {
  return members.includes(node) || next?.members.includes(node) === true;
}
