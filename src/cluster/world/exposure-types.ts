import type { NodeId } from '#protocols/kit/protocol.ts';
import type { Circumstance } from '#protocols/kit/system.ts';
import type { FaultSettings } from '../network/faults/fault.ts';
import type { NetworkSettings } from '../network/settings.ts';

/** A fault or a repair. */
export interface Disturbance {
  readonly at: number;
  /** Follows the roles of `nodes`, as in `leader killed`. */
  readonly what: string;
  /** Empty for a change of the links. */
  readonly nodes: readonly NodeId[];
  readonly leader: NodeId | null;
  readonly fault?: { readonly name: string; readonly settings: FaultSettings };
}

/** What a run has been through. Immutable, so that worlds at different moments can share it. */
export interface Exposure {
  /** The name of the imitated system. */
  readonly like: string | undefined;
  readonly disturbances: readonly Disturbance[];
  /** The settings in force from each time on, µs. */
  readonly settings: readonly { readonly at: number; readonly config: unknown; readonly network: NetworkSettings }[];
  /** Anything else that happened, as noun phrases. */
  readonly traits: readonly string[];
  /** Each with the time when it first arose, µs. */
  readonly circumstances: readonly { readonly name: Circumstance; readonly at: number }[];
  /** When a voter last started after the run had begun, µs. */
  readonly startedAt?: number;
  /** The servers that were added as voters, and that no decided change has made members yet. */
  readonly joining?: readonly NodeId[];
  /** Whether a client has waited its whole timeout. */
  readonly hasTimedOut: boolean;
}
