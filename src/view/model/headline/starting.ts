import type { World } from '#cluster/world/world.ts';
import { say, type Statement } from '#protocols/kit/face/claim.ts';

/** A failure of the computer can pause a run before its first event, and no node is starting then. */
export function startingLine({ nodes }: World): Statement {
  const hasBegun = [...nodes.values()].some(({ incarnation }) => incarnation > 0);
  return hasBegun ? say`The nodes are starting.` : say`No node has started yet.`;
}
