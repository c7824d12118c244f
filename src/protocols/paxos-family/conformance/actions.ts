/**
 * The specification's actions, applied to a running cluster. Each function checks that its action is enabled
 * (../spec/actions.ts), and applies it either way. A repeated action is a stutter. Only earlier engines forget
 * ballots, and do not check them.
 */
import type { Violation } from '#protocols/kit/proofs/checker.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorumMask, type QuorumSystem } from '#protocols/kit/votes/quorum.ts';
import { both, checksOn, NO_EVENT, violationOf } from '#protocols/kit/proofs/violation.ts';
import { afterPromise, answersFrom, proposesAny, proposesFrom, votesFrom } from '../spec/actions.ts';
import { LAMPORTS_RULES } from '../spec/rules.ts';
import {
  addPrepared,
  addProposal,
  addToTally,
  BALLOTS_MAX,
  lastVote,
  maxBalOf,
  nameOfAcceptor,
  nameOfBallot,
  nodeOf,
  NONE,
  ownBallot,
  preparedAt,
  proposalAt,
  proposalsNear,
} from './state.ts';
import type { Phase1, Phase2, Prepared, Phase2Proposal } from './state.ts';

const rules = LAMPORTS_RULES;

export const checks = [
  { name: 'Phase1a', meaning: 'Every prepare is the action Phase1a of the specification, or a retransmission.' },
  {
    name: 'Phase1b',
    meaning:
      'Every promise is the action Phase1b: it answers a prepare of a higher ballot than the acceptor’s, with its last vote.',
  },
  {
    name: 'Phase2a',
    meaning:
      'Every proposal is the action Phase2a: the only one at its ballot, and shown safe by a phase-1 quorum of promises.',
  },
  {
    name: 'Phase2b',
    meaning: 'Every vote is the action Phase2b: for what was proposed, at a ballot not below the acceptor’s.',
  },
  {
    name: 'Stutter',
    meaning: 'No other step changes the state: promises and votes survive a restart.',
  },
  {
    name: 'Consensus',
    meaning:
      'Every step chooses the first value, by the votes of a phase-2 quorum, or leaves the chosen value unchanged.',
  },
] as const;

export interface ValueFormat<Value> {
  /** Compares two values. Called only if they are not the same object. */
  same(one: Value, other: Value): boolean;
  text(value: Value): string;
  /** The protocol's word for a slot: `instance`, `slot`. */
  readonly place: string;
}

/** A slot's acceptors, ascending, as acceptor numbers and as node IDs. */
export interface Electorate {
  readonly acceptors: readonly number[];
  readonly nodes: readonly NodeId[];
}

function noBallot(node: NodeId, slot: number, seq: number): Violation {
  const text = `n${node} sent a prepare without a ballot, which is not a Phase1a step`;
  return violationOf('Phase1a', slot, text, [seq], `n${node} prepared no ballot, of which there is no Phase1a`);
}

export function phase1a(phase1: Phase1, slot: number, node: NodeId, ballot: number, seq: number): Violation | null {
  if (ballot === NONE) return noBallot(node, slot, seq);
  if (ballot > phase1.forgotten && preparedAt(phase1, ballot) === null) addPrepared(phase1, ballot, seq);
  return null;
}

/**
 * Builds the violation for an action that the specification forbids.
 * @param why the reason, placed after a colon
 * @param ofEngine3 the wording of `done` up to engine 3, if different
 */
export function notStep(
  check: string,
  slot: number,
  done: string,
  why: string,
  events: readonly number[],
  ofEngine3 = done,
): Violation {
  return violationOf(
    check,
    slot,
    `${done}, which is not a ${check} step: ${why}`,
    events,
    `${ofEngine3}, which is no ${check}: ${why}`,
  );
}

function placeOf(place: string, slot: number): string {
  return slot === 0 ? '' : ` in ${place} ${slot}`;
}

