import { NO_BALLOT, compareBallots, formatBallot, isBallot, sameBallot } from '../../paxos-family/ballot.ts';
import type { Ballot } from '../../paxos-family/ballot.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { ENGINE_VOTES } from '#protocols/kit/engine.ts';
import { appended } from '#util/appended.ts';
import { setBounded } from '#util/bounded.ts';
import { clearPaged, deletePaged, forkPaged, getPaged, pagedEntries, setPaged } from '#util/paged.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { allOf, both, NO_EVENT, violationOf } from '#protocols/kit/proofs/violation.ts';
import { checkSnapshot } from '#protocols/log-service/client/checks.ts';
import { textOf, textOfMember } from '#protocols/log-service/command.ts';
import { rankKey } from '#protocols/kit/votes/rank.ts';
import { configAt, formatVote, isMember, addProposal, proposalAt, serverOf, slotOf, tallyFor } from './facts.ts';
import type { MultiPaxosFacts, MultiPaxosServerFacts, MultiPaxosSlotFacts, CommandVote } from './facts.ts';
import { markChosen } from './invariants-log.ts';
import { onProposal } from './invariants-proposer.ts';
import type { Accepted, Alive, Promised } from '../machine/messages.ts';
import { slotOfRecord } from '../machine/records.ts';
import { readStored, type DecodedRecord } from './stored.ts';
import type { Vote as LogVote } from '../machine/state.ts';
import { legacy } from '../machine/legacy.ts';

/** Records a given disk as if its ballots had been prepared, and its promise and votes announced. */
export function onGiven(
  facts: MultiPaxosFacts,
  seq: number,
  node: NodeId,
  records: readonly Saved[],
): Violation | null {
  const server = serverOf(facts, node);
  // The disk counts as an earlier start, so that a server whose first start finds it erased is a new acceptor.
  server.incarnation = 1;
  const markUsed = (ballot: Ballot): void =>
    void setBounded(facts.prepared, rankKey(ballot), [{ diskId: server.diskId, incarnation: 0, seq }]);
  let violation: Violation | null = null;
  for (const { fact, text } of records.map(readStored)) {
    if (fact?.type === 'ballot') {
      markUsed(fact.ballot);
      raiseTold(server, fact.ballot, seq);
    } else if (fact?.type === 'vote') {
      const { ballot, command } = fact.vote;
      const [vote, record] = [{ ballot, text, seq }, slotOf(facts, fact.slot)];
      markUsed(ballot);
      if (proposalAt(record, ballot) === null) addProposal(record, { ...vote, command });
      announceVote(server, fact.slot, vote);
      violation = allOf(violation, countVote(facts, seq, node, server.diskId, fact.slot, record, vote));
    }
  }
  return violation;
}

/** Checks a restart. The same disk must still hold everything that was announced; a new disk makes a new acceptor. */
export function onStart(facts: MultiPaxosFacts, seq: number, node: NodeId, stored: readonly Saved[]): Violation | null {
  const server = serverOf(facts, node);
  server.incarnation++;
  server.startSeq = seq;
  server.candidacy = { ballot: NO_BALLOT, promises: [] };
  server.saved = NO_BALLOT;
  server.savedSeq = server.roundSeq = seq;
  server.round = 0;
  clearPaged(server.cast);
  let diskId = server.incarnation;
  let edge = 0;
  for (const record of stored) {
    const read = readStored(record);
    const { fact } = read;
    if (fact?.type === 'born') diskId = fact.diskId;
    else if (fact?.type === 'snapshot') edge = fact.snapshot.upTo;
    else recordOnDisk(server, seq, read);
  }
  // The server applies its snapshot again.
  server.applied = 0;
  server.appliedSeq = seq;
  if (diskId === server.diskId) return checkDisk(node, server, seq, edge);
  server.diskId = diskId;
  server.told = NO_BALLOT;
  server.toldSeq = NO_EVENT;
  clearPaged(server.toldVotes);
  return null;
}

