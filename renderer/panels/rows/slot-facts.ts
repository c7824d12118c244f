import { votersFor } from '#cluster/world/credits.ts';
import type { World } from '#cluster/world/world.ts';
import type { Face, ShownRank } from '#protocols/kit/face/face.ts';
import { nodeList } from '#protocols/kit/face/listing.ts';
import { nameOf, type NodeId, type ValueSort } from '#protocols/kit/protocol.ts';
import { compareRanks, sameRank } from '#protocols/kit/votes/rank.ts';
import { faceIn, rankOf } from '#view/model/cluster.ts';
import { chosenEntry, isChosenEntry, replacedAt } from '#view/model/entries.ts';
import { repeatText } from '#view/model/repeats.ts';
import { stateOf, type ServerRow, type ServerSlotState } from '#view/model/server-rows.ts';
import { readable } from '#view/model/words.ts';
import type { Column, TableRow } from '#view/stage/rows/table.ts';

export interface SlotTipFacts {
  readonly slot: number;
  /** The hovered server's value, else the chosen or highest-ranked one. `null` if no server shows a value. */
  readonly value: string | null;
  readonly sort: ValueSort | null;
  readonly rank: ShownRank | null;
  /** The term or epoch in which the entry was appended, for protocols with `Face.entries`. */
  readonly own: ShownRank | null;
  readonly chosen: boolean;
  /** `repeat of slot 5, no effect` */
  readonly repeat: string | null;
  readonly voters: readonly NodeId[];
  readonly applied: readonly NodeId[];
}

const stateTexts: Readonly<Record<Exclude<ServerSlotState, 'chosen' | 'held'>, string>> = {
  snapshot: 'in the snapshot only',
  applied: 'applied',
  hole: 'missed: nothing after it can be applied',
  unknown: 'nothing known',
};

export function stateText({ words, entries }: Face, state: ServerSlotState): string {
  if (state === 'held') return words.held;
  if (state === 'unknown' && entries !== undefined) return `nothing ${words.held}`;
  if (state === 'chosen' && entries !== undefined) return `${words.chosen}, not applied yet`;
  return state === 'chosen' ? `known to be ${words.chosen}, not applied` : stateTexts[state];
}

type HeldVote = NonNullable<ReturnType<Face['held']>>;

/** @param withholds whether to call the value chosen only if the server has applied it */
export function slotTipFactsOf(
  world: World,
  rows: readonly ServerRow[],
  slot: number,
  pointed?: ServerRow,
  withholds = false,
): SlotTipFacts {
  const face = faceIn(world);
  const known = world.chosen.get(slot);
  const votes = rows.flatMap(({ node, slots }) => {
    const view = slots.get(slot);
    const vote = view === undefined ? null : face.held(view);
    return vote === null ? [] : { node, ...vote };
  });
  const applied = rows.filter((row) => row.applied >= slot).map(({ node }) => node);
  const isChosen = (vote: HeldVote & { readonly node: NodeId }): boolean => {
    if (known === undefined) return applied.includes(vote.node);
    if (face.entries !== undefined && chosenEntry(world, slot) !== null) return isChosenEntry(world, vote.rank, slot);
    return vote.rank === null || vote.value === known.value;
  };
  // A server that has learned the chosen value shows that value, whatever it voted for.
  const hasLearned =
    face.entries === undefined && known !== undefined && pointed?.slots.get(slot)?.chosen?.value === known.value;
  const own = hasLearned ? undefined : votes.find(({ node }) => node === pointed?.node);
  const isKnown = hasLearned || (own === undefined ? applied.length > 0 : applied.includes(own.node));
  const chosen =
    (isKnown || !withholds) && (own === undefined ? known !== undefined || applied.length > 0 : isChosen(own));
  if (!chosen) {
    const vote = own ?? votes.toSorted((a, b) => (a.rank && b.rank ? compareRanks(b.rank, a.rank) : 0))[0];
    const rank = rankOf(face, vote?.rank ?? null);
    return {
      slot,
      value: vote === undefined ? null : readable(face, vote.value),
      sort: null,
      rank,
      own: face.entries === undefined ? null : rank,
      chosen,
      repeat: null,
      voters: votes.filter((other) => isSameVote(other, vote!)).map(({ node }) => node),
      applied: withholds ? applied : [],
    };
  }
  const holders = votes.filter(isChosen);
  // A server's view holds only its latest slots. For an older slot, infer which servers hold the value from their logs
  // and the deciding quorum.
  const earlier = rows.filter((row) => {
    if (row.slots.has(slot) || row.highest < slot) return false;
    if (face.entries !== undefined && row.applied >= slot) return true;
    const { disk, startedSeq } = world.nodes.get(row.node)!;
    return known?.quorum.includes(row.node) === true && (disk === 'kept' || startedSeq <= known.seq);
  });
  const value = known?.value ?? holders[0]?.value;
  // The voters are named with the deciding rank, so a vote for the same value in another rank does not count.
  const credited = face.entries === undefined && known?.electorate !== undefined ? votersFor(world, known) : null;
  return {
    slot,
    value: value === undefined ? null : readable(face, value),
    sort: known?.sort ?? world.special.get(slot) ?? null,
    rank: rankOf(face, known?.rank ?? holders[0]?.rank ?? null),
    own: face.entries === undefined ? null : rankOf(face, chosenEntry(world, slot) ?? holders[0]?.rank ?? null),
    chosen,
    repeat: withholds ? null : repeatText(world, slot),
    voters: [...holders, ...earlier]
      .map(({ node }) => node)
      .filter((node) => credited?.includes(node) ?? true)
      .sort((a, b) => a - b),
    applied,
  };
}

