import type { ProgramException } from '#protocols/kit/programs.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';
import type { Packet } from '../network/packet.ts';
import type { Router } from '../network/router.ts';
import type { Groups } from '../network/topology.ts';
import type { AutoClient } from '../client/client.ts';
import type { EventLog } from '../events/event-log.ts';
import type { DiskAtStart, EndPoint } from '../events/events.ts';
import type { HandState } from './hand-state.ts';
import type { LogRoles } from '../members/log-roles.ts';
import type { NodeState } from './node-state.ts';
import type { Retirements } from '../members/retirements.ts';
import type { RunHeader } from '../setup/run.ts';

export interface Cluster {
  readonly header: RunHeader;
  readonly protocol: AnyProtocol;
  readonly log: EventLog;
  readonly router: Router;
  readonly nodes: ReadonlyMap<NodeId, NodeState>;
  /** The values of `nodes`, ascending by ID. */
  readonly nodeList: readonly NodeState[];
  readonly client: AutoClient;
  readonly roles: LogRoles;
  readonly retirements: Retirements;
  config: unknown;
  /** `null` unless the run is By hand. */
  hand: HandState | null;
  /** Virtual time, µs. */
  readonly now: number;
  delivered: number;
  /** Packets from a node to itself, which `delivered` leaves out. */
  selfDelivered: number;
  /** One more than the highest slot in which a value is known to be chosen. */
  slotNext: number;
  /** The current servers, then clients, up or down, ascending. */
  readonly actors: readonly NodeId[];
  readonly servers: readonly NodeId[];
  /** @throws CommandError if the actor does not exist or was removed */
  stateOf(node: NodeId): NodeState;
  /** Queues a request for a node, bypassing the network. @returns the request's ID */
  ask(state: NodeState, client: string, body: unknown): number;
  bringUp(state: NodeState, disk: DiskAtStart): void;
  bringDown(state: NodeState, at: number, point: EndPoint, error: string, exception?: ProgramException): void;
  /** Registers an added or removed server. @returns the packets lost to the new partition */
  populate(state: NodeState, groups: Groups): readonly Packet[];
  lose(packet: Packet): void;
  /** Call after logging each step, to report violations. */
  stepDone(): void;
}