function checkDisk(
  node: NodeId,
  { saved, told, toldSeq, cast, toldVotes }: MultiPaxosServerFacts,
  seq: number,
  edge: number,
): Violation | null {
  const name = nameOf(node);
  let violation: Violation | null = null;
  if (compareBallots(saved, told) < 0) {
    const left = isBallot(saved) ? `only a promise of ${formatBallot(saved)}` : 'no promise';
    const before = `${name} had promised ${formatBallot(told)}`;
    const ofEngine3 = `${before}, and restarts with ${left} on its disk`;
    violation = violationOf(
      'PromisedNeverFalls',
      0,
      `${before}, but restarted with ${left} on its disk`,
      [toldSeq, seq],
      ofEngine3,
    );
  }
  for (const [slot, vote] of pagedEntries(toldVotes, edge + 1)) {
    const left = getPaged(cast, slot);
    if (left !== undefined && compareBallots(left.ballot, vote.ballot) >= 0) continue;
    const found = left === undefined ? 'no vote there' : `its vote for ${formatVote(left)}`;
    const announced = `its vote for ${formatVote(vote)} in slot ${slot}`;
    const text = `${name} had announced ${announced}, but restarted with ${found} on its disk`;
    const ofEngine3 = `${name} had told of ${announced}, and restarts with ${found} on its disk`;
    return both(violation, violationOf('VoteDurable', slot, text, [vote.seq, seq], ofEngine3));
  }
  return violation;
}

function recordOnDisk(server: MultiPaxosServerFacts, seq: number, { fact, text }: DecodedRecord): void {
  if (fact?.type === 'ballot') {
    server.saved = fact.ballot;
    server.savedSeq = seq;
  } else if (fact?.type === 'round') {
    server.round = fact.round;
    server.roundSeq = seq;
  } else if (fact?.type === 'vote') {
    setPaged(server.cast, fact.slot, { ballot: fact.vote.ballot, text, seq });
  }
}

/**
 * Checks PromisedNeverFalls, P1a (saving a vote casts it) and, for snapshots, SameState. A proposer's own promise and
 * votes are never sent, so they count once saved.
 */
export function onSave(facts: MultiPaxosFacts, seq: number, node: NodeId, records: readonly Saved[]): Violation | null {
  const server = serverOf(facts, node);
  const before = server.saved;
  const beforeSeq = server.savedSeq;
  let violation: Violation | null = null;
  for (const record of records) {
    if (record.value === null) {
      deletePaged(server.cast, slotOfRecord(record));
      continue;
    }
    const read = readStored(record);
    const { fact } = read;
    recordOnDisk(server, seq, read);
    if (fact?.type === 'vote') {
      violation = both(violation, onVoteSaved(facts, seq, node, fact.slot, fact.vote));
    } else if (fact?.type === 'ballot') {
      if (compareBallots(fact.ballot, before) < 0) {
        violation = both(
          violation,
          promiseFell(node, before, `promised ${formatBallot(fact.ballot)}`, [beforeSeq, seq]),
        );
      }
      if (fact.ballot.node === node) promiseItself(server, seq, node, fact.ballot);
    } else if (fact?.type === 'born' && !legacy(facts)?.countsOnlyStarts) {
      // A server can crash before its first step, so its own incarnation count may be higher than the checker's.
      server.diskId = fact.diskId;
      server.incarnation = Math.max(server.incarnation, fact.diskId);
    } else if (fact?.type === 'snapshot') {
      violation = both(violation, checkSnapshot(facts, seq, node, fact.snapshot));
    }
  }
  return violation;
}

function onVoteSaved(
  facts: MultiPaxosFacts,
  seq: number,
  node: NodeId,
  slot: number,
  { ballot, command }: LogVote,
): Violation | null {
  const server = serverOf(facts, node);
  const vote = getPaged(server.cast, slot)!;
  const violation = checkVote(seq, node, server, slot, vote);
  if (ballot.node !== node) {
    const known = facts.engine < ENGINE_VOTES ? undefined : getPaged(facts.slots, slot);
    if (known === undefined || proposalAt(known, ballot) === null) return violation;
    return allOf(violation, countVote(facts, seq, node, server.diskId, slot, slotOf(facts, slot), vote));
  }
  announceVote(server, slot, vote);
  const proposed = onProposal(facts, seq, node, slot, ballot, command, vote.text);
  return allOf(violation, proposed, countVote(facts, seq, node, server.diskId, slot, slotOf(facts, slot), vote));
}

