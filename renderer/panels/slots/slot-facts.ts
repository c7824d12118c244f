/** What there is to say about one slot, put together over the cluster. Pure. */
import {
  compareRanks,
  nodeList,
  nameOf,
  type Face,
  type NodeId,
  type ShownRank,
  type ValueSort,
  type World,
} from '../../../src/contract/index.ts';
import { faceIn, rankOf } from '../../model/cluster.ts';
import { chosenEntry, isChosenEntry, replacedAt } from '../../model/entries.ts';
import { stateOf, type ServerRow, type SlotState } from '../../model/server-rows.ts';
import { rankPhrase, readable } from '../../model/words.ts';

export interface SlotFacts {
  readonly slot: number;
  /** What is chosen there or, before that, what was voted for with the highest rank; `null` when nobody shows it. */
  readonly value: string | null;
  readonly sort: ValueSort | null;
  readonly rank: ShownRank | null;
  /** Of an entry that keeps it (`Face.entries`): the one with which it was appended. */
  readonly own: ShownRank | null;
  readonly chosen: boolean;
  /** Who voted for it, as far as anybody still knows: those who show it, and the quorum that was counted; ascending. */
  readonly voters: readonly NodeId[];
  /** Whose state machine holds it, ascending. */
  readonly applied: readonly NodeId[];
}

const stateTexts: Readonly<Record<Exclude<SlotState, 'chosen' | 'held'>, string>> = {
  snapshot: 'in the snapshot only',
  applied: 'applied',
  hole: 'missed: nothing after it can be applied',
  unknown: 'nothing known',
};

/** What a slot is at a server, in words. */
export function stateText({ words, entries }: Face, state: SlotState): string {
  if (state === 'held') return words.held;
  if (state === 'unknown' && entries !== undefined) return `nothing ${words.held}`;
  if (state === 'chosen' && entries !== undefined) return `${words.chosen}, not applied yet`;
  return state === 'chosen' ? `known to be ${words.chosen}, not applied` : stateTexts[state];
}

export function factsOf(world: World, rows: readonly ServerRow[], slot: number): SlotFacts {
  const face = faceIn(world);
  const known = world.chosen.get(slot);
  const chosenOne = chosenEntry(world, slot);
  const applied = rows.filter((row) => row.applied >= slot).map(({ node }) => node);
  const voters = new Set(known?.quorum ?? []);
  let vote: ReturnType<Face['held']> = null;
  for (const row of rows) {
    const view = row.slots.get(slot);
    const shown = view === undefined ? null : face.held(view);
    // Another entry than the chosen one is about to be overwritten.
    if (shown === null || (face.entries !== undefined && chosenOne !== null && !isChosenEntry(world, shown.rank, slot)))
      continue;
    voters.add(row.node);
    if (vote === null || (vote.rank !== null && shown.rank !== null && compareRanks(shown.rank, vote.rank) > 0))
      vote = shown;
  }
  if (face.entries !== undefined) for (const node of applied) voters.add(node);
  const value = known?.value ?? vote?.value;
  return {
    slot,
    // Without entries, the numbers of its session are all that tells a command from its repetition.
    value: value === undefined ? null : face.entries === undefined ? value : readable(face, value),
    sort: known?.sort ?? world.special.get(slot) ?? null,
    rank: rankOf(face, known?.rank ?? vote?.rank ?? null),
    own: face.entries === undefined ? null : rankOf(face, chosenOne ?? vote?.rank ?? null),
    chosen: known !== undefined || applied.length > 0,
    voters: [...voters].sort((a, b) => a - b),
    applied,
  };
}

/** Of an entry of one server. */
export interface EntryFacts {
  readonly label: string;
  readonly rank: ShownRank;
  readonly value: string;
}

/** Which entry a server has in place of the chosen one, and which it had before. */
export function entryFacts(world: World, row: ServerRow | undefined, slot: number): readonly EntryFacts[] {
  const face = faceIn(world);
  if (row === undefined || face.entries === undefined) return [];
  const view = row.slots.get(slot);
  const own = view === undefined ? null : face.held(view);
  const before = replacedAt(world, row, slot);
  const other = own !== null && chosenEntry(world, slot) !== null && !isChosenEntry(world, own.rank, slot) ? own : null;
  const factsFor = (label: string, entry: typeof own): EntryFacts[] =>
    entry?.rank == null ? [] : [{ label, rank: face.rank(entry.rank), value: readable(face, entry.value) }];
  return [...factsFor('another entry', other), ...factsFor(face.entries.replaced, before)];
}

/** All of it in one sentence, and what it is at one server. */
export function factsText(
  face: Face,
  facts: SlotFacts,
  slotName: string,
  row: ServerRow | undefined,
  state: SlotState,
  entries: readonly EntryFacts[],
): string {
  const { slot, value, rank, own, chosen, voters, applied } = facts;
  const { words } = face;
  const at =
    row === undefined
      ? ''
      : `${nameOf(row.node)}${row.up ? '' : ' (down)'}: ${[stateText(face, state), ...entries.map((one) => `${one.label}: ${one.value} ${rankPhrase(one.rank, 'at')}`)].join(', ')}. `;
  const what = value === null ? (chosen ? 'value no longer kept' : `nothing ${words.held}`) : value;
  const first = own === null || !chosen ? '' : `, ${words.held} ${rankPhrase(own, 'at')}`;
  const how = rank === null ? '' : `${first}, ${chosen ? words.chosen : words.held} in ${words.rank} ${rank.text}`;
  const by = voters.length === 0 ? '' : `; ${words.held} by ${nodeList(voters)}`;
  const where = applied.length === 0 ? '' : `; applied by ${nodeList(applied)}`;
  return `${slotName} ${slot}, ${at}${what}${how}${by}${where}`;
}

/** One server's whole row in one sentence. */
export function rowText(row: ServerRow, furthest: number, slotName: string): string {
  const { node, up, leading, standing, snapshot, applied, highest } = row;
  const who = `${nameOf(node)}${leading === null ? '' : leading === 'leader' ? ', leader' : ', deposed leader'}${up ? '' : ', down; on its disk'}`;
  if (standing === null) return `${who}: knows of ${slotName} ${highest} at most`;
  const state = standing === 'member' ? '' : `${standing}, without a vote; `;
  const lag = furthest > applied ? `, ${furthest - applied} behind` : '';
  const edge = snapshot > 0 ? `; up to ${snapshot} in the snapshot only` : '';
  return `${who}: ${state}applied up to ${slotName} ${applied}${lag}, knows of ${highest}${edge}`;
}

/** What stateOf says of a slot at a row, for one that may not be there. */
export function stateAt(world: World, row: ServerRow | undefined, slot: number): SlotState {
  return row === undefined ? 'unknown' : stateOf(world, row, slot);
}
