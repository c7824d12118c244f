import type { NodeId } from '#protocols/kit/actors.ts';

/** The placeholder for whichever node leads when a scripted command runs. It is a string, so it survives in JSON. */
export const LEADER = 'leader' as unknown as NodeId;

/** The placeholder for the follower that has run longest, so that restarts of it visit each in turn. */
export const FOLLOWER = 'follower' as unknown as NodeId;

export function isRole(node: unknown): boolean {
  return node === LEADER || node === FOLLOWER;
}