/** Phase1b(a, b), when the promise is saved. Its reports are checked when it is sent. */
export function phase1b(
  phase1: Phase1,
  place: string,
  slot: number,
  acceptor: number,
  ballot: number,
  seq: number,
): Violation | null {
  const own = maxBalOf(phase1, acceptor);
  ownBallot(phase1, ballot);
  const known = preparedAt(phase1, ballot);
  const { ballot: before, seq: since } = own;
  own.ballot = afterPromise(rules, before, ballot);
  own.seq = seq;
  if (ballot <= phase1.forgotten && known === null) return null;
  const prepared = known ?? addPrepared(phase1, ballot, NO_EVENT);
  if (!prepared.acceptors.includes(acceptor)) addToTally(prepared, acceptor, seq);
  const isAnswer = ballot >= answersFrom(rules, before);
  if (known !== null && isAnswer) return null;
  const name = `${nameOfAcceptor(acceptor)} promised ${nameOfBallot(ballot)}${placeOf(place, slot)}`;
  if (known === null) return notStep('Phase1b', slot, name, 'no 1a of that ballot was sent', [seq]);
  const why = `its maxBal was ${nameOfBallot(before)}, and only a higher ballot is answered`;
  return notStep('Phase1b', slot, name, why, [since, known.seq, seq]);
}

/**
 * Records a Multi-Paxos 1b for a prepare that arrives after votes have already raised the acceptor to its ballot b.
 * This is legal: in slots without a vote at b, the projected maxBal is still lower, and the other slots already have
 * their 2a.
 */
export function lateAnswer(phase1: Phase1, acceptor: number, ballot: number, seq: number): void {
  ownBallot(phase1, ballot);
  const known = maxBalOf(phase1, acceptor).ballot === ballot ? preparedAt(phase1, ballot) : null;
  if (known === null || known.acceptors.includes(acceptor)) return;
  addToTally(known, acceptor, seq);
}

/** Checks that a sent 1b was saved first. */
export function sent1b(
  phase1: Phase1,
  place: string,
  slot: number,
  acceptor: number,
  ballot: number,
  seq: number,
): Violation | null {
  if (preparedAt(phase1, ballot)?.acceptors.includes(acceptor) === true || ballot <= phase1.forgotten) return null;
  const own = maxBalOf(phase1, acceptor);
  const [name, promise] = [nameOfAcceptor(acceptor), `a promise of ${nameOfBallot(ballot)}${placeOf(place, slot)}`];
  const why = `the maxBal on its disk is ${nameOfBallot(own.ballot)}, and it had not saved that promise`;
  return notStep('Phase1b', slot, `${name} announced ${promise}`, why, [own.seq, seq], `${name} told of ${promise}`);
}

export function phase2a<Value>(
  language: ValueFormat<Value>,
  phase1: Phase1,
  phase2: Phase2<Value>,
  slot: number,
  node: NodeId,
  ballot: number,
  value: Value,
  quorum: QuorumSystem,
  electorate: Electorate,
  seq: number,
): Violation | null {
  const first = proposalAt(phase2, ballot);
  if (first !== null && first.seq !== NO_EVENT) {
    if (rules.proposesOnce && !isSame(language, first.value, value)) {
      const name = nameProposal(language, slot, node, ballot, value);
      return notStep('Phase2a', slot, name, `${language.text(first.value)} was proposed at that ballot`, [
        first.seq,
        seq,
      ]);
    }
    return null;
  }
  if (ballot <= phase2.forgotten) return null;
  addProposal(phase2, ballot, value, seq);
  const promised = preparedAt(phase1, ballot);
  if (promised === null && ballot <= phase1.forgotten) return null;
  if (promised !== null && showsSafe(language, promised, phase2, value, quorum, electorate)) return null;
  const name = nameProposal(language, slot, node, ballot, value);
  const worded = (report: typeof nameReportOrLateVote): Violation => {
    const shown =
      promised?.acceptors
        .map((acceptor, i) => report(language, phase2, acceptor, ballot, promised.seqs[i]!))
        .join(', ') || 'none';
    const why = `no phase-1 quorum shows that it is safe; the promises of ${nameOfBallot(ballot)}: ${shown}`;
    return notStep('Phase2a', slot, name, why, [...(promised?.seqs ?? []), seq]);
  };
  const old = worded(nameReportOfEngine4);
  return { ...old, text: worded(nameReportOrLateVote).text, ofEngine4: old.text, ofEngine7: worded(nameReport).text };
}

