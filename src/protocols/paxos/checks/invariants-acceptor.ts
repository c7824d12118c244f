import { NO_BALLOT, compareBallots, formatBallot, isBallot, sameBallot } from '../../paxos-family/ballot.ts';
import type { Ballot } from '../../paxos-family/ballot.ts';
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import { ENGINE_ALL_VIOLATIONS, ENGINE_VOTES } from '#protocols/kit/engine.ts';
import { pagedEntries } from '#util/paged.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import { isQuorum } from '#protocols/kit/votes/quorum.ts';
import { allOf, both, violationOf } from '#protocols/kit/proofs/violation.ts';
import { acceptorOf, ballotOf, instanceOf, setVote, tallyFor, voteAt, voteFor, votesBetween } from './facts.ts';
import type { AcceptorFacts, InstanceFacts, PaxosFacts, PromiseFact } from './facts.ts';
import { checkAgreement } from './invariants-learner.ts';
import { checkOneValue } from './invariants-proposer.ts';
import { formatVote } from '../machine/messages.ts';
import type { Accepted, Promised } from '../machine/messages.ts';
import { readRecord, type AcceptorSlot } from '../machine/state.ts';

/**
 * Records a scenario's initial disk. Its promises and votes count as saved and sent, their ballots as prepared, and
 * their values as requested.
 */
export function onGiven(facts: PaxosFacts, seq: number, node: NodeId, records: readonly Saved[]): Violation | null {
  let violation = onSave(facts, seq, node, records);
  for (const fact of records.map(readRecord)) {
    if (fact.type !== 'slot') continue;
    const { instance, slot } = fact;
    const { promised, acceptedBallot: ballot, acceptedValue: value } = slot;
    const known = instanceOf(facts, instance)!;
    const acceptor = acceptorOf(known, node);
    [acceptor.told, acceptor.toldSeq] = [promised, seq];
    for (const used of [promised, ballot].filter(isBallot))
      ballotOf(known, used).prepared ??= { node: used.node, incarnation: 0, seq };
    if (!isBallot(ballot)) continue;
    if (!known.wanted.some((one) => one.value === value)) known.wanted.push({ value, seq });
    violation = allOf(violation, onAccepted(facts, seq, node, { type: 'accepted', instance, ballot, value }));
  }
  return violation;
}

export function onStart(facts: PaxosFacts, seq: number, node: NodeId, stored: readonly Saved[]): Violation | null {
  const found = new Map<number, AcceptorSlot>();
  let violation: Violation | null = null;
  facts.incarnations[node] = (facts.incarnations[node] ?? 0) + 1;
  facts.rounds[node] = { round: 0, seq };
  for (const record of stored) {
    const fact = readRecord(record);
    if (fact.type === 'round') facts.rounds[node] = { round: fact.round, seq };
    if (fact.type === 'slot') found.set(fact.instance, fact.slot);
  }
  const confirmed = confirmedVotes(facts, node, found);
  for (const [instance, slot] of found) {
    if (!isBallot(slot.acceptedBallot) || confirmed.has(instance)) continue;
    const known = instanceOf(facts, instance);
    if (known === null) continue;
    violation = both(
      violation,
      confirmVote(facts, seq, node, instance, known, slot.acceptedBallot, slot.acceptedValue),
    );
  }
  for (const [instance, { acceptors }] of pagedEntries(facts.instances.records)) {
    const acceptor = acceptors[node];
    if (acceptor === undefined) continue;
    const promised = found.get(instance)?.promised ?? NO_BALLOT;
    const { told, toldSeq } = acceptor;
    if (!sameBallot(acceptor.saved, promised)) findOnDisk(facts, seq, node, instance, promised);
    if (compareBallots(promised, told) >= 0) continue;
    const left = isBallot(promised) ? `only a promise of ${formatBallot(promised)}` : 'no promise';
    const before = `n${node} had promised ${formatBallot(told)} in instance ${instance}`;
    const text = `${before}, but restarted with ${left} on its disk`;
    violation = both(
      violation,
      violationOf(
        'PromisedNeverFalls',
        instance,
        text,
        [toldSeq, seq],
        `${before}, and restarts with ${left} on its disk`,
      ),
    );
  }
  return violation;
}

