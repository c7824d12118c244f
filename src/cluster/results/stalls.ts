/** A disk has *stalled* while it is in a sync that takes at least as long as followers wait for their leader. */
import type { RunEvent } from '../events/events.ts';
import { waitsForDisk } from '../disk/saves.ts';
import type { World } from '../world/world.ts';
import { conditionsOf } from '../network/faults/conditions.ts';
import { ENGINE_STALLED_DISKS } from '#protocols/kit/engine.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';

/** Maps each server with a stalled disk to whether the whole server waits for it. */
export type Stalls = ReadonlyMap<NodeId, boolean>;

/** Returns `stalls` itself if the event changes nothing. @param world the state after the event */
export function stallsAfter(stalls: Stalls, event: RunEvent, world: World, protocol: AnyProtocol): Stalls {
  const { type } = event;
  if (type !== 'save' && type !== 'syncing' && type !== 'synced' && type !== 'crash') return stalls;
  if (world.engine < ENGINE_STALLED_DISKS) return stalls;
  const { node } = event;
  const unsynced = world.saves.waiting.get(node)?.length ?? 0;
  let isStalled = unsynced > 0 && stalls.has(node);
  if (type === 'syncing' || (type === 'save' && unsynced === 1)) {
    const { diskDelay } = conditionsOf(Object.fromEntries(world.nodes.get(node)!.faults));
    isStalled = diskDelay >= (protocol.leaderTimeout?.(world.config) ?? Infinity);
  }
  const waits = isStalled ? waitsForDisk(world.saves, node) : undefined;
  if (waits === stalls.get(node)) return stalls;
  const next = new Map(stalls);
  if (waits === undefined) next.delete(node);
  else next.set(node, waits);
  return next;
}
