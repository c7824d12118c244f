/**
 * Records which servers a committed membership change has admitted. Such a server may not join again by itself: if it
 * is no longer a member, it was removed. The server itself may not know, because its request may be delayed, or it may
 * have missed both changes.
 */
import type { Member } from '../command.ts';
import type { Database } from './tables.ts';

export function admit(db: Database, members: readonly Member[]): void {
  const added = members.filter((member) => !wasAdmitted(db, member));
  const kept = db.admitted.filter(({ node }) => !added.some((member) => member.node === node));
  db.admitted = [...kept, ...added].sort((a, b) => a.node - b.node);
}

/** Whether a committed change has named the server with this disk, or with a later one. */
export function wasAdmitted({ admitted }: Database, { node, diskId }: Member): boolean {
  return admitted.some((member) => member.node === node && member.diskId >= diskId);
}
