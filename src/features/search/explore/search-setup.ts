import type { RunHeader } from '#cluster/setup/run.ts';
import type { SearchModel, ObservedOutput } from '#protocols/kit/proofs/model.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { NodeCore } from './steps.ts';

/** The state at the end of a run, from which a search continues. */
export interface SearchStart {
  /** The servers, by ascending ID. */
  readonly cores: readonly NodeCore[];
  readonly said: readonly ObservedOutput[];
  /** Pairs of servers that have used their connection since it last broke; empty for datagram protocols. */
  readonly used: readonly (readonly [NodeId, NodeId])[];
}

export interface SearchSetup {
  readonly model: SearchModel;
  /** The header of the run in which paths are replayed. */
  readonly header: RunHeader;
  /** Null if every node starts fresh. */
  readonly start: SearchStart | null;
  /** The first check that the run before `start` has violated. The search judges only its own steps. */
  readonly violatedBefore?: string | undefined;
}
