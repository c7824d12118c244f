/** What each server of a replicated log holds in a slot. */
import { chosenValues } from '#cluster/world/credits.ts';
import { rankVotedBy } from '#cluster/world/votes.ts';
import type { World } from '#cluster/world/world.ts';
import { sameRank, type Rank } from '#protocols/kit/votes/rank.ts';
import { faceIn } from '../../model/cluster.ts';
import { isChosenEntry, replacedAt } from '../../model/entries.ts';
import { leaderOf } from '../../model/leader.ts';
import { windowOf, type ServerRow } from '../../model/server-rows.ts';

export interface DrawnLogCell {
  readonly slot: number;
  /** `chosen` applies even if the server does not know it yet. `removed` means truncated and not yet replaced. */
  readonly state: 'chosen' | 'held' | 'hole' | 'removed';
  readonly rank: Rank | null;
  /** Empty if it is not known. */
  readonly value: string;
  /** The rank of the entry that this one has overwritten. */
  readonly replaced?: Rank;
}

export interface LogMarks {
  /** The leader's match and next index for this server, if the protocol has them. */
  readonly match?: number | undefined;
  readonly next?: number | undefined;
  /** The last slot in which this leader may propose, if the protocol limits that. */
  readonly windowEnd?: number | undefined;
}

export function marksOf(world: World, row: ServerRow): LogMarks {
  const leader = world.nodes.get(leaderOf(world)?.node ?? 0);
  const { match, next } = leader?.view?.replica?.followers?.find(({ node }) => node === row.node) ?? {};
  const window = row.node === leader?.node ? windowOf(world) : 0;
  return { match, next, windowEnd: window > 0 ? row.applied + window : undefined };
}

/** Returns `null` if the server has nothing in the slot, has it only in a snapshot, or the world has no record left. */
export function logCell(world: World, row: ServerRow, slot: number): DrawnLogCell | null {
  if (slot <= row.snapshot || slot > Math.max(row.highest, row.shown)) return null;
  if (slot <= world.forgottenUpTo && !row.slots.has(slot)) return null;
  const { entries, isOpaque } = faceIn(world);
  return (isOpaque ? reportedCell : entries === undefined ? voteCell : entryCell)(world, row, slot);
}

/**
 * Returns a log entry's cell. A server's view has only the entries near its commit index; others come from
 * `world.votes`.
 */
function entryCell(world: World, row: ServerRow, slot: number): DrawnLogCell | null {
  const view = row.slots.get(slot);
  const held = view === undefined ? null : faceIn(world).held(view);
  const before = replacedAt(world, row, slot);
  if (slot > row.highest) return before && { slot, state: 'removed', rank: before.rank, value: before.value };
  const counted = world.votes?.log?.slots
    .get(slot)
    ?.find(({ rank, holders }) => (held?.rank ? sameRank(rank, held.rank) : (holders & (1 << row.node)) !== 0));
  const rank = held?.rank ?? counted?.rank ?? null;
  const chosen = world.chosen.get(slot);
  const value = held?.value ?? (chosen?.conflict === null && isChosenEntry(world, rank, slot) ? chosen.value : '');
  const isChosen = counted?.decided ?? slot <= row.applied;
  return { slot, state: isChosen ? 'chosen' : 'held', rank, value, ...(before && { replaced: before.rank }) };
}

/** Returns a cell for a user's program, where an entry counts as committed only on servers that report it so. */
function reportedCell(world: World, row: ServerRow, slot: number): DrawnLogCell {
  const view = row.slots.get(slot);
  const isGap = view === undefined && slot < row.shown && slot > Math.min(row.applied, row.slots.keys().next().value!);
  if (isGap) return { slot, state: 'hole', rank: null, value: '' };
  const held = view && faceIn(world).held(view);
  const isCommitted = slot <= row.applied;
  const chosen = world.chosen.get(slot);
  const value = held?.value ?? (isCommitted && chosen?.conflict === null ? chosen.value : '');
  return { slot, state: isCommitted ? 'chosen' : 'held', rank: held?.rank ?? null, value };
}

/**
 * Returns a cell with the value that the server has learned, or else with the server's vote. The rank is always that of
 * the server's own vote, so a value that it learned without voting for it has none.
 */
function voteCell(world: World, row: ServerRow, slot: number): DrawnLogCell | null {
  const view = row.slots.get(slot);
  const chosen = world.chosen.get(slot);
  const applied = chosen?.conflict?.nodes.includes(row.node) ? chosen.conflict : chosen;
  const learned = (view?.chosen ?? (slot <= row.applied ? applied : undefined))?.value;
  const held = view && faceIn(world).held(view);
  // A server's view has only its recent slots; its older votes come from `world.votes`.
  const olderRank = (value: string): Rank | null =>
    view === undefined && world.votes ? rankVotedBy(world.votes, slot, value, row.node) : null;
  const shown = learned === undefined || learned === held?.value ? held : { value: learned, rank: olderRank(learned) };
  if (!shown) return view !== undefined && slot < row.highest ? { slot, state: 'hole', rank: null, value: '' } : null;
  const isChosen = chosen !== undefined && chosenValues(chosen).includes(shown.value);
  return { slot, state: isChosen ? 'chosen' : 'held', rank: shown.rank, value: shown.value };
}
