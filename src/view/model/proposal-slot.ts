/** Picks the slot of a value that the user proposes in the window, so that rival values meet. */
import { slotAskedIn } from '#cluster/world/user-request.ts';
import type { World } from '#cluster/world/world.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { faceIn } from './cluster.ts';
import { latestSlot, slotOf } from './slots.ts';

export interface PendingRequest {
  readonly node: NodeId;
  readonly slot: number;
  readonly value: string;
  /** False for a value of the built-in client. */
  readonly isUsers: boolean;
}

/** Whether values compete for a slot. A transaction has its slot to itself, and a log's leader picks the slot. */
export function hasRivals(world: World): boolean {
  return protocolNamed(world.protocol).propose !== null && faceIn(world).reported !== undefined;
}

/** Returns the highest slot in which a value can be proposed; 0 for a program that takes no requests. */
export function lastSlotOf({ protocol, config }: Pick<World, 'protocol' | 'config'>): number {
  return protocolNamed(protocol).lastSlot?.(config) ?? Infinity;
}

/** Returns the proposals that their nodes have not answered. A node takes one value per slot. */
export function pendingRequests(world: World): PendingRequest[] {
  return [...world.requests.values()].flatMap(({ node, client, body }) => {
    const asked = JSON.parse(body);
    const slot = slotAskedIn(world, asked);
    return slot === null ? [] : { node, slot, value: asked.value, isUsers: client === 'you' };
  });
}

/** Returns the one slot that takes every proposal while the built-in client is off; otherwise `null`. */
export function defaultSlot(world: World): number | null {
  if (world.client.enabled || world.hasClientProposedLast) return null;
  return world.userRequests.at(-1)?.slot ?? Math.max(1, latestSlot(world));
}

/** Returns the slot in which a node proposes, unless the user names another. */
export function proposalSlot(world: World, node: NodeId): number {
  const shared = defaultSlot(world) ?? openUserSlot(world);
  if (shared !== null) return shared;
  const state = world.nodes.get(node)!;
  const busy = pendingRequests(world).filter((one) => one.node === node && !one.isUsers);
  const knows = (slot: number): boolean =>
    world.chosen.get(slot)?.knownTo.has(node) === true || Boolean(slotOf(state, slot)?.chosen);
  let slot = state.view?.firstUnknown ?? 1;
  while (knows(slot) || busy.some((one) => one.slot === slot)) slot++;
  return Math.min(slot, lastSlotOf(world));
}

/** Returns the first slot after `slot` and after every decision in which the built-in client is not proposing. */
export function freshSlot(world: World, slot: number): number {
  const taken = pendingRequests(world).filter(({ isUsers }) => !isUsers);
  let next = Math.max(slot, ...world.chosen.keys()) + 1;
  while (taken.some((one) => one.slot === next)) next++;
  return next;
}

/** Whether `freshSlot` exists. A user's program may know only one slot. */
export function hasFreshSlot(world: World, slot: number): boolean {
  const last = lastSlotOf(world);
  return last === Infinity || freshSlot(world, slot) <= last;
}

/** Returns the slot of the user's latest value that is still undecided. */
function openUserSlot({ userRequests, chosen }: World): number | null {
  const open = userRequests.findLast(
    ({ slot, reply, evicted }) => reply === null && evicted === null && slot !== null && !chosen.has(slot),
  );
  return open?.slot ?? null;
}
