/**
 * The rules of ZAB that the specification and the live check share, and that can be broken on purpose in the
 * specification.
 */

export interface ZabRules {
  /** A server accepts an epoch only if it is later than the last one accepted. */
  readonly acceptsOnce: boolean;
  /** A leader begins an epoch only if nobody in the quorum that accepted it has a history ahead of its own. */
  readonly comparesHistories: boolean;
  /** A leader broadcasts only after a quorum has taken over its history. */
  readonly waitsForQuorum: boolean;
  /** A server takes over an epoch together with the history of that. */
  readonly historyWithEpoch: boolean;
  /** A server whose history has something else than the leader's removes that. */
  readonly truncates: boolean;
  /** Connections keep their order: no history comes after a longer one of the same epoch. */
  readonly keepsOrder: boolean;
}

export const ZABS_RULES: ZabRules = {
  acceptsOnce: true,
  comparesHistories: true,
  waitsForQuorum: true,
  historyWithEpoch: true,
  truncates: true,
  keepsOrder: true,
};

/** What a server has: its current epoch, and the epoch and place of the last transaction of its history. */
export interface Standing {
  readonly current: number;
  readonly epoch: number;
  readonly length: number;
}

/** Whether one server knows more than another. */
export function isAheadOf(a: Standing, b: Standing): boolean {
  return (a.current - b.current || a.epoch - b.epoch || a.length - b.length) > 0;
}
