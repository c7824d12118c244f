import type { Direction } from '#cluster/network/topology.ts';
import type { NodeId } from '#protocols/kit/actors.ts';

/** The phase after permanent healing, in which progress is required (TigerBeetle's liveness mode). */
export interface LivenessPhase {
  /** The time of healing, µs. Before it, only safety is checked. */
  readonly at: number;
  /** The servers and clients that must make progress, ascending. They are up and include the needed quorums. */
  readonly core: readonly NodeId[];
  /** The directed links that stay cut after healing. */
  readonly cuts: readonly Direction[];
  /** Servers outside the core that can still preempt its proposals (`FuzzProfile.preemptible`). */
  readonly rivals: readonly NodeId[];
  /** The time after which no new requests are made, µs. */
  readonly quietAt: number;
  /** The time by which all the core's requests must finish, µs. */
  readonly deadline: number;
}
