/** The names and descriptions of a server's timers. */
import { describeClientTimer } from '#protocols/log-service/client/client.ts';
import type { Out } from './state.ts';

/** Fires periodically during an election to resend this server's vote. */
export const VOTE = 'vote';
/** Fires when a quorum has agreed on a candidate and the wait for a better candidate ends. */
export const FINALIZE = 'settle';
/** Fires when the leader is silent for the sync limit, or discovery and synchronization exceed the init limit. */
export const LEADER_TIMEOUT = 'patience';
/** Fires when the leader's next ping round is due. */
export const PING = 'ping';

/** ZooKeeper's `maxNotificationInterval`. */
export const VOTE_INTERVAL_MAX_US = 60_000_000;

const MEANINGS: { readonly [name: string]: string } = {
  [VOTE]: 'vote retry',
  [FINALIZE]: 'wait for a better candidate',
  [LEADER_TIMEOUT]: 'leader timeout',
  [PING]: 'ping',
};

export const serverTimers: readonly string[] = Object.keys(MEANINGS);

/** Describes a timer's purpose for the event log. */
export function describeTimer(name: string): string {
  return MEANINGS[name] ?? describeClientTimer(name) ?? name;
}

export function cancelTimer(name: string, out: Out): void {
  out.push({ type: 'cancelTimer', name });
}

/** Starts or restarts a timer that fires in `after` µs. */
export function setTimer(name: string, after: number, out: Out): void {
  out.push({ type: 'setTimer', name, after });
}
