import type { Ballot } from '../../paxos-family/ballot.ts';
import { ENGINE_ALL_VIOLATIONS } from '#protocols/kit/engine.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { readOnce } from '#util/packed.ts';
import { readStored } from './stored.ts';
import type { LogCommand } from '#protocols/log-service/command.ts';
import { readRecord, slotOfRecord } from '../machine/records.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { allOf, both, violationOf } from '#protocols/kit/proofs/violation.ts';
import {
  isSame,
  nameVote,
  notStep,
  phase1a,
  phase1b,
  phase2b,
  unraisedPromise,
} from '../../paxos-family/conformance/actions.ts';
import {
  advance,
  language,
  readPhase2,
  membersAt,
  noteVote,
  propose,
  serverOf,
  slotOf,
  type LogConformance,
  type MultiPaxosConformanceServer,
} from './conformance-state.ts';
import {
  acceptorOf,
  addProposal,
  lastVote,
  maxBalOf,
  nameOfAcceptor,
  nameOfBallot,
  NONE,
  numberOf,
  proposalAt,
  proposerOf,
} from '../../paxos-family/conformance/state.ts';
import type { Phase2 } from '../../paxos-family/conformance/state.ts';

interface SavedVote {
  readonly slot: number;
  readonly ballot: number;
  readonly command: LogCommand;
}

/** A given disk replaces the specification's initial state. Each given vote implies a 2a. */
export function onGiven(log: LogConformance, seq: number, node: NodeId, records: readonly Saved[]): Violation | null {
  const server = serverOf(log, node);
  const { votes, promised, diskId } = readSave(records);
  useDisk(server, node, diskId!);
  const { acceptor, quorum } = server;
  let violation: Violation | null = null;
  // An acceptor casts its votes in the order of their ballots.
  for (const { slot, ballot, command } of votes.toSorted((a, b) => a.ballot - b.ballot)) {
    const [phase2, members] = [slotOf(log, slot)!, membersAt(log, slot)];
    if (proposalAt(phase2, ballot) === null) addProposal(phase2, ballot, command, seq);
    noteVote(log, acceptor, slot);
    violation = both(
      violation,
      phase2b(language, log, log.phase1, phase2, slot, acceptor, ballot, command, quorum, members, seq),
    );
  }
  Object.assign(maxBalOf(log.phase1, acceptor), { ballot: promised ?? NONE, seq });
  advance(log);
  return violation;
}

/**
 * A restart must be a stuttering step: the disk is unchanged. A server with a different disk is a new acceptor. On an
 * empty disk, the first save sets the ID.
 */
export function onStart(log: LogConformance, seq: number, node: NodeId, stored: readonly Saved[]): Violation | null {
  const server = serverOf(log, node);
  const votes = new Map<number, Ballot>();
  const before = server.diskId;
  let promised = NONE;
  server.quorum = log.quorum;
  server.diskId = 0;
  server.edge = 0;
  for (const record of stored) {
    const fact = readRecord(record);
    if (fact?.type === 'born') useDisk(server, node, fact.diskId);
    else if (fact?.type === 'ballot') promised = numberOf(fact.ballot);
    else if (fact?.type === 'snapshot') server.edge = fact.snapshot.upTo;
    else if (fact?.type === 'vote') votes.set(fact.slot, fact.vote.ballot);
  }
  return server.diskId === 0 || server.diskId !== before ? null : compareDisk(log, seq, server, promised, votes);
}

function useDisk(server: MultiPaxosConformanceServer, node: NodeId, diskId: number): void {
  server.diskId = diskId;
  server.acceptor = acceptorOf(node, diskId);
}

function compareDisk(
  log: LogConformance,
  seq: number,
  server: MultiPaxosConformanceServer,
  promised: number,
  votes: ReadonlyMap<number, Ballot>,
): Violation | null {
  const { acceptor, edge } = server;
  const own = maxBalOf(log.phase1, acceptor);
  const { ballot: before, seq: since } = own;
  const name = nameOfAcceptor(acceptor);
  if (promised !== before) {
    own.ballot = promised;
    own.seq = seq;
    const [was, holds] = [`its maxBal was ${nameOfBallot(before)}`, nameOfBallot(promised)];
    const text = `${name} restarted, and its disk has changed: ${was}, and the disk holds ${holds}`;
    return violationOf(
      'Stutter',
      0,
      text,
      [since, seq],
      `${name} restarts, which is no stutter: ${was}, and its disk holds ${holds}`,
    );
  }
  for (let slot = Math.max(edge, log.forgotten) + 1; slot <= (log.lastVoted.get(acceptor) ?? 0); slot++) {
    const phase2 = readPhase2(log, slot);
    const vote = phase2 === null ? null : lastVote(phase2, acceptor, Infinity);
    const left = votes.get(slot);
    if (vote === null || (left !== undefined && numberOf(left) === vote.ballot)) continue;
    const holds = left === undefined ? 'no vote there' : `a vote at ${nameOfBallot(numberOf(left))}`;
    const was = `its last vote was for ${nameVote(language, vote.ballot, vote.value)}`;
    const text = `${name} restarted, and its disk has changed in slot ${slot}: ${was}, and the disk holds ${holds}`;
    const ofEngine3 = `${name} restarts, which is no stutter in slot ${slot}: ${was}, and its disk holds ${holds}`;
    return violationOf('Stutter', slot, text, [vote.seqs[vote.acceptors.indexOf(acceptor)]!, seq], ofEngine3);
  }
  return null;
}