/** Records a candidate's promise to itself, which reports its votes in every slot. */
function promiseItself(server: MultiPaxosServerFacts, seq: number, node: NodeId, ballot: Ballot): void {
  raiseTold(server, ballot, seq);
  if (sameBallot(ballot, server.candidacy.ballot)) return;
  const own = { node, diskId: server.diskId, from: 1, next: 0, edge: 0, votes: forkPaged(server.cast), seq };
  server.candidacy = { ballot, promises: [own] };
}

/** Marks a vote as announced. A vote implies a promise of its ballot. */
function announceVote(server: MultiPaxosServerFacts, slot: number, vote: CommandVote): void {
  raiseTold(server, vote.ballot, vote.seq);
  setPaged(server.toldVotes, slot, vote);
}

function raiseTold(server: MultiPaxosServerFacts, ballot: Ballot, seq: number): void {
  if (compareBallots(ballot, server.told) <= 0) return;
  server.told = ballot;
  server.toldSeq = seq;
}

/** P1a: no vote below a promise. */
function checkVote(
  seq: number,
  node: NodeId,
  { saved, savedSeq, told, toldSeq }: Pick<MultiPaxosServerFacts, 'saved' | 'savedSeq' | 'told' | 'toldSeq'>,
  slot: number,
  vote: CommandVote,
): Violation | null {
  const bySaying = compareBallots(told, saved) > 0;
  const promised = bySaying ? told : saved;
  if (compareBallots(vote.ballot, promised) >= 0) return null;
  const text = `${nameOf(node)} accepted ${formatVote(vote)} in slot ${slot} after it had promised ${formatBallot(promised)}`;
  return violationOf('P1a', slot, text, [bySaying ? toldSeq : savedSeq, seq]);
}

function promiseFell(node: NodeId, from: Ballot, what: string, events: readonly number[], ofEngine3 = what): Violation {
  const text = (did: string): string => `${nameOf(node)} ${did} after it had promised ${formatBallot(from)}`;
  return violationOf('PromisedNeverFalls', 0, text(what), events, text(ofEngine3));
}

/** Checks OnlyMembersVote: a message must carry the ID of the sender's current disk. */
function checkDiskId(
  seq: number,
  node: NodeId,
  { diskId, startSeq }: MultiPaxosServerFacts,
  said: number,
  slot: number,
  what: () => string,
  ofEngine3 = what,
): Violation | null {
  if (said === diskId) return null;
  const [disk, as] = [diskId, said].map((one) => textOfMember({ node, diskId: one }));
  const text = `${nameOf(node)} ${what()} as ${as}, but its disk is that of ${disk}`;
  const before = `${nameOf(node)} ${ofEngine3()} as ${as}, but the disk it has is that of ${disk}`;
  return violationOf('OnlyMembersVote', slot, text, [startSeq, seq], before);
}

export function onPromise(facts: MultiPaxosFacts, seq: number, node: NodeId, message: Promised): Violation | null {
  const server = serverOf(facts, node);
  const { ballot, diskId } = message;
  const { told, toldSeq, saved, savedSeq } = server;
  const name = `promised ${formatBallot(ballot)}`;
  if (compareBallots(ballot, told) > 0) {
    server.told = ballot;
    server.toldSeq = seq;
  }
  let violation = compareBallots(ballot, told) < 0 ? promiseFell(node, told, name, [toldSeq, seq]) : null;
  if (compareBallots(saved, ballot) < 0) {
    const text = `${nameOf(node)} ${name}, but the promise on its disk is ${formatBallot(saved)}`;
    violation = both(violation, violationOf('PromiseTruthful', 0, text, [savedSeq, seq]));
  }
  return allOf(
    violation,
    checkDiskId(seq, node, server, diskId, 0, () => name),
    checkReports(seq, node, server, message),
  );
}

/** Checks PromiseTruthful: a promise reports the last vote in each slot that it covers, and invents none. */
function checkReports(seq: number, node: NodeId, server: MultiPaxosServerFacts, message: Promised): Violation | null {
  const { ballot, from, items, next, edge } = message;
  const name = `${nameOf(node)} promised ${formatBallot(ballot)}`;
  const reported = new Set<number>();
  for (const { slot, ballot: at, command } of items) {
    reported.add(slot);
    const cast = getPaged(server.cast, slot);
    const text = textOf(command);
    if (cast?.text === text && sameBallot(cast.ballot, at)) continue;
    const other = cast ? `its last vote there was for ${formatVote(cast)}` : 'it had not voted there';
    const lie = `${name} and reported ${formatVote({ ballot: at, text })} in slot ${slot}, but ${other}`;
    return violationOf('PromiseTruthful', slot, lie, [cast?.seq ?? NO_EVENT, seq]);
  }
  for (const [slot, vote] of pagedEntries(server.toldVotes, Math.max(from, edge + 1))) {
    if (next !== 0 && slot >= next) break;
    if (reported.has(slot) || compareBallots(vote.ballot, ballot) >= 0) continue;
    const lie = `${name} and reported nothing in slot ${slot}, though it had accepted ${formatVote(vote)}`;
    return violationOf('PromiseTruthful', slot, lie, [vote.seq, seq]);
  }
  return null;
}