/** Returns the instances whose vote on disk is already certain. A restart leaves them shared with the checkpoints. */
function confirmedVotes(facts: PaxosFacts, node: NodeId, disk: ReadonlyMap<number, AcceptorSlot>): Set<number> {
  const confirmed = new Set<number>();
  for (const [instance, { acceptors }] of pagedEntries(facts.instances.records)) {
    const [acceptor, slot] = [acceptors[node], disk.get(instance)];
    if (acceptor && slot && voteFor(acceptor, slot.acceptedBallot, slot.acceptedValue)?.certain)
      confirmed.add(instance);
  }
  return confirmed;
}

function findOnDisk(facts: PaxosFacts, seq: number, node: NodeId, instance: number, promised: Ballot): void {
  const acceptor = acceptorOf(instanceOf(facts, instance)!, node);
  acceptor.saved = promised;
  acceptor.savedSeq = seq;
}

export function onSave(facts: PaxosFacts, seq: number, node: NodeId, records: readonly Saved[]): Violation | null {
  let violation: Violation | null = null;
  for (const record of records) violation = both(violation, onRecord(facts, seq, node, record));
  return violation;
}

/** Checks PromisedNeverFalls and P1a. Saving a vote casts it. */
function onRecord(facts: PaxosFacts, seq: number, node: NodeId, record: Saved): Violation | null {
  if (record.value === null) return null;
  const fact = readRecord(record);
  if (fact.type === 'round') {
    facts.rounds[node] = { round: fact.round, seq };
    return null;
  }
  const { instance, slot } = fact;
  const known = instanceOf(facts, instance);
  if (known === null) return null;
  const acceptor = acceptorOf(known, node);
  const { saved, savedSeq } = acceptor;
  const { promised, acceptedBallot, acceptedValue } = slot;
  let violation: Violation | null = null;
  // A second value in one ballot is another vote.
  const cast =
    facts.engine >= ENGINE_ALL_VIOLATIONS
      ? voteFor(acceptor, acceptedBallot, acceptedValue)
      : voteAt(acceptor, acceptedBallot);
  if (isBallot(acceptedBallot) && cast === null) {
    violation = checkVote(seq, node, instance, acceptor, acceptedBallot, acceptedValue);
    setVote(acceptor, { ballot: acceptedBallot, value: acceptedValue, seq, certain: false });
    if (facts.engine >= ENGINE_VOTES)
      violation = both(violation, countVote(facts, seq, node, instance, known, acceptedBallot, acceptedValue));
  }
  if (compareBallots(promised, saved) < 0) {
    violation = both(violation, promiseFell(node, instance, saved, promised, [savedSeq, seq]));
  }
  acceptor.saved = promised;
  acceptor.savedSeq = seq;
  return violation;
}

function promiseFell(node: NodeId, instance: number, from: Ballot, to: Ballot, events: readonly number[]): Violation {
  const earlier = formatBallot(from);
  const text = `n${node} promised ${formatBallot(to)} in instance ${instance} after it had promised ${earlier}`;
  return violationOf('PromisedNeverFalls', instance, text, events);
}

/** P1a: no vote below a promise. */
function checkVote(
  seq: number,
  node: NodeId,
  instance: number,
  { saved, savedSeq, told, toldSeq }: AcceptorFacts,
  ballot: Ballot,
  value: string,
): Violation | null {
  const bySaying = compareBallots(told, saved) > 0;
  const promised = bySaying ? told : saved;
  if (compareBallots(ballot, promised) >= 0) return null;
  const vote = formatVote(ballot, value);
  const text = `n${node} accepted ${vote} in instance ${instance} after it had promised ${formatBallot(promised)}`;
  return violationOf('P1a', instance, text, [bySaying ? toldSeq : savedSeq, seq]);
}

export function onPromise(facts: PaxosFacts, seq: number, node: NodeId, message: Promised): Violation | null {
  const { instance, ballot, acceptedBallot, acceptedValue } = message;
  const record = instanceOf(facts, instance);
  if (record === null) return null;
  const acceptor = acceptorOf(record, node);
  const { told, toldSeq } = acceptor;
  notePromise(record, { node, ballot, acceptedBallot, acceptedValue, seq });
  if (compareBallots(ballot, told) > 0) {
    acceptor.told = ballot;
    acceptor.toldSeq = seq;
  }
  const fell = compareBallots(ballot, told) < 0 ? promiseFell(node, instance, told, ballot, [toldSeq, seq]) : null;
  return both(fell, checkReport(seq, node, acceptor, message));
}

