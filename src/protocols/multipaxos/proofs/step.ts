/** The Multi-Paxos invariants that a single server can violate by contradicting its earlier output. */
import {
  compareBallots,
  formatBallot,
  isBallot,
  NO_BALLOT,
  sameBallot,
  type Ballot,
} from '../../paxos-family/ballot.ts';
import { textOf } from '#protocols/log-service/command.ts';
import { formatVote } from '../../paxos/machine/messages.ts';
import type { Accepted, MultiPaxosMessage, Prepare, Promised } from '../machine/messages.ts';
import { readRecord } from '../machine/records.ts';
import type { NodeId, Saved } from '#protocols/kit/protocol.ts';
import type { PropertyViolation, StepAction, CheckFilter } from '#protocols/kit/proofs/model.ts';
import { statedBallotOf, type LogEvidence, type SlotVote } from './evidence.ts';

export class LogStepChecker {
  readonly #node: NodeId;
  readonly #crashed: number;
  readonly #before: LogEvidence;
  readonly #votes: SlotVote[];
  #promised: Ballot = NO_BALLOT;
  #round = 0;
  #highest: Ballot;

  constructor(node: NodeId, before: LogEvidence, disk: readonly Saved[], crashed: number) {
    this.#node = node;
    this.#crashed = crashed;
    this.#before = before;
    this.#votes = [...before.votes];
    this.#highest = before.highest;
    this.#read(disk);
  }

  check(moments: readonly StepAction[], selected: CheckFilter): PropertyViolation | null {
    let broken: PropertyViolation | null = null;
    for (const moment of moments) {
      for (const found of this.#moment(moment)) if (selected(found.check)) broken ??= found;
      if (moment.type !== 'said' || moment.saying.type !== 'message') continue;
      const stated = statedBallotOf(moment.saying.message as MultiPaxosMessage);
      if (compareBallots(stated, this.#highest) > 0) this.#highest = stated;
    }
    return broken;
  }

  #moment(moment: StepAction): Iterable<PropertyViolation> {
    if (moment.type === 'start') return this.#start(moment.stored);
    if (moment.type === 'save') return this.#save(moment.records);
    if (moment.saying.type !== 'message') return [];
    const message = moment.saying.message as MultiPaxosMessage;
    if (message.type === 'prepare') return this.#prepare(message);
    if (message.type === 'promise') return this.#promise(message);
    return message.type === 'accepted' ? this.#accepted(message) : [];
  }

  #read(records: readonly Saved[]): void {
    for (const record of records) {
      const fact = readRecord(record);
      if (fact?.type === 'ballot') this.#promised = fact.ballot;
      if (fact?.type === 'round') this.#round = fact.round;
    }
  }

  *#start(stored: readonly Saved[]): Iterable<PropertyViolation> {
    [this.#promised, this.#round] = [NO_BALLOT, 0];
    this.#read(stored);
    if (compareBallots(this.#promised, this.#highest) >= 0) return;
    const left = isBallot(this.#promised) ? `only a promise of ${formatBallot(this.#promised)}` : 'no promise';
    yield this.#broken(
      'PromisedNeverFalls',
      `had promised ${formatBallot(this.#highest)}, and restarts with ${left} on its disk`,
    );
  }

  /** Checks PromisedNeverFalls and P1a. Saving a vote casts it. */
  *#save(records: readonly Saved[]): Iterable<PropertyViolation> {
    const before = this.#promised;
    this.#read(records);
    const after = this.#promised;
    if (compareBallots(after, before) < 0) {
      yield this.#broken(
        'PromisedNeverFalls',
        `promised ${formatBallot(after)} after it had promised ${formatBallot(before)}`,
      );
    }
    const promised = compareBallots(this.#highest, before) > 0 ? this.#highest : before;
    for (const record of records) {
      const fact = readRecord(record);
      if (fact?.type !== 'vote') continue;
      const vote: SlotVote = { slot: fact.slot, ballot: fact.vote.ballot, value: textOf(fact.vote.command) };
      if (this.#cast(vote.slot, vote.ballot) !== undefined) continue;
      this.#votes.push(vote);
      if (compareBallots(vote.ballot, promised) >= 0) continue;
      const voted = `accepted ${formatVote(vote.ballot, vote.value)} in slot ${vote.slot}`;
      yield this.#broken('P1a', `${voted} after it had promised ${formatBallot(promised)}`);
    }
  }

  #cast(slot: number, ballot: Ballot): SlotVote | undefined {
    return this.#votes.find((vote) => vote.slot === slot && sameBallot(vote.ballot, ballot));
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

  *#promise({ ballot, from, items, next }: Promised): Iterable<PropertyViolation> {
    const name = formatBallot(ballot);
    if (compareBallots(ballot, this.#highest) < 0) {
      yield this.#broken('PromisedNeverFalls', `promised ${name} after it had promised ${formatBallot(this.#highest)}`);
    }
    if (compareBallots(this.#promised, ballot) < 0) {
      const saved = isBallot(this.#promised) ? formatBallot(this.#promised) : 'nothing';
      yield this.#broken('PromiseTruthful', `promised ${name}, but the promise on its disk is ${saved}`);
    }
    for (const item of items) {
      const reported = `reported ${formatVote(item.ballot, textOf(item.command))} in slot ${item.slot}`;
      if (this.#cast(item.slot, item.ballot)?.value === textOf(item.command)) continue;
      yield this.#broken('PromiseTruthful', `promised ${name} and ${reported}, for which it had not voted`);
    }
    for (const vote of this.#votes) {
      if (vote.slot < from || (next > 0 && vote.slot >= next) || compareBallots(vote.ballot, ballot) >= 0) continue;
      const reported = items.find(({ slot }) => slot === vote.slot)?.ballot ?? NO_BALLOT;
      if (compareBallots(vote.ballot, reported) <= 0) continue;
      const hidden = `${formatVote(vote.ballot, vote.value)} in slot ${vote.slot}`;
      yield this.#broken('PromiseTruthful', `promised ${name} without a word about ${hidden}, which it had accepted`);
    }
  }

  *#accepted({ ballot, slot }: Accepted): Iterable<PropertyViolation> {
    if (this.#cast(slot, ballot) !== undefined) return;
    const name = formatBallot(ballot);
    if (compareBallots(ballot, this.#highest) < 0) {
      yield this.#broken(
        'P1a',
        `voted at ${name} in slot ${slot} after it had promised ${formatBallot(this.#highest)}`,
      );
    }
    yield this.#broken('VoteDurable', `told of its vote at ${name} in slot ${slot}, which it had not saved`);
  }

  #broken(check: string, text: string): PropertyViolation {
    return { check, text: `n${this.#node} ${text}` };
  }
}
