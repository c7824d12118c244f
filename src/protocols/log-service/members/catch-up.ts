/**
 * Catch-up rounds (Ongaro's thesis, section 4.2.1). Under steady load a distant follower is always a round trip behind,
 * so the leader measures its lag in time: a round ends when the follower has the log as it was when the round began.
 */

/** A leader has no clock, so durations are sums of heartbeat intervals, in µs. Never changed in place. */
export interface CatchUp {
  /** The index that ends the current round. */
  readonly target: number;
  readonly elapsed: number;
  /** Duration of the previous round; `null` during the first. */
  readonly previous: number | null;
}

export function firstRound(target: number): CatchUp {
  return { target, elapsed: 0, previous: null };
}

export function afterHeartbeat(round: CatchUp, interval: number): CatchUp {
  return { ...round, elapsed: round.elapsed + interval };
}

/** Updates the catch-up round after the follower has acknowledged index `match`. The leader's log ends at `last`. */
export function afterAck(round: CatchUp, match: number, last: number): CatchUp {
  return match < round.target ? round : { target: last, elapsed: 0, previous: round.elapsed };
}

/** Whether the previous round was shorter than `timeout` (µs), and the current one still is. */
export function keepsUp({ elapsed, previous }: CatchUp, timeout: number): boolean {
  return previous !== null && Math.max(previous, elapsed) < timeout;
}