function notePromise(record: InstanceFacts, promise: PromiseFact): void {
  const { promises } = ballotOf(record, promise.ballot);
  const at = promises.findIndex((other) => other.node === promise.node);
  if (at >= 0) promises[at] = promise;
  else promises.push(promise);
}

function checkReport(seq: number, node: NodeId, acceptor: AcceptorFacts, message: Promised): Violation | null {
  const { instance, ballot, acceptedBallot, acceptedValue } = message;
  if (compareBallots(acceptor.saved, ballot) < 0) {
    const text = `${promiseName(node, message)}, but the promise on its disk is ${formatBallot(acceptor.saved)}`;
    return violationOf('PromiseTruthful', instance, text, [acceptor.savedSeq, seq]);
  }
  if (isBallot(acceptedBallot) && voteFor(acceptor, acceptedBallot, acceptedValue) === null) {
    const other = voteAt(acceptor, acceptedBallot);
    const text = `${promiseName(node, message)} and reported ${formatVote(acceptedBallot, acceptedValue)}, for which it had not voted`;
    return violationOf('PromiseTruthful', instance, text, [...(other ? [other.seq] : []), seq]);
  }
  for (const vote of votesBetween(acceptor, acceptedBallot, ballot)) {
    if (!vote.certain) continue;
    const reported = `reported ${formatVote(acceptedBallot, acceptedValue)}`;
    const text = `${promiseName(node, message)} and ${reported}, though it had accepted ${formatVote(vote.ballot, vote.value)}`;
    return violationOf('PromiseTruthful', instance, text, [vote.seq, seq]);
  }
  return null;
}

function promiseName(node: NodeId, { ballot, instance }: Promised): string {
  return `n${node} promised ${formatBallot(ballot)} in instance ${instance}`;
}

export function onAccepted(facts: PaxosFacts, seq: number, node: NodeId, message: Accepted): Violation | null {
  const { instance, ballot, value } = message;
  const record = instanceOf(facts, instance);
  if (record === null) return null;
  const acceptor = acceptorOf(record, node);
  let violation = checkOneValue(record, seq, node, 'accepted', message);
  if (voteFor(acceptor, ballot, value) === null) {
    const vote = `its vote for ${formatVote(ballot, value)} in instance ${instance}, which it had not saved`;
    const below = checkVote(seq, node, instance, acceptor, ballot, value);
    const undurable = violationOf(
      'VoteDurable',
      instance,
      `n${node} announced ${vote}`,
      [acceptor.savedSeq, seq],
      `n${node} told of ${vote}`,
    );
    violation = allOf(below, violation, undurable);
  }
  // A vote implies a promise of its ballot.
  if (compareBallots(ballot, acceptor.told) > 0) {
    acceptor.told = ballot;
    acceptor.toldSeq = seq;
  }
  return both(confirmVote(facts, seq, node, instance, record, ballot, value), violation);
}

function confirmVote(
  facts: PaxosFacts,
  seq: number,
  node: NodeId,
  instance: number,
  record: InstanceFacts,
  ballot: Ballot,
  value: string,
): Violation | null {
  const acceptor = acceptorOf(record, node);
  const cast = voteFor(acceptor, ballot, value);
  if (!cast?.certain) setVote(acceptor, { ballot, value, seq: cast?.seq ?? seq, certain: true });
  return countVote(facts, seq, node, instance, record, ballot, value);
}

function countVote(
  facts: PaxosFacts,
  seq: number,
  node: NodeId,
  instance: number,
  record: InstanceFacts,
  ballot: Ballot,
  value: string,
): Violation | null {
  const { voters, seqs } = tallyFor(record, ballot, value);
  if (voters.includes(node)) return null;
  voters.push(node);
  seqs.push(seq);
  const { config, acceptors } = facts.configs[node]!;
  if (!isQuorum(config.quorum, 2, acceptors, voters)) return null;
  return checkAgreement(record, seq, instance, { ballot, value }, voters, seqs);
}
