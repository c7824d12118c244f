/** The names and descriptions of a server's timers. */
import { describeClientTimer } from '#protocols/log-service/client/client.ts';

/** Fires when a server has not heard from a leader for an election timeout. */
export const ELECTION = 'election';
/** Fires when the last contact with the leader is too old to justify rejecting candidates. */
export const CONTACT = 'contact';
/** Fires when the leader's next heartbeat round is due. */
export const HEARTBEAT = 'heartbeat';
/** Fires periodically at the leader to resend unacknowledged entries. */
export const RETRY = 'retry';
/** Fires periodically at a non-member to repeat its join request. */
export const JOIN = 'join';
/** Fires when a leadership transfer times out. */
export const TRANSFER = 'transfer';
/** Prefix of the timers `lease/<round>`, which fire when the lease from a heartbeat round expires. */
export const LEASE = 'lease/';

const MEANINGS: { readonly [name: string]: string } = {
  [ELECTION]: 'election timeout',
  [CONTACT]: 'leader contact timeout',
  [HEARTBEAT]: 'heartbeat',
  [RETRY]: 'retry of unanswered messages',
  [JOIN]: 'request to join',
  [TRANSFER]: 'leadership transfer timeout',
};

/** Lists a server's timer names, including the lease timers of rounds 1 to `highest`. */
export function serverTimers(highest: number): string[] {
  return [...Object.keys(MEANINGS), ...Array.from({ length: highest }, (_, i) => LEASE + (i + 1))];
}

/** Describes a timer's purpose for the event log. */
export function describeTimer(name: string): string {
  if (name.startsWith(LEASE)) return `end of the lease of round ${name.slice(LEASE.length)}`;
  return MEANINGS[name] ?? describeClientTimer(name) ?? name;
}
