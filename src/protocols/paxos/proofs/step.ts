/** The Paxos invariants that a single node can violate by contradicting its earlier output. */
import { compareBallots, formatBallot, isBallot, sameBallot, type Ballot } from '../../paxos-family/ballot.ts';
import { formatVote, type PaxosMessage, type Prepare, type Promised, type Accepted } from '../machine/messages.ts';
import type { AcceptorSlot } from '../machine/state.ts';
import { NO_BALLOT } from '../../paxos-family/ballot.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import type { PropertyViolation, StepAction, CheckFilter } from '#protocols/kit/proofs/model.ts';
import { roundOf, slotOf, type PaxosEvidence, type ValueVote } from './evidence.ts';

const NO_SLOT: AcceptorSlot = { promised: NO_BALLOT, acceptedBallot: NO_BALLOT, acceptedValue: '' };

export class PaxosStepChecker {
  readonly #node: NodeId;
  readonly #instance: number;
  readonly #crashed: number;
  readonly #before: PaxosEvidence;
  readonly #votes: ValueVote[];
  #slot: AcceptorSlot;
  #round: number;
  #highest: Ballot;

  constructor(node: NodeId, before: PaxosEvidence, disk: readonly Saved[], crashed: number, instance: number) {
    this.#node = node;
    this.#instance = instance;
    this.#crashed = crashed;
    this.#before = before;
    this.#votes = [...before.votes];
    this.#slot = slotOf(disk, instance) ?? NO_SLOT;
    this.#round = roundOf(disk);
    this.#highest = before.highest;
  }

  check(moments: readonly StepAction[], selected: CheckFilter): PropertyViolation | null {
    let broken: PropertyViolation | null = null;
    for (const moment of moments) {
      for (const found of this.#moment(moment)) if (selected(found.check)) broken ??= found;
    }
    return broken;
  }

  #moment(moment: StepAction): Iterable<PropertyViolation> {
    if (moment.type === 'start') return this.#start(moment.stored);
    if (moment.type === 'save') return this.#save(moment.records);
    const { saying } = moment;
    if (saying.type !== 'message') return [];
    const message = saying.message as PaxosMessage;
    if (message.instance !== this.#instance) return [];
    if (message.type === 'prepare') return this.#prepare(message);
    if (message.type === 'promise') return this.#promise(message);
    return message.type === 'accepted' ? this.#accepted(message) : [];
  }

  *#start(stored: readonly Saved[]): Iterable<PropertyViolation> {
    this.#slot = slotOf(stored, this.#instance) ?? NO_SLOT;
    this.#round = roundOf(stored);
    const { promised } = this.#slot;
    if (compareBallots(promised, this.#highest) >= 0) return;
    const left = isBallot(promised) ? `only a promise of ${formatBallot(promised)}` : 'no promise';
    yield this.#broken(
      'PromisedNeverFalls',
      `had promised ${formatBallot(this.#highest)}, and restarts with ${left} on its disk`,
    );
  }

  /** Checks PromisedNeverFalls and P1a. Saving a vote casts it. */
  *#save(records: readonly Saved[]): Iterable<PropertyViolation> {
    this.#round = Math.max(this.#round, roundOf(records));
    const slot = slotOf(records, this.#instance);
    if (slot === null) return;
    const before = this.#slot.promised;
    const vote: ValueVote = { ballot: slot.acceptedBallot, value: slot.acceptedValue };
    const voted = isBallot(vote.ballot) && !this.#votes.some(({ ballot }) => sameBallot(ballot, vote.ballot));
    if (voted) yield* this.#vote(vote);
    this.#slot = slot;
    if (voted) this.#votes.push(vote);
    if (compareBallots(slot.promised, before) >= 0) return;
    yield this.#broken(
      'PromisedNeverFalls',
      `promised ${formatBallot(slot.promised)} after it had promised ${formatBallot(before)}`,
    );
  }

  /** P1a: no vote below a promise. */
  *#vote({ ballot, value }: ValueVote): Iterable<PropertyViolation> {
    const { promised: saved } = this.#slot;
    const promised = compareBallots(this.#highest, saved) > 0 ? this.#highest : saved;
    if (compareBallots(ballot, promised) >= 0) return;
    yield this.#broken('P1a', `accepted ${formatVote(ballot, value)} after it had promised ${formatBallot(promised)}`);
  }

  *#prepare({ ballot }: Prepare): Iterable<PropertyViolation> {
    const name = formatBallot(ballot);
    if (this.#crashed > 0 && this.#before.prepared.some((known) => sameBallot(known, ballot))) {
      yield this.#broken('BallotsUnique', `prepared ${name} again, which it had prepared before it restarted`);
    }
    if (ballot.node !== this.#node)
      yield this.#broken('BallotsUnique', `prepared ${name}, which belongs to n${ballot.node}`);
    if (ballot.round <= this.#round) return;
    yield this.#broken('BallotsUnique', `prepared ${name}, but the highest round on its disk is ${this.#round}`);
  }

  *#promise({ ballot, acceptedBallot, acceptedValue }: Promised): Iterable<PropertyViolation> {
    const stated = this.#highest;
    if (compareBallots(ballot, stated) > 0) this.#highest = ballot;
    const name = formatBallot(ballot);
    if (compareBallots(ballot, stated) < 0) {
      yield this.#broken('PromisedNeverFalls', `promised ${name} after it had promised ${formatBallot(stated)}`);
    }
    const { promised } = this.#slot;
    if (compareBallots(promised, ballot) < 0) {
      const saved = isBallot(promised) ? formatBallot(promised) : 'nothing';
      yield this.#broken('PromiseTruthful', `promised ${name}, but the promise on its disk is ${saved}`);
    }
    const reported = `promised ${name} and reported ${formatVote(acceptedBallot, acceptedValue)}`;
    const cast = this.#votes.some((vote) => sameBallot(vote.ballot, acceptedBallot) && vote.value === acceptedValue);
    if (isBallot(acceptedBallot) && !cast)
      yield this.#broken('PromiseTruthful', `${reported}, for which it had not voted`);
    const hidden = this.#votes.find(
      (vote) => compareBallots(vote.ballot, acceptedBallot) > 0 && compareBallots(vote.ballot, ballot) < 0,
    );
    if (hidden === undefined) return;
    yield this.#broken(
      'PromiseTruthful',
      `${reported}, though it had accepted ${formatVote(hidden.ballot, hidden.value)}`,
    );
  }

  *#accepted({ ballot, value }: Accepted): Iterable<PropertyViolation> {
    const known = this.#votes.some((vote) => sameBallot(vote.ballot, ballot) && vote.value === value);
    if (!known) {
      yield* this.#vote({ ballot, value });
      yield this.#broken('VoteDurable', `told of its vote for ${formatVote(ballot, value)}, which it had not saved`);
    }
    // A vote implies a promise of its ballot.
    if (compareBallots(ballot, this.#highest) > 0) this.#highest = ballot;
  }

  #broken(check: string, text: string): PropertyViolation {
    return { check, text: `in instance ${this.#instance}, n${this.#node} ${text}` };
  }
}
