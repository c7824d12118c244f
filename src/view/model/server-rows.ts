/** Each server's log state, slot by slot. The cost is independent of the log's length. */
import type { NodeWorld, World } from '#cluster/world/world.ts';
import { isClient, type NodeId, type SlotView, type MemberStatus, type NodeView } from '#protocols/kit/protocol.ts';
import { faceIn } from './cluster.ts';
import { isChosenEntry } from './entries.ts';
import { leadingOf } from './leader.ts';

/**
 * A slot's state at a server. `snapshot`: applied, and kept only in the snapshot. `hole`: missing although a later slot
 * is known, which blocks applying (logs only). `unknown`: no information.
 */
export type ServerSlotState = 'snapshot' | 'applied' | 'chosen' | 'held' | 'hole' | 'unknown';

export interface ServerRow {
  readonly node: NodeId;
  readonly up: boolean;
  readonly leading: ReturnType<typeof leadingOf>;
  /** `null` if the protocol has no membership. */
  readonly memberStatus: MemberStatus | null;
  /**
   * The last slot in the server's snapshot, the last slot that it applied, and the highest slot that it knows; 0 for
   * none.
   */
  readonly snapshot: number;
  readonly applied: number;
  readonly highest: number;
  /** The server's view of the slots from `applied + 1` to `shown`. */
  readonly slots: ReadonlyMap<number, SlotView>;
  /**
   * The last slot in the server's view, including entries truncated from the log's end. A view holds a few hundred
   * slots at most.
   */
  readonly shown: number;
}

/** Cached by view, since most views do not change between frames. */
const rowCache = new WeakMap<NodeView, Omit<ServerRow, 'node' | 'up' | 'leading'>>();

const nothing: Omit<ServerRow, 'node' | 'up' | 'leading'> = {
  memberStatus: null,
  snapshot: 0,
  applied: 0,
  highest: 0,
  slots: new Map(),
  shown: 0,
};

/** Returns a row per server, ascending. A crashed server's row shows its disk contents. */
export function serverRows(world: World): ServerRow[] {
  return [...world.nodes.values()]
    .filter(({ node }) => !isClient(node))
    .sort((a, b) => a.node - b.node)
    .map((node) => rowOf(world, node));
}

function rowOf(world: World, { node, up, view }: NodeWorld): ServerRow {
  const leading = leadingOf(world, node);
  if (view === null) return { node, up, leading, ...nothing };
  let row = rowCache.get(view);
  if (row === undefined) rowCache.set(view, (row = readView(view)));
  return { node, up, leading, ...row };
}

function readView({ slots, replica }: NodeView): Omit<ServerRow, 'node' | 'up' | 'leading'> {
  return {
    memberStatus: replica?.memberStatus ?? null,
    snapshot: replica?.snapshot ?? 0,
    applied: replica?.applied ?? 0,
    highest: replica?.highest ?? slots.at(-1)?.slot ?? 0,
    slots: new Map(slots.map((view) => [view.slot, view])),
    shown: slots.at(-1)?.slot ?? 0,
  };
}

export function stateOf(world: World, row: ServerRow, slot: number): ServerSlotState {
  if (slot <= row.snapshot) return 'snapshot';
  if (slot <= row.applied) return 'applied';
  const view = row.slots.get(slot);
  if (view !== undefined && view.chosen !== null) return 'chosen';
  const face = faceIn(world);
  const held = view === undefined ? null : face.held(view);
  // Where entries can be overwritten, show a chosen entry as chosen even if the server does not know it.
  if (held !== null) return face.entries !== undefined && isChosenEntry(world, held.rank, slot) ? 'chosen' : 'held';
  return row.memberStatus !== null && slot <= row.shown && slot < row.highest ? 'hole' : 'unknown';
}

export function logExtent(rows: readonly ServerRow[]): { readonly highest: number; readonly applied: number } {
  let highest = 0;
  let applied = 0;
  for (const row of rows) {
    highest = Math.max(highest, row.highest, row.shown);
    applied = Math.max(applied, row.applied);
  }
  return { highest, applied };
}

/** How many slots a leader may have in flight; 0 where the protocol sets no bound. */
export function windowOf(world: World): number {
  const { window } = (world.config ?? {}) as { readonly window?: unknown };
  return typeof window === 'number' ? window : 0;
}
