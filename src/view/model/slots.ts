import type { ChosenWorld, NodeWorld, World } from '#cluster/world/world.ts';
import type { ReplyTally } from '#protocols/kit/face/face.ts';
import type { NodeId, SlotView } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { knownTo } from './headline/chosen.ts';
import { clusterOf, faceIn } from './cluster.ts';

/** How long a log decision counts as recent, µs: the time until all nodes know it on the default network. */
export const RECENT_US = 3_000_000;

/** Returns a node's view of a slot, or null. */
export function slotOf(node: NodeWorld, slot: number): SlotView | null {
  return node.view?.slots.find((candidate) => candidate.slot === slot) ?? null;
}

export function latestSlot(world: World): number {
  let latest = 0;
  for (const { view } of world.nodes.values()) {
    // A truncated log's view can include removed slots beyond its end.
    latest = Math.max(latest, Math.min(view?.slots.at(-1)?.slot ?? 0, view?.replica?.highest ?? Infinity));
  }
  return latest;
}

/** Returns the slot that the protocol wants the headline to show instead of the latest, or null. */
export function urgentSlot(world: World): number | null {
  return faceIn(world).focus?.(clusterOf(world)) ?? null;
}

export function slotInFocus(world: World, selected: number | null): number {
  if (selected !== null) return selected;
  const face = faceIn(world);
  const urgent = urgentSlot(world);
  if (urgent !== null) return urgent;
  let latest = 0;
  for (const node of world.nodes.values()) {
    const slots = node.view?.slots ?? [];
    for (const slot of slots) if (slot.slot > latest && face.isBegun(slot)) latest = slot.slot;
  }
  for (const slot of world.chosen.keys()) if (slot > latest) latest = slot;
  return activeSlot(world, latest);
}

/** Returns the slot with the latest activity. In a leaderless protocol, this need not be the highest slot. */
function activeSlot(world: World, highest: number): number {
  if (!world.chosen.has(highest) || protocolNamed(world.protocol).leaders) return highest;
  const open = latestAttempt(world)?.slot ?? 0;
  return open > world.forgottenUpTo ? open : latestDecision(world)!.slot;
}

export function latestDecision(world: World): ChosenWorld | undefined {
  let last: ChosenWorld | undefined;
  for (const chosen of world.chosen.values()) if (last === undefined || chosen.seq > last.seq) last = chosen;
  return last;
}

/** Whether a log slot is worth reporting: it is open, was just decided, or no node knows its decision. */
export function isSlotRecent(world: World, slot: number): boolean {
  const chosen = world.chosen.get(slot);
  return chosen === undefined
    ? slot > world.forgottenUpTo
    : world.at - chosen.at < RECENT_US || knownTo(world, chosen).length === 0;
}

/** Returns the replies that a node has collected for a slot; null if it is not collecting any. */
export function tallyAt(world: World, node: NodeWorld, slot: number): ReplyTally | null {
  const view = node.up ? slotOf(node, slot) : null;
  return view === null ? null : (faceIn(world).attempt(clusterOf(world), view, node.node)?.tally ?? null);
}

/** Returns the highest undecided slot with an attempt in progress, and its status text; null if there is none. */
export function latestAttempt(
  world: World,
): { readonly slot: number; readonly node: NodeId; readonly text: string } | null {
  const face = faceIn(world);
  let latest: { readonly node: NodeId; readonly view: SlotView } | null = null;
  for (const { node, up, view } of world.nodes.values()) {
    if (!up || view === null) continue;
    for (const slot of view.slots) {
      const isNewer = latest === null || slot.slot > latest.view.slot;
      if (isNewer && !world.chosen.has(slot.slot) && face.trying(slot) !== null) latest = { node, view: slot };
    }
  }
  if (latest === null) return null;
  const { node, view } = latest;
  return { slot: view.slot, node, text: face.attempt(clusterOf(world), view, node)!.text };
}

/** Returns the slot after all those that were requested, begun or decided. */
export function unusedSlot(world: World): number {
  const begun = [...world.nodes.values()].flatMap(({ view }) => view?.slots.filter(faceIn(world).isBegun) ?? []);
  return 1 + Math.max(0, ...world.chosen.keys(), ...[...begun, ...world.userRequests].map(({ slot }) => slot ?? 0));
}
