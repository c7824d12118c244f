/** Finds what a restart has cost a server, where the period's title does not show it. */
import type { RunEvent } from '../events/events.ts';
import type { World } from '../world/world.ts';
import { ENGINE_LOG_RULES } from '#protocols/kit/engine.ts';
import { isClient, type AnyProtocol } from '#protocols/kit/protocol.ts';
import type { DiskLoss } from './period.ts';

/** @param world the state after the start */
export function diskLossOf(
  { node, disk }: Extract<RunEvent, { type: 'start' }>,
  world: World,
  protocol: AnyProtocol,
): DiskLoss | null {
  if (isClient(node)) return null;
  const { isEmptied = false, lost } = world.nodes.get(node)!;
  // Earlier engines let such a server vote, and so may a mutant.
  const rejoins = Boolean(protocol.membership) && world.engine >= ENGINE_LOG_RULES && !world.isMutant;
  const isVoteless = isEmptied && rejoins && !world.nonVoting.includes(node);
  const saves = disk === 'erased' ? 0 : (lost?.synced ?? 0);
  return isVoteless || saves > 0 ? { node, saves, isVoteless } : null;
}
