import type { NodeId } from '../../../kit/actors.ts';

/** The placeholder for whichever node leads when a scripted command runs. It is a string, so it survives in JSON. */
export const LEADER = 'leader' as unknown as NodeId;

/** The placeholder for the lowest running voter that does not lead. */
export const FOLLOWER = 'follower' as unknown as NodeId;

export function isRole(node: unknown): boolean {
  return node === LEADER || node === FOLLOWER;
}
