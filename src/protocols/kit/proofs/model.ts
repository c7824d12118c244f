/**
 * A protocol's description for the exhaustive search: the possible requests, the bounds of the search, the irrelevant
 * parts of the state, and the properties to check. The search runs the protocol's real step function.
 */
import type { Check } from './checker.ts';
import type { AnyProtocol, NodeId, Saved } from '../protocol.ts';
import type { Rank } from '../votes/rank.ts';
import type { Renaming, FieldClasses } from './renaming.ts';

/** An observable act of a node, such as a sent message or a reported decision. The model checker never forgets one. */
export type ObservedOutput =
  | {
      readonly type: 'message';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly kind: number;
      readonly body: Uint8Array;
      readonly message: unknown;
      /** Whether the message can still arrive. False if it was delivered or lost before the model checker began. */
      readonly open: boolean;
    }
  | {
      readonly type: 'chosen';
      readonly from: NodeId;
      readonly slot: number;
      readonly value: string;
      readonly rank: Rank;
      readonly quorum: readonly NodeId[];
    }
  | { readonly type: 'applied'; readonly from: NodeId; readonly first: number; readonly last: number }
  /** The node had this vote on its disk, at start-up or later. */
  | {
      readonly type: 'found';
      readonly from: NodeId;
      readonly slot: number;
      readonly rank: Rank;
      readonly value: string;
    }
  | { readonly type: 'asked'; readonly from: NodeId; readonly value: string };

/** One action within a node's step, including messages that the node sends to itself. */
export type StepAction =
  | { readonly type: 'start'; readonly stored: readonly Saved[] }
  | { readonly type: 'save'; readonly records: readonly Saved[] }
  | { readonly type: 'said'; readonly saying: ObservedOutput };

export interface SearchRequest {
  readonly value: string;
  readonly request: unknown;
  /** The client that sends the request as a message. @default the operator submits the request directly */
  readonly by?: AskedBy;
}

interface AskedBy {
  readonly client: NodeId;
  /**
   * The request that the operator gives the client to make it send this message. It omits the target server, which is
   * added when the search path is replayed.
   */
  readonly userRequest: object;
  /** Name of the timer that makes the client retry with another server. */
  readonly timer: string;
}

export interface PropertyViolation {
  readonly check: string;
  readonly text: string;
}

export type CheckFilter = (check: string) => boolean;

/** A situation that should be reachable. If the model checker never reaches it, the scope is too small. */
export interface Sometimes {
  readonly name: string;
  readonly meaning: string;
  /**
   * Whether the situation concerns one particular value. With symmetry reduction, reaching it for one value covers all.
   */
  readonly ofValue?: boolean;
  /** Whether the situation is that anything is decided. A scope that never reaches it puts safety to no test. */
  readonly isDecision?: boolean;
}

/** The properties to model-check. They depend only on the global state, not on the path that led there. */
export interface Properties<Evidence> {
  readonly checks: readonly Check[];
  readonly sometimes: readonly Sometimes[];
  /** Extracts the data that the properties need from a node's output and disk. Equal evidence has an equal `key`. */
  evidence(
    node: NodeId,
    said: readonly ObservedOutput[],
    disk: readonly Saved[],
  ): { readonly evidence: Evidence; readonly key: string };
  /**
   * Checks one step of a node against the node's earlier output.
   * @param disk the records before the step
   * @param crashed number of earlier crashes of the node
   */
  step(
    node: NodeId,
    before: Evidence,
    disk: readonly Saved[],
    crashed: number,
    moments: readonly StepAction[],
  ): PropertyViolation | null;
  state(evidence: readonly Evidence[]): PropertyViolation | null;
  /** Returns a bit mask of the `sometimes` situations that hold in this state. */
  seen(evidence: readonly Evidence[]): number;
}

/** A negotiation, such as a leader election, whose individual messages do not matter to the checked properties. */
export interface Negotiation {
  isNegotiation(message: unknown): boolean;
  /** Name of the retransmission timer, which is set while a node is still negotiating. */
  readonly again: string;
  /** Name of the timer that ends a node's wait for further replies. */
  readonly settle: string;
}

export interface SearchModel {
  readonly protocol: AnyProtocol;
  readonly nodes: readonly NodeId[];
  readonly config: unknown;
  readonly values: readonly string[];
  readonly words: FieldClasses;
  /** Whether nodes and values are interchangeable, which allows symmetry reduction. */
  readonly symmetric: boolean;
  /** The groups of interchangeable nodes. */
  readonly alike: readonly (readonly NodeId[])[];
  readonly properties: Properties<unknown>;
  /** Name of the timer that makes a node query a random peer for missed decisions; `null` if there is none. */
  readonly catchUpTimer: string | null;
  asks(node: NodeId, state: unknown): readonly SearchRequest[];
  /** Whether the state is within the scope; a step that leads out of it is not taken. */
  within(state: unknown): boolean;
  reseed(state: unknown, seed: number): void;
  /** A negotiation over connections that the model checker runs as a single step. @default each message is a step */
  readonly agreement?: Negotiation;
  /** Whether a message has no effect on any node within the search's scope. */
  inert(message: unknown): boolean;
  /** Whether the model checker may fire this timer. @default true */
  fires?(timer: string): boolean;
  /** Extracts the votes that the properties need from newly saved records. @default none */
  saved?(node: NodeId, records: readonly Saved[]): readonly ObservedOutput[];
  /** Extracts the votes that the properties need from a node's disk at start-up. */
  found(node: NodeId, stored: readonly Saved[]): readonly ObservedOutput[];
  renamedDisk(disk: readonly Saved[], renaming: Renaming): readonly Saved[];
}
