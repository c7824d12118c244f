/**
 * Why a request waits, or an island decides nothing: one diagnosis, with the figures that prove it. The headline, the
 * captions, the story, *Results* and *Why?* only word it. docs/reference/results.md has the rules. Times are virtual µs.
 */
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Direction } from '../../network/topology.ts';

type Nodes = readonly NodeId[];

/** In the order in which they are tried. The first that applies is the cause. */
export interface CauseFields {
  /** The final votes of `nodes` leave no value a quorum. Unless `isForGood`, a voter out of reach could end that. */
  'split-vote': { slot: number; isForGood: boolean };
  /** `nodes` are the voters that `from` can count on. The other members are in at least one of the four lists. */
  'no-quorum': {
    from: NodeId;
    members: Nodes;
    /** `null` if it depends on who votes. */
    needed: number | null;
    down: Nodes;
    frozen: Nodes;
    cutOff: Nodes;
    voteless: Nodes;
    /** The servers that wait to become members, and to be removed. */
    adding: Nodes;
    removing: Nodes;
  };
  /** `nodes` are the proposers that none of the `learners` can tell. */
  'no-learner': { learners: Nodes };
  /** `from` needs one of `nodes`, which have this role. If `from` is frozen, it is the only one of them. */
  unreachable: {
    from: NodeId;
    role: 'leader' | 'proposer' | 'server';
    state: 'cut off' | 'down' | 'frozen';
    /** The single cuts that are in the way; none for a partition. */
    links: readonly Direction[];
    /** If a leader is deaf, all servers that hear it and cannot answer; `from` is the first. */
    unheard?: Nodes;
  };
  /** `sync` is the longest sync of these nodes' disks; `null` if they are full. */
  disk: { sync: number | null };
  /**
   * The node gives up `after` this long. If `isTail`, only the slower answers take as long as `answer`. That is
   * more than one of `trips` while a leader is being established. `slow` are the voters with slow links that it needs.
   * `clockRate` is set if its clock is fast.
   */
  timeout: { after: number; answer: number; isTail: boolean; trips: number; slow: Nodes; clockRate?: number };
  /**
   * `nodes` wait for messages, of which `lost` of `sent` were lost. If `isTotal`, their links lose every one. If
   * `isResent`, TCP loses no message, and the figures count its segments, including those sent again.
   */
  loss: { lost: number; sent: number; isTotal: boolean; isResent?: true };
  /** `nodes` have campaigned, in this many different `rounds`. The latest leader may be `frozen`. */
  'no-leader': { rounds: number; frozen: NodeId | null };
  duel: unknown;
  /**
   * The cluster could answer, but the node asks again only `after` its timeout; if that is `null`, TCP has yet to
   * resend. `server` is the one that a client asked, if it cannot answer.
   */
  retry: { after: number | null; server: NodeId | null };
  unknown: unknown;
}

export type CauseKind = keyof CauseFields;

export type Cause<Kind extends CauseKind = CauseKind> = {
  [Each in Kind]: { readonly kind: Each; readonly nodes: Nodes } & Readonly<CauseFields[Each]>;
}[Kind];

/** What keeps the oldest request of one asker waiting. */
export interface AskerCause {
  readonly node: NodeId;
  readonly cause: Cause;
  /** Since when the cause has held, which can be before it became evident. */
  readonly since: number;
  /** A request that has waited this long has stalled. */
  readonly stallAfter: number;
}

/** Why an island's requests wait or, if it has none, why it could not answer one. */
export interface IslandCause {
  /** Its servers and clients. */
  readonly island: Nodes;
  readonly cause: Cause;
}

/** All causes that hold at one moment. */
export interface Diagnosis {
  readonly askers: readonly AskerCause[];
  readonly islands: readonly IslandCause[];
}

/** After this many rounds without a winner, elections count as failing. */
export const FAILING_FROM = 3;

export const HEALTHY: Diagnosis = { askers: [], islands: [] };

/** What a row of the account says about causes. */
export interface RowCauses {
  /** Whether its longest wait was a stall. */
  readonly hasStalled: boolean;
  /** What held for most of that stall; without one, `causeAtEnd`. */
  readonly cause: Cause | null;
  /** Why the island's requests wait at the end of the period or, if it has none, why it could not answer one. */
  readonly causeAtEnd: Cause | null;
}