/** Checks P1a, VoteDurable and OnlyMembersVote, counts the vote, and checks Agreement if it completes a quorum. */
export function onAccepted(facts: MultiPaxosFacts, seq: number, node: NodeId, message: Accepted): Violation | null {
  const { ballot, slot, diskId } = message;
  const server = serverOf(facts, node);
  const { saved, savedSeq, told, toldSeq } = server;
  const known = getPaged(facts.slots, slot);
  const proposal = known === undefined ? null : proposalAt(known, ballot);
  const wrong = (why: string, event: number, ofEngine3 = why): Violation => {
    const vote = `its vote at ${formatBallot(ballot)} in slot ${slot}`;
    return violationOf(
      'VoteDurable',
      slot,
      `${nameOf(node)} announced ${vote}, ${why}`,
      [event, seq],
      `${nameOf(node)} told of ${vote}, ${ofEngine3}`,
    );
  };
  if (proposal === null) {
    if (slot <= facts.reference.applied) return null;
    return wrong('but nothing was proposed there at that ballot', seq, 'at which nothing was proposed there');
  }
  const cast = getPaged(server.cast, slot);
  // An `accepted` message names no command, so use the saved vote. Up to engine 3, the ballot's first proposal was
  // assumed.
  const own = facts.engine >= ENGINE_VOTES && cast !== undefined && sameBallot(cast.ballot, ballot);
  const vote: CommandVote = { ballot, text: own ? cast.text : proposal.text, seq };
  announceVote(server, slot, vote);
  const violation = checkVote(seq, node, { saved, savedSeq, told, toldSeq }, slot, vote);
  const durable = cast !== undefined && compareBallots(cast.ballot, ballot) >= 0;
  return allOf(
    violation,
    durable ? null : wrong('which it had not saved', cast?.seq ?? NO_EVENT),
    checkDiskId(seq, node, server, diskId, slot, () => `voted in slot ${slot}`),
    countVote(facts, seq, node, diskId, slot, slotOf(facts, slot), vote),
  );
}

function countVote(
  facts: MultiPaxosFacts,
  seq: number,
  node: NodeId,
  diskId: number,
  slot: number,
  record: MultiPaxosSlotFacts,
  vote: CommandVote,
): Violation | null {
  const tally = tallyFor(facts, record, vote);
  for (const voter of tally.voters) if (voter.node === node && voter.diskId === diskId) return null;
  const voters = (tally.voters = appended(tally.voters, { node, diskId, seq }));
  if (record.chosen?.text === vote.text) return null;
  const config = configAt(facts, slot);
  let counted: readonly NodeId[] = [];
  for (const voter of voters) if (isMember(config, voter.node, voter.diskId)) counted = appended(counted, voter.node);
  if (!isQuorum(serverOf(facts, vote.ballot.node).config.quorum, 2, config.nodes, counted)) return null;
  return markChosen(facts, seq, slot, record, vote, counted, voters);
}

/** Checks PromisedNeverFalls: a follower must not have promised a higher ballot than its leader's. */
export function onAlive(
  facts: MultiPaxosFacts,
  seq: number,
  node: NodeId,
  { ballot, diskId }: Alive,
): Violation | null {
  const server = serverOf(facts, node);
  const what = (): string => `followed ${formatBallot(ballot)}`;
  const ofEngine3 = (): string => `went along with ${formatBallot(ballot)}`;
  const fell =
    compareBallots(ballot, server.told) < 0
      ? promiseFell(node, server.told, what(), [server.toldSeq, seq], ofEngine3())
      : null;
  return both(fell, checkDiskId(seq, node, server, diskId, 0, what, ofEngine3));
}