function nameProposal<Value>(
  language: ValueFormat<Value>,
  slot: number,
  node: NodeId,
  ballot: number,
  value: Value,
): string {
  return `n${node} proposed ${nameVote(language, ballot, value)} in ${language.place} ${slot}`;
}

/**
 * Describes an acceptor's vote for a violation. The specification uses the real vote, which a promise can omit, for
 * example after a lost disk.
 */
function nameReport<Value>(
  language: ValueFormat<Value>,
  phase2: Phase2<Value>,
  acceptor: number,
  ballot: number,
): string {
  const name = nameOfAcceptor(acceptor);
  const last = lastVote(phase2, acceptor, ballot);
  const cast = last === null ? 'had not voted' : `had voted ${nameVote(language, last.ballot, last.value)}`;
  const told = phase2.misreports?.find((one) => one.acceptor === acceptor && one.ballot === ballot);
  if (told !== undefined) return `${name} reports ${told.text} although it ${cast}`;
  return `${name} ${last === null ? 'reports no vote' : cast}`;
}

/** Like `nameReport`, but tells apart a vote that was cast after the promise, which the promise could not report. */
function nameReportOrLateVote<Value>(
  language: ValueFormat<Value>,
  phase2: Phase2<Value>,
  acceptor: number,
  ballot: number,
  promisedAt: number,
): string {
  const last = lastVote(phase2, acceptor, ballot);
  const isMisreported = phase2.misreports?.some((one) => one.acceptor === acceptor && one.ballot === ballot);
  if (last === null || isMisreported || last.seqs[last.acceptors.indexOf(acceptor)]! < promisedAt)
    return nameReport(language, phase2, acceptor, ballot);
  return `${nameOfAcceptor(acceptor)} voted ${nameVote(language, last.ballot, last.value)} after its promise`;
}

/** Like `nameReport`, but for runs up to engine 4, which quoted the real vote as if the promise had reported it. */
function nameReportOfEngine4<Value>(
  language: ValueFormat<Value>,
  phase2: Phase2<Value>,
  acceptor: number,
  ballot: number,
): string {
  const last = lastVote(phase2, acceptor, ballot);
  return `${nameOfAcceptor(acceptor)} reports ${last === null ? 'no vote' : nameVote(language, last.ballot, last.value)}`;
}

/**
 * Implements `ShowsSafeAt`. For each highest reported ballot, checking the largest set of promisers is enough, because
 * it shows whatever a subset shows.
 */
function showsSafe<Value>(
  language: ValueFormat<Value>,
  { ballot, acceptors }: Prepared,
  phase2: Phase2<Value>,
  value: Value,
  quorum: QuorumSystem,
  electorate: Electorate,
): boolean {
  const reports: Phase2Proposal<Value>[] = [];
  const reporters: number[] = [];
  let silent = 0;
  for (let i = 0; i < acceptors.length; i++) {
    const acceptor = acceptors[i]!;
    if (!electorate.acceptors.includes(acceptor)) continue;
    const last = lastVote(phase2, acceptor, ballot);
    if (last === null) {
      // The acceptor's vote may have been forgotten.
      if (phase2.forgotten !== NONE) return true;
      silent |= 1 << nodeOf(acceptor);
    } else {
      reports.push(last);
      reporters.push(1 << nodeOf(acceptor));
    }
  }
  if (isQuorumMask(quorum, 1, electorate.nodes, silent)) return true;
  return reports.some(({ ballot: highest }) => {
    const isIn = (one: Phase2Proposal<Value>): boolean => one.ballot <= highest;
    const set = reports.reduce((all, one, i) => (isIn(one) ? all | reporters[i]! : all), silent);
    if (!isQuorumMask(quorum, 1, electorate.nodes, set)) return false;
    if (proposesAny(rules, highest)) return true;
    return reports.some(
      (one) => isIn(one) && one.ballot >= proposesFrom(rules, highest) && isSame(language, one.value, value),
    );
  });
}

