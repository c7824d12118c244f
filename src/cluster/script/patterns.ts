import type { NodeId } from '#protocols/kit/actors.ts';

/** A rank (such as a term) named in a condition. If `node` is `null`, only the round must match. */
export interface NamedRank {
  readonly round: number;
  readonly node: NodeId | null;
}

/** A node saves a promise, a vote in an election, or a value. Each node counts once. */
export type PledgePattern = { readonly node: NodeId | null; readonly rank?: NamedRank } & (
  | { readonly type: 'promises' }
  | { readonly type: 'votes'; readonly to: NodeId | null }
  | { readonly type: 'accepts'; readonly slot: number | null; readonly value: string | null }
);

/** An occurrence in a run. A `null` node, slot or value matches any. */
export type Pattern =
  /** A message of this kind (index into the protocol's `messages`) is sent, delivered or lost. */
  | {
      readonly type: 'message';
      readonly kind: number;
      readonly happens: 'sent' | 'delivered' | 'lost';
      readonly from: NodeId | null;
      readonly to: NodeId | null;
    }
  /** A value is chosen. Up to engine 3, this is when the first learner knows it. */
  | {
      readonly type: 'chosen';
      readonly slot: number | null;
      readonly value: string | null;
      /** Requires a quorum of votes in this rank (such as a term), even if an earlier one chose the value too. */
      readonly rank?: NamedRank;
      /** The rank (such as a term) in which the log entry was created. */
      readonly entry?: NamedRank;
    }
  | PledgePattern
  | {
      readonly type: 'learns';
      readonly node: NodeId | null;
      readonly slot: number | null;
      readonly value: string | null;
    }
  | { readonly type: 'violated'; readonly check: string | null }
  /** Agreement is violated: two values are chosen in one slot. */
  | { readonly type: 'conflict' }
  /** A node becomes leader or, in a protocol without leaders, asks for votes and was not the last to do so. */
  | {
      readonly type: 'leads';
      readonly node: NodeId | null;
      readonly rank?: NamedRank;
      /** Whether the re-election of the last leader counts too. No file has this field. */
      readonly again?: true;
    }
  /** Like `leads`, for any node, except the run's first leader. */
  | { readonly type: 'leader-changes' }
  | { readonly type: 'applies'; readonly node: NodeId | null; readonly slot: number | null }
  /** A client receives a result, written as `describeResult` formats it. */
  | { readonly type: 'answered'; readonly node: NodeId | null; readonly result: string | null }
  /** The first node learns of a membership change that adds (`joins`) or removes (`leaves`) the server. */
  | { readonly type: 'joins'; readonly node: NodeId }
  | { readonly type: 'leaves'; readonly node: NodeId }
  | { readonly type: 'crashes'; readonly node: NodeId | null }
  | { readonly type: 'restarts'; readonly node: NodeId | null }
  | { readonly type: 'saves'; readonly node: NodeId | null }
  /** A node receives a rejection. */
  | { readonly type: 'refused'; readonly node: NodeId | null }
  /** A fully connected network is partitioned or cut (`parted`), or becomes fully connected again (`healed`). */
  | { readonly type: 'parted' }
  | { readonly type: 'healed' };

/** Becomes true `plus` µs after the pattern has occurred `count` times. */
export interface Condition {
  readonly pattern: Pattern;
  readonly count: number;
  readonly plus: number;
}
