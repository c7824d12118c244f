export const timerNames = ['classroom', 'auto', 'etcd', 'zookeeper'] as const;
export type TimerName = (typeof timerNames)[number];

/** Protocol-independent timer durations, in µs. Each protocol maps them to its own settings. */
export interface Timing {
  readonly heartbeat: number;
  /** The shortest silence after which a peer is considered dead. */
  readonly timeout: number;
  /** How long an election waits for a better candidate. */
  readonly electionWait: number;
  /** How long a server waits for a reply before it sends its message again. */
  readonly retryAfter: number;
  readonly clientTimeout: number;
  /** The mean time between a client's operations. */
  readonly pause: number;
}