interface DecodedSave {
  readonly votes: readonly SavedVote[];
  /** Slots whose votes the save deletes. */
  readonly gone: readonly number[];
  /** `null` if the save has no promise. */
  readonly promised: number | null;
  readonly diskId: number | null;
  /** The last slot of the saved snapshot; 0 for none. */
  readonly edge: number;
}

const readSave = readOnce((records: readonly Saved[]): DecodedSave => {
  const votes: SavedVote[] = [];
  const gone: number[] = [];
  let promised: number | null = null;
  let diskId: number | null = null;
  let edge = 0;
  for (const record of records) {
    const slot = record.value === null ? slotOfRecord(record) : 0;
    if (slot > 0) gone.push(slot);
    const fact = record.value === null ? null : readStored(record).fact;
    if (fact?.type === 'vote')
      votes.push({ slot: fact.slot, ballot: numberOf(fact.vote.ballot), command: fact.vote.command });
    else if (fact?.type === 'ballot') promised = numberOf(fact.ballot);
    else if (fact?.type === 'snapshot') edge = fact.snapshot.upTo;
    else if (fact?.type === 'born') ({ diskId } = fact);
  }
  return { votes, gone, promised, diskId, edge };
});

/** Checks a save. A promise and each vote are actions of the specification; other records are stutters. */
export function onSave(log: LogConformance, seq: number, node: NodeId, records: readonly Saved[]): Violation | null {
  const server = serverOf(log, node);
  const { votes, gone, promised, diskId, edge } = readSave(records);
  if (diskId !== null && diskId !== server.diskId) useDisk(server, node, diskId);
  if (edge > server.edge) server.edge = edge;
  let violation = promised === null ? null : onBallotSaved(log, seq, node, server, promised, votes);
  const onDisk = promised ?? maxBalOf(log.phase1, server.acceptor).ballot;
  for (const vote of votes) violation = both(violation, onVoteSaved(log, seq, node, server, vote, onDisk));
  return both(violation, gone.length === 0 ? null : checkDeletedVotes(log, seq, server, gone));
}

/** Checks Phase1b, unless a vote in the same save raises maxBal. A candidate's own promise also counts as its 1a. */
function onBallotSaved(
  log: LogConformance,
  seq: number,
  node: NodeId,
  { acceptor }: MultiPaxosConformanceServer,
  promised: number,
  votes: readonly SavedVote[],
): Violation | null {
  const { phase1 } = log;
  if (promised === maxBalOf(phase1, acceptor).ballot || votes.some(({ ballot }) => ballot === promised)) return null;
  const asked = proposerOf(promised) === node ? phase1a(phase1, 0, node, promised, seq) : null;
  return asked ?? phase1b(phase1, language.place, 0, acceptor, promised, seq);
}

function onVoteSaved(
  log: LogConformance,
  seq: number,
  node: NodeId,
  { acceptor }: MultiPaxosConformanceServer,
  vote: SavedVote,
  onDisk: number,
): Violation | null {
  const { slot, ballot, command } = vote;
  const { phase1 } = log;
  const leader = proposerOf(ballot);
  const known = readPhase2(log, slot);
  // Saving the same vote again is a stutter.
  if (known !== null && isLastVote(known, acceptor, ballot, command)) return null;
  const proposed = leader === node ? propose(log, seq, node, slot, ballot, command) : null;
  const phase2 = slotOf(log, slot);
  if (phase2 === null) return proposed;
  noteVote(log, acceptor, slot);
  const { quorum } = serverOf(log, leader);
  const voted = phase2b(
    language,
    log,
    phase1,
    phase2,
    slot,
    acceptor,
    ballot,
    command,
    quorum,
    membersAt(log, slot),
    seq,
  );
  if (phase2.chosen !== null && slot === log.chosenUpTo + 1) advance(log);
  // A vote implies a promise of its ballot, which must be on disk too.
  const own = maxBalOf(phase1, acceptor);
  own.ballot = onDisk;
  if (ballot <= onDisk) return both(proposed, voted);
  if (log.engine >= ENGINE_ALL_VIOLATIONS)
    return allOf(proposed, unraisedPromise(language, slot, acceptor, ballot, command, onDisk, seq), voted);
  if (proposed !== null || voted !== null) return both(proposed, voted);
  const why = `that makes its maxBal ${nameOfBallot(ballot)}, and its disk holds ${nameOfBallot(onDisk)}`;
  return notStep('Phase2b', slot, `${nameOfAcceptor(acceptor)} voted at ${nameOfBallot(ballot)} in slot ${slot}`, why, [
    seq,
  ]);
}

function isLastVote(phase2: Phase2<LogCommand>, acceptor: number, ballot: number, command: LogCommand): boolean {
  const last = lastVote(phase2, acceptor, Infinity);
  return last?.ballot === ballot && isSame(language, last.value, command);
}

function checkDeletedVotes(
  log: LogConformance,
  seq: number,
  { acceptor, edge }: MultiPaxosConformanceServer,
  slots: readonly number[],
): Violation | null {
  for (const slot of slots) {
    const phase2 = slot > edge ? readPhase2(log, slot) : null;
    const vote = phase2 === null ? null : lastVote(phase2, acceptor, Infinity);
    if (vote === null) continue;
    const [name, what] = [
      nameOfAcceptor(acceptor),
      `its vote for ${nameVote(language, vote.ballot, vote.value)} in slot ${slot}`,
    ];
    const text = `${name} deleted ${what}, which is not in its snapshot: that ends at slot ${edge}`;
    const ofEngine3 = `${name} lets go of ${what}, which is no stutter: its snapshot ends at slot ${edge}`;
    return violationOf('Stutter', slot, text, [vote.seqs[vote.acceptors.indexOf(acceptor)]!, seq], ofEngine3);
  }
  return null;
}
