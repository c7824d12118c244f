/** Chooses the slots to unfold, which show a column per ballot, and shares the room among them. Lengths are in px. */
import { SHARED } from '#cluster/world/attempt-log.ts';
import { isDecided } from '#cluster/world/credits.ts';
import type { World } from '#cluster/world/world.ts';
import { faceIn } from '#view/model/cluster.ts';
import type { ServerRow } from '#view/model/server-rows.ts';
import { AttemptBlock, DETAILS, SIGNS_MIN, type Detail } from './block.ts';
import { isControl } from './controls.ts';

/** At most this many slots are unfolded at the price of each other's words. */
const LEADING_MAX = 3;

/** An attempt that the user has asked to see in words. */
export interface PinnedAttempt {
  readonly slot: number;
  readonly id: number;
}

export interface UnfoldRequest {
  readonly withholds: boolean;
  readonly isNarrow: boolean;
  readonly pinned: PinnedAttempt | null;
  /** Slots that the user has picked. */
  readonly picked: readonly number[];
  /** Slots that are marked for the user, which come before other old ones. */
  readonly marked: readonly number[];
  /** Whether the newest slots are in sight. */
  readonly follows: boolean;
  /** Returns the width left for attempts if these slots are unfolded, and `beside` keep a plain column. */
  roomWith(slots: readonly number[], beside: readonly number[]): number;
}

export function unfoldSlots(world: World, rows: readonly ServerRow[], request: UnfoldRequest): AttemptBlock[] {
  if (world.attempts === null) return [];
  const { withholds, pinned, picked, roomWith } = request;
  const follows = request.follows && !faceIn(world).phases!.isShared;
  const known = follows ? [...world.attempts.slots.keys()].filter((slot) => slot !== SHARED).sort((a, b) => b - a) : [];
  const blocks: AttemptBlock[] = [];
  let room = 0;
  const used = (): number => blocks.reduce((sum, block) => sum + block.width, 0);

  /** Adds a slot, with its most important attempt and its newest, or with all, if that fits. */
  function admit(slot: number, detail: Detail, isWhole: boolean): boolean {
    if (blocks.some((block) => block.slot === slot)) return true;
    const block = new AttemptBlock(
      world,
      slot,
      withholds,
      pinned?.slot === slot ? pinned.id : undefined,
      request.isNarrow,
    );
    const { length } = block.attempts;
    if (length === 0) return true;
    // A question about given votes is best read off the slot's own column, which has room for them if nothing unfolds.
    const isGiven = (): boolean => [...block.byImportance()].every((i) => block.attempts.at(i)!.isGiven);
    if (withholds && request.isNarrow && pinned === null && !isControl(world) && isGiven()) return true;
    const slots = [...blocks.map((one) => one.slot), slot];
    const left = roomWith(slots, isWhole ? [slot - 1, slot - 2] : []);
    if (isWhole && length * SIGNS_MIN > left) return false;
    for (const i of isWhole ? block.byImportance() : [...block.byImportance(1), length - 1]) block.setDetail(i, detail);
    if (blocks.length > 0 && used() + block.width > left) return false;
    blocks.push(block);
    room = left;
    return true;
  }

  /** Gives a block's most important attempts more detail, until one does not fit. */
  function raise(block: AttemptBlock, detail: Detail, count = Infinity): void {
    for (const i of block.byImportance(count)) {
      const before = block.detailOf(i);
      if (DETAILS.indexOf(before) >= DETAILS.indexOf(detail)) continue;
      block.setDetail(i, detail);
      if (used() <= room) continue;
      block.setDetail(i, before);
      return;
    }
  }

  const leading = new Set([...(pinned ? [pinned.slot] : []), ...picked, ...currentSlots(world, rows, known, request)]);
  for (const slot of [...leading].slice(0, LEADING_MAX)) {
    admit(slot, 'signs', false);
    if (blocks.length !== 1) continue;
    // Only an attempt in words has buttons, so a narrow table scrolls rather than do without.
    if (request.isNarrow && (pinned !== null || isControl(world)))
      for (const i of blocks[0]!.byImportance(1)) blocks[0]!.setDetail(i, 'short');
    else raise(blocks[0]!, 'short', 1);
  }
  if (blocks.length > 0) raise(blocks[0]!, 'short', 2);
  for (const block of blocks) raise(block, 'short', 1);
  for (const detail of ['signs', 'short', 'full'] as const) for (const block of blocks) raise(block, detail);
  if (follows) for (const slot of request.marked) admit(slot, 'full', true);
  // A slot that a single attempt has settled would only repeat what the latest one shows.
  const isPlain = (slot: number): boolean =>
    !withholds && !world.byHand && world.chosen.has(slot) && world.attempts!.slots.get(slot)!.attempts.length === 1;
  for (const slot of known) if (!isPlain(slot) && !admit(slot, 'full', true)) break;
  return blocks.sort((a, b) => a.slot - b.slot);
}

/** Returns the slots in which something is at stake, most important first. @param known descending */
function currentSlots(
  world: World,
  rows: readonly ServerRow[],
  known: readonly number[],
  { withholds, marked }: UnfoldRequest,
): number[] {
  const face = faceIn(world);
  const isTried = (slot: number): boolean =>
    rows.some(({ up, slots }) => up && slots.has(slot) && face.trying(slots.get(slot)!) !== null);
  // Which slots are unfolded must not tell what is chosen.
  if (withholds) return [...known.filter(isTried), ...known.slice(0, 1)];
  const decisions = known.flatMap((slot) => world.chosen.get(slot) ?? []).filter(isDecided);
  const decided = new Set(decisions.map(({ slot }) => slot));
  const open = known.filter((slot) => slot > world.forgottenUpTo && !decided.has(slot));
  const latest = decisions.toSorted((a, b) => b.seq - a.seq).slice(0, 1);
  const [conflict] = decisions.filter((one) => one.conflict !== null);
  return [
    ...(conflict ? [conflict.slot] : []),
    ...open.slice(0, 1),
    ...latest.map(({ slot }) => slot),
    ...[...marked.filter((slot) => known.includes(slot)), ...known].filter(isTried),
    ...open,
  ];
}