export function phase2b<Value>(
  language: ValueFormat<Value>,
  run: { readonly engine: number },
  phase1: Phase1,
  phase2: Phase2<Value>,
  slot: number,
  acceptor: number,
  ballot: number,
  value: Value,
  quorum: QuorumSystem,
  electorate: Electorate,
  seq: number,
): Violation | null {
  const own = maxBalOf(phase1, acceptor);
  const { ballot: before, seq: since } = own;
  ownBallot(phase2, ballot);
  const first = proposalAt(phase2, ballot);
  own.ballot = ballot;
  own.seq = seq;
  if (first === null && ballot <= phase2.forgotten) return null;
  const isProposed = first !== null && first.seq !== NO_EVENT && isSame(language, first.value, value);
  const vote = isProposed ? first : votedFor(language, phase2, ballot, value);
  if (!vote.acceptors.includes(acceptor)) addToTally(vote, acceptor, seq);
  if (isProposed && ballot >= votesFrom(rules, before))
    return choose(language, phase2, slot, vote, quorum, electorate, seq);
  const name = `${nameOfAcceptor(acceptor)} voted for ${nameVote(language, ballot, value)} in ${language.place} ${slot}`;
  const other =
    first === null || first.seq === NO_EVENT
      ? 'no 2a of that ballot was sent'
      : `the 2a of that ballot is for ${language.text(first.value)}`;
  const wrong = isProposed
    ? notStep('Phase2b', slot, name, `its maxBal was ${nameOfBallot(before)}`, [since, seq])
    : notStep('Phase2b', slot, name, other, [first?.seq ?? NO_EVENT, seq]);
  // A forbidden vote can still complete a quorum.
  return checksOn(run, wrong) ? both(wrong, choose(language, phase2, slot, vote, quorum, electorate, seq)) : wrong;
}

/** Builds the violation for a saved vote whose ballot is above the promise on the same disk. */
export function unraisedPromise<Value>(
  language: ValueFormat<Value>,
  slot: number,
  acceptor: number,
  ballot: number,
  value: Value,
  promised: number,
  seq: number,
): Violation {
  const vote = `voted for ${language.text(value)} in ballot ${nameOfBallot(ballot)}${placeOf(language.place, slot)}`;
  const left = promised === NONE ? 'saved no promise' : `left its promise at ${nameOfBallot(promised)}`;
  const done = `${nameOfAcceptor(acceptor)} ${vote} and ${left}`;
  return notStep('Phase2b', slot, done, 'a vote raises the promise to its ballot', [seq]);
}

/** Returns the record for a value that got a vote without a proposal, creating it if needed. */
function votedFor<Value>(
  language: ValueFormat<Value>,
  phase2: Phase2<Value>,
  ballot: number,
  value: Value,
): Phase2Proposal<Value> {
  const known = proposalsNear(phase2, ballot).find(
    (one) => one.ballot === ballot && one.seq === NO_EVENT && isSame(language, one.value, value),
  );
  return known ?? addProposal(phase2, ballot, value, NO_EVENT);
}

/** Checks that a sent 2b was saved first. @param told the value, if the message contains it */
export function sent2b<Value>(
  language: ValueFormat<Value>,
  phase2: Phase2<Value>,
  slot: number,
  acceptor: number,
  ballot: number,
  told: Value | null,
  seq: number,
): Violation | null {
  for (const proposal of proposalsNear(phase2, ballot)) {
    if (proposal.ballot !== ballot || !proposal.acceptors.includes(acceptor)) continue;
    if (told === null || isSame(language, proposal.value, told)) return null;
  }
  if (ballot <= phase2.forgotten) return null;
  const last = lastVote(phase2, acceptor, Infinity);
  const vote = told === null ? nameOfBallot(ballot) : nameVote(language, ballot, told);
  const saved = last === null ? 'no vote' : nameVote(language, last.ballot, last.value);
  const [name, place] = [nameOfAcceptor(acceptor), `${vote} in ${language.place} ${slot}`];
  const [why, ofEngine3] = [
    `the last vote on its disk there is ${saved}`,
    `its last vote there, as saved, is ${saved}`,
  ];
  const events = [last?.seqs[last.acceptors.indexOf(acceptor)] ?? NO_EVENT, seq];
  const text = `${name} announced a vote at ${place}, which is not a Phase2b step: ${why}`;
  return violationOf(
    'Phase2b',
    slot,
    text,
    events,
    `${name} told of a vote at ${place}, which is no Phase2b: ${ofEngine3}`,
  );
}

