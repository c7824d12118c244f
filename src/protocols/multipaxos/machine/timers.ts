/** Names of the timers of a server, and what each is for. */
import { describeClientTimer } from '#protocols/log-service/client/client.ts';

/** Fires when the leader has been silent for the election timeout. */
export const ELECTION = 'election';
/** Fires when the leader's next heartbeat is due. */
export const HEARTBEAT = 'heartbeat';
/** Fires to resend unanswered prepares and accepts. */
export const RETRY = 'retry';
/** Fires to repeat a catch-up query while chosen slots are missing. */
export const LEARN = 'learn';
/** Fires to repeat a non-member's join request. */
export const JOIN = 'join';
/** Fires when the lease that this acceptor granted expires. */
export const GRANT = 'grant';
/** `lease/<round>` fires when the leader's lease from that heartbeat round expires. */
export const LEASE = 'lease/';

const MEANINGS: { readonly [name: string]: string } = {
  [ELECTION]: 'election timeout',
  [HEARTBEAT]: 'heartbeat',
  [RETRY]: 'retry of unanswered messages',
  [LEARN]: 'catch-up',
  [JOIN]: 'request to join',
  [GRANT]: 'end of the granted lease',
};

/** Lists a server's timer names, including lease timers for rounds 1 to `highest`. */
export function serverTimers(highest: number): string[] {
  return [...Object.keys(MEANINGS), ...Array.from({ length: highest }, (_, i) => LEASE + (i + 1))];
}

/** Describes a timer's purpose for the user. */
export function describeTimer(name: string): string {
  if (name.startsWith(LEASE)) return `end of the lease of round ${name.slice(LEASE.length)}`;
  return MEANINGS[name] ?? describeClientTimer(name) ?? name;
}
