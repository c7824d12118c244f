import type { Ballot } from './ballot.ts';
import type { NodeId, ReplicaView, SlotView } from '../kit/protocol.ts';

/** A node may hold any set of roles (*Paxos Made Simple*, section 2.1). */
export type PaxosRole = 'proposer' | 'acceptor' | 'learner';

export interface PaxosSlot extends SlotView {
  readonly chosen: { readonly value: string; readonly ballot: Ballot } | null;
  readonly promised: Ballot | null;
  readonly accepted: { readonly ballot: Ballot; readonly value: string } | null;
  readonly proposing: Proposing | null;
}

export interface Proposing {
  readonly ballot: Ballot;
  readonly phase: 'prepare' | 'accept' | 'waiting';
  /** The value asked for by the client and, in phase 2, the value actually proposed. */
  readonly wanted: string;
  readonly value: string | null;
  readonly promises: readonly NodeId[];
  readonly accepts: readonly NodeId[];
  /** The ballot of the highest vote that the promises reported. @default none */
  readonly reported?: Ballot;
}

export interface PaxosReplica extends ReplicaView {
  /** The highest ballot promised, for all slots; `null` for none. */
  readonly promised: Ballot | null;
  /** For a candidate: the members whose promises are complete, and the number needed. */
  readonly candidacy?: { readonly ballot: Ballot; readonly promises: readonly NodeId[]; readonly goal: number };
}
