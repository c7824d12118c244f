/**
 * How a protocol decides which outcomes an undecided slot can still have, without a search (explore/exact). The
 * analysis may assume sound disks and safe quorums. It must never omit a possible outcome, because a single outcome is
 * reported as a proof. An outcome is reported as possible only after one of its schedules has been played.
 */
import type { NodeId } from '../protocol.ts';
import type { Rank } from '../votes/rank.ts';

/** A placeholder for any value that is requested later. */
export const FRESH_VALUE = 'something else';

/** A clause that says why there is no exact answer. */
export interface Outside {
  readonly outside: string;
}

export interface PacketInFlight<Message> {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: Message;
}

/** Everything that can influence a cluster's future. */
export interface ClusterState<State, Message> {
  /** Each server's memory, running servers first. One that is down has the state that it will restart with. */
  readonly servers: readonly State[];
  /** The messages that can still reach a server. */
  readonly packets: readonly PacketInFlight<Message>[];
}

export type PacketFilter<Message> = (packet: PacketInFlight<Message> & { readonly id: number }) => boolean;

/**
 * Controls a copy of the cluster in which every packet is held. A node that is down is restarted when it is needed.
 * Every method that acts ends the schedule, by throwing, once the slot is decided or the schedule has become too long.
 */
export interface Driver<State, Message> {
  /** The ID of the latest packet. Later packets have higher IDs. */
  readonly lastPacket: number;
  /** The server's current memory. Do not change or keep it. */
  state(node: NodeId): State;
  /** Delivers the matching packets that are in flight now. Returns false if there were none. */
  deliver(filter: PacketFilter<Message>): boolean;
  /** Fires a timer if it is set. */
  fire(node: NodeId, timer: string): void;
  /** Crashes and restarts a server, so that it forgets its role. */
  reboot(node: NodeId): void;
  request(node: NodeId, request: { readonly type: string }): void;
  /** Has a server asked for `FRESH_VALUE`, by the operator or else by a client. Returns false if there is no client. */
  submit(node: NodeId): boolean;
}

export interface PossibleOutcome<State = never, Message = never> {
  /** Empty if the outcome is `free`. */
  readonly value: string;
  /** The term or epoch of a log entry; null for other values, and if the outcome is `free`. */
  readonly entry: Rank | null;
  /** Whether this stands for the many values that do not exist yet: later requests, and later leaders' no-ops. */
  readonly free: boolean;
  /** Schedules that should lead to the outcome, shortest first. */
  readonly schedules: readonly ((driver: Driver<State, Message>) => void)[];
}

/** An outcome that the protocol's paper allows, although this implementation cannot reach it. */
export interface PaperOutcome extends Omit<PossibleOutcome, 'schedules'> {
  /** Sentences that lead to it by the paper's rules; null if it is only not ruled out. */
  readonly example: string | null;
}

export interface PaperDifference {
  /** A sentence that says what this implementation does more strictly than the paper. */
  readonly reason: string;
  readonly outcomes: readonly PaperOutcome[];
}

export interface SlotAnalysis<State = never, Message = never> {
  /** May list an outcome more than once. */
  readonly outcomes: readonly PossibleOutcome<State, Message>[];
  /** Sentences that say why there is no other outcome. They call a single outcome "it". */
  readonly argument: string;
  /** May repeat `outcomes`. */
  readonly paper?: PaperDifference;
}

export interface ExactKit<State, Message> {
  analyse(clusterState: ClusterState<State, Message>, slot: number): SlotAnalysis<State, Message> | Outside;
  /** The servers that can win a new election with the logs as they are. @default any server can */
  electable?(clusterState: ClusterState<State, Message>): readonly NodeId[] | Outside;
}

export type AnyExactKit = ExactKit<any, any>;

/** Delivers matching packets, including the replies that they cause, until none is left. */
export function deliverAll<Message>(driver: Driver<unknown, Message>, filter: PacketFilter<Message>): void {
  while (driver.deliver(filter));
}

export const MEMBERS_CHANGE: Outside = { outside: 'the members have changed, or are changing' };