function isSameVote(a: HeldVote, b: HeldVote): boolean {
  return a.value === b.value && (a.rank === null || b.rank === null || sameRank(a.rank, b.rank));
}

export interface EntryFacts {
  readonly label: string;
  readonly rank: ShownRank;
  readonly value: string;
}

export function entryFacts(
  world: World,
  row: ServerRow | undefined,
  slot: number,
  withholds = false,
): readonly EntryFacts[] {
  const face = faceIn(world);
  if (row === undefined || face.entries === undefined) return [];
  const view = row.slots.get(slot);
  const own = view === undefined ? null : face.held(view);
  const before = replacedAt(world, row, slot);
  const known = world.chosen.get(slot);
  const isDoomed = !withholds && own !== null && known !== undefined && !isChosenEntry(world, own.rank, slot);
  const other = isDoomed ? { rank: chosenEntry(world, slot), value: known.value } : null;
  const factsFor = (label: string, entry: typeof own): EntryFacts[] =>
    entry?.rank == null ? [] : [{ label, rank: face.rank(entry.rank), value: readable(face, entry.value) }];
  return [...factsFor(`${face.words.chosen} instead`, other), ...factsFor(face.entries.replaced, before)];
}

export function slotFactsText(
  face: Face,
  facts: SlotTipFacts,
  slotName: string,
  row: ServerRow | undefined,
  state: ServerSlotState,
  entries: readonly EntryFacts[],
): string {
  const { slot, value, rank, own, chosen, repeat, voters, applied } = facts;
  const { words } = face;
  const at =
    row === undefined
      ? ''
      : `${nameOf(row.node)}${row.up ? '' : ' (down)'}: ${[stateText(face, state), ...entries.map((one) => `${one.label}: ${one.value} in ${words.rank} ${one.rank.text}`)].join(', ')}. `;
  const what = value === null ? (chosen ? 'value no longer kept' : `nothing ${words.held}`) : value;
  const first = own === null || !chosen ? '' : `, ${words.held} in ${words.rank} ${own.text}`;
  const how = rank === null ? '' : `${first}, ${chosen ? words.chosen : words.held} in ${words.rank} ${rank.text}`;
  const by = voters.length === 0 ? '' : `; ${words.held} by ${nodeList(voters)}`;
  const where = applied.length === 0 ? '' : `; applied by ${nodeList(applied)}`;
  return `${slotName} ${slot}, ${at}${what}${repeat === null ? '' : ` (${repeat})`}${how}${by}${where}`;
}

export function rowText(row: TableRow, furthest: number, slotName: string, isOpaque = false): string {
  const { node, up, leading, memberStatus, snapshot, applied, highest } = row;
  const who = `${nameOf(node)}${leading === null ? '' : leading === 'leader' ? ', leader' : ', deposed leader'}${row.place && `, ${row.place}`}${up ? '' : isOpaque ? ', down' : ', down; on its disk'}`;
  if (row.isUnreported) return `${nameOf(node)}${up ? '' : ', down'}: no log reported`;
  if (memberStatus === null) return `${who}: highest known ${slotName} is ${highest}`;
  const state = memberStatus === 'member' ? '' : `${memberStatus}, without a vote; `;
  const lag = furthest > applied ? `, ${furthest - applied} behind` : '';
  const edge = snapshot > 0 ? `; up to ${snapshot} in the snapshot only` : '';
  return `${who}: ${state}applied up to ${slotName} ${applied}${lag}, knows of ${highest}${edge}${marksText(row)}`;
}

function marksText({ match, next }: TableRow): string {
  return (match === undefined ? '' : `; match index ${match}`) + (next === undefined ? '' : `, next index ${next}`);
}

export function stateAt(world: World, row: ServerRow | undefined, slot: number, withholds = false): ServerSlotState {
  if (row === undefined) return 'unknown';
  const state = stateOf(world, row, slot);
  return withholds && state === 'chosen' && row.slots.get(slot)?.chosen === null ? 'held' : state;
}

/** Returns the unabridged heading of a slot that is decided on its own, and the cell of the row at `index`. */
export function columnText(face: Face, slotName: string, column: Column, index: number, row?: TableRow): string[] {
  const { from, verdict, values, cells } = column;
  const { words } = face;
  const named = values.map((value) => `"${readable(face, value)}"`).join(' and ');
  const fate = {
    chosen: `: ${named || 'a value'} is ${words.chosen}`,
    conflict: `: ${named} conflict`,
    open: `: nothing is ${words.chosen} yet`,
    withheld: '',
  }[verdict];
  const cell = cells[index];
  const held = cell ? (cell.phrases?.[0]!.join(cell.label) ?? cell.label) : 'nothing to show';
  return [`${slotName} ${from}${fate}.`, ...(row === undefined ? [] : [`${nameOf(row.node)}: ${held}.`])];
}