/** Marks the value as chosen if it has a quorum, and checks that no other is chosen (module `Consensus`). */
function choose<Value>(
  language: ValueFormat<Value>,
  phase2: Phase2<Value>,
  slot: number,
  vote: Phase2Proposal<Value>,
  quorum: QuorumSystem,
  electorate: Electorate,
  seq: number,
): Violation | null {
  const { chosen } = phase2;
  if (chosen !== null && isSame(language, chosen.value, vote.value)) return null;
  let set = 0;
  for (let i = 0; i < vote.acceptors.length; i++) {
    if (electorate.acceptors.includes(vote.acceptors[i]!)) set |= 1 << nodeOf(vote.acceptors[i]!);
  }
  if (!isQuorumMask(quorum, 2, electorate.nodes, set)) return null;
  if (chosen === null) {
    phase2.chosen = { ...vote };
    return null;
  }
  const [before, now] = [chosen, vote].map(
    (one) => `${nameVote(language, one.ballot, one.value)} by ${one.acceptors.map(nameOfAcceptor).join(', ')}`,
  );
  const place = `in ${language.place} ${slot}`;
  const text = `a second value is chosen ${place}, which is not a step of Consensus: ${now}, after ${before}`;
  const ofEngine3 = `${place} a second value is chosen, which is no step of Consensus: ${now}, after ${before}`;
  return violationOf('Consensus', slot, text, [...chosen.seqs, ...vote.seqs, seq], ofEngine3);
}

/**
 * Whether a promise reports the acceptor's last vote below the ballot or, if retransmitted, its vote at the ballot. A
 * false report is kept in `phase2`, so that a later violation can quote it.
 */
export function isTrueReport<Value>(
  language: ValueFormat<Value>,
  phase2: Phase2<Value>,
  acceptor: number,
  ballot: number,
  reported: number,
  value: Value | null,
): boolean {
  const last = reported === ballot ? lastVote(phase2, acceptor, ballot + 1) : lastVote(phase2, acceptor, ballot);
  const isTrue =
    last === null
      ? reported === NONE || phase2.forgotten !== NONE
      : last.ballot === reported && value !== null && isSame(language, last.value, value);
  if (isTrue) return true;
  const text = value === null ? 'no vote' : nameVote(language, reported, value);
  phase2.misreports = [...(phase2.misreports ?? []), { acceptor, ballot, text }].slice(-BALLOTS_MAX);
  return false;
}

export function falseReport<Value>(
  language: ValueFormat<Value>,
  phase2: Phase2<Value>,
  slot: number,
  acceptor: number,
  ballot: number,
  reported: number,
  value: Value | null,
  seq: number,
): Violation {
  const last = lastVote(phase2, acceptor, ballot);
  const told = value === null ? 'no vote' : nameVote(language, reported, value);
  const cast =
    last === null
      ? 'it has cast none below that ballot'
      : `its last vote is ${nameVote(language, last.ballot, last.value)}`;
  const name = `${nameOfAcceptor(acceptor)} promised ${nameOfBallot(ballot)} and reported ${told} in ${language.place} ${slot}`;
  return notStep('Phase1b', slot, name, cast, [last?.seqs[last.acceptors.indexOf(acceptor)] ?? NO_EVENT, seq]);
}

export function isSame<Value>(language: ValueFormat<Value>, one: Value, other: Value): boolean {
  return one === other || language.same(one, other);
}

export function nameVote<Value>(language: ValueFormat<Value>, ballot: number, value: Value): string {
  return `${nameOfBallot(ballot)} ${language.text(value)}`;
}
