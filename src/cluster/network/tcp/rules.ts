import type { NodeId } from '#protocols/kit/protocol.ts';
import type { ConnectionLimits } from '#protocols/kit/system.ts';

/** How the nodes use their TCP connections. */
export interface TcpRules {
  /** Whether a node gets a notice when its connection to `peer` breaks. Other nodes just reconnect. */
  wantsNotice(node: NodeId, peer: NodeId): boolean;
  limits(from: NodeId, to: NodeId): ConnectionLimits;
  /** The kind of message that is always sent on a new connection. */
  readonly openingKind?: number;
  /** The phase of Linux's timer wheel, µs. @default timers are exact */
  readonly wheelPhase?: number;
}
