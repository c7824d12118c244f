import { createBounded, forkBounded, getBounded, setBounded, type Bounded } from '#util/bounded.ts';
import { isSameCommand } from '#protocols/log-service/client/checks.ts';
import { textOf, type LogCommand, type Member } from '#protocols/log-service/command.ts';
import type { MultiPaxosConfig } from '../machine/config.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { QuorumSystem } from '#protocols/kit/votes/quorum.ts';
import { phase2a, type Electorate, type ValueFormat } from '../../paxos-family/conformance/actions.ts';
import {
  acceptorOf,
  copyPhase1,
  copyPhase2,
  createPhase1,
  createPhase2,
} from '../../paxos-family/conformance/state.ts';
import type { Phase1, Phase2 } from '../../paxos-family/conformance/state.ts';

/** Number of slots that an engine which `forgets` remembers. It does not check older ones. */
const SLOTS_MAX = 2_000;
/** The disk ID with which every founding server starts. */
const FIRST_DISK_ID = 1;

export const language: ValueFormat<LogCommand> = {
  same: isSameCommand,
  text: (command) => JSON.stringify(textOf(command)),
  place: 'slot',
};

/** Copy-on-write: only the fork that matches `owner` (`Paged.owner`) may mutate the slot. */
export interface OwnedPhase2 {
  readonly owner: object;
  readonly phase2: Phase2<LogCommand>;
}

export interface MultiPaxosConformanceServer {
  quorum: QuorumSystem;
  /** The disk's ID; 0 until a new disk's first save. */
  diskId: number;
  acceptor: number;
  /** The last slot of the snapshot on disk. Votes up to this slot may be deleted. */
  edge: number;
}

/** The acceptors from slot `from` on. */
interface ElectorateFrom extends Electorate {
  readonly from: number;
}

export interface LogConformance {
  readonly engine: number;
  readonly forgets: boolean;
  readonly phase1: Phase1;
  readonly slots: Bounded<OwnedPhase2>;
  /** The highest evicted slot. */
  forgotten: number;
  /** The highest slot in which each acceptor has voted. A search for its votes can end there. */
  readonly lastVoted: Map<number, number>;
  /** The end of the contiguous prefix of chosen slots. */
  chosenUpTo: number;
  /** The memberships, ascending by slot. Forks share the array, so replace it instead of mutating it. */
  members: readonly ElectorateFrom[];
  readonly window: number;
  readonly servers: Map<NodeId, MultiPaxosConformanceServer>;
  /** The quorum system that a starting server gets. */
  quorum: QuorumSystem;
}

export function createLogConformance(
  nodes: readonly NodeId[],
  { quorum, window }: MultiPaxosConfig,
  engine: number,
  forgets = false,
): LogConformance {
  return {
    engine,
    forgets,
    phase1: createPhase1(forgets),
    slots: createBounded(forgets ? SLOTS_MAX : Infinity),
    forgotten: 0,
    lastVoted: new Map(),
    chosenUpTo: 0,
    members: [
      membersFrom(
        1,
        nodes.map((node) => ({ node, diskId: FIRST_DISK_ID })),
      ),
    ],
    window,
    servers: new Map(),
    quorum,
  };
}

export function forkLog(log: LogConformance): LogConformance {
  return {
    ...log,
    phase1: copyPhase1(log.phase1),
    slots: forkBounded(log.slots),
    lastVoted: new Map(log.lastVoted),
    servers: new Map([...log.servers].map(([node, server]) => [node, { ...server }])),
  };
}

function membersFrom(from: number, members: readonly Member[]): ElectorateFrom {
  return {
    from,
    nodes: members.map(({ node }) => node),
    acceptors: members.map(({ node, diskId }) => acceptorOf(node, diskId)),
  };
}

/** Returns a slot's acceptors, or the latest known ones if its membership is not settled yet. */
export function membersAt({ members }: LogConformance, slot: number): Electorate {
  let at = members.length - 1;
  while (at > 0 && members[at]!.from > slot) at--;
  return members[at]!;
}

export function serverOf(log: LogConformance, node: NodeId): MultiPaxosConformanceServer {
  let server = log.servers.get(node);
  if (server === undefined) {
    server = { quorum: log.quorum, diskId: 0, acceptor: acceptorOf(node, 0), edge: 0 };
    log.servers.set(node, server);
  }
  return server;
}

/** Returns a writable copy of a slot's variables, creating them if needed; `null` if the slot was evicted. */
export function slotOf(log: LogConformance, slot: number): Phase2<LogCommand> | null {
  const { slots } = log;
  const { owner } = slots.records;
  const known = getBounded(slots, slot);
  if (known?.owner === owner) return known.phase2;
  if (known === undefined && slot <= log.forgotten) return null;
  const own = { owner, phase2: known === undefined ? createPhase2<LogCommand>(log.forgets) : copyPhase2(known.phase2) };
  remember(log, slot, own);
  return own.phase2;
}

function remember(log: LogConformance, slot: number, state: OwnedPhase2): void {
  log.forgotten = Math.max(log.forgotten, setBounded(log.slots, slot, state));
}

export function noteVote({ lastVoted }: LogConformance, acceptor: number, slot: number): void {
  if (slot > (lastVoted.get(acceptor) ?? 0)) lastVoted.set(acceptor, slot);
}

export function readPhase2({ slots }: LogConformance, slot: number): Phase2<LogCommand> | null {
  return getBounded(slots, slot)?.phase2 ?? null;
}

export function advance(log: LogConformance): void {
  for (;;) {
    const command = readPhase2(log, log.chosenUpTo + 1)?.chosen?.value;
    if (command === undefined) return;
    appendChosen(log, command);
  }
}

function appendChosen(log: LogConformance, command: LogCommand): void {
  log.chosenUpTo++;
  if (command.type !== 'members') return;
  const now = log.members.filter(
    ({ from }, i) => from > log.forgotten || (log.members[i + 1]?.from ?? Infinity) > log.forgotten,
  );
  log.members = [...now, membersFrom(log.chosenUpTo + log.window, command.members)];
}

/** Checks Phase2a, triggered by an accept message or by the leader's own vote. */
export function propose(
  log: LogConformance,
  seq: number,
  node: NodeId,
  slot: number,
  ballot: number,
  command: LogCommand,
): Violation | null {
  const phase2 = slotOf(log, slot);
  if (phase2 === null) return null;
  const { quorum } = serverOf(log, node);
  return phase2a(language, log.phase1, phase2, slot, node, ballot, command, quorum, membersAt(log, slot), seq);
}
