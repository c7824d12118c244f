/**
 * The invariants of checks/invariants.ts as functions of the global state: every node's output so far, and the disks.
 * Output only accumulates, so a violation persists and the order of steps is irrelevant.
 */
import { compareBallots, isBallot, NO_BALLOT, sameBallot, type Ballot } from '../../paxos-family/ballot.ts';
import type { PaxosConfig } from '../machine/config.ts';
import { formatVote } from '../machine/messages.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum, type Phase } from '#protocols/kit/votes/quorum.ts';
import type { PropertyViolation, Sometimes, CheckFilter } from '#protocols/kit/proofs/model.ts';
import { type PaxosEvidence, type ValueVote, type NumberedVotes } from './evidence.ts';

/** A vote that a learner has announced as chosen, or, with no learner, that a quorum has cast. */
interface Decision {
  readonly vote: ValueVote;
  readonly learner: NodeId | null;
}

export class PaxosStateChecker {
  readonly #config: PaxosConfig;
  readonly #acceptors: readonly NodeId[];
  readonly #values: readonly string[];
  readonly #instance: number;
  readonly #votes: NumberedVotes;
  readonly #checks: readonly ((evidence: readonly PaxosEvidence[]) => PropertyViolation | null)[];

  constructor(
    config: PaxosConfig,
    nodes: readonly NodeId[],
    values: readonly string[],
    instance: number,
    votes: NumberedVotes,
    selected: CheckFilter,
  ) {
    this.#config = config;
    this.#acceptors = nodes.filter((_, i) => config.roles[i]!.includes('acceptor'));
    this.#values = values;
    this.#instance = instance;
    this.#votes = votes;
    const checks = [
      { name: 'Agreement', check: this.#agreement },
      { name: 'OneValuePerBallot', check: this.#oneValuePerBallot },
      { name: 'ShowsSafeAt', check: this.#showsSafeAt },
      { name: 'ChosenByQuorum', check: this.#chosenByQuorum },
      { name: 'Validity', check: this.#validity },
    ];
    this.#checks = checks
      .filter(({ name }) => selected(name))
      .map(
        ({ check }) =>
          (evidence) =>
            check.call(this, evidence),
      );
  }

  check(evidence: readonly PaxosEvidence[]): PropertyViolation | null {
    for (const check of this.#checks) {
      const broken = check(evidence);
      if (broken !== null) return broken;
    }
    return null;
  }

  get sometimes(): readonly Sometimes[] {
    return [
      { name: 'proposes', meaning: 'A proposer has a quorum of promises and proposes a value.' },
      { name: 'chosen', meaning: 'A value is chosen.', isDecision: true },
      { name: 'learned', meaning: 'A learner knows what is chosen.' },
      { name: 'duel', meaning: 'Two proposers each get a quorum of promises for their own ballot.' },
      {
        name: 'adopts',
        meaning: 'A proposer proposes a value that it was not asked for, because a vote was reported.',
      },
      { name: 'not only the first', meaning: 'A value is chosen in round 2 or later.' },
      ...this.#values.map((value) => ({
        name: `chosen ${value}`,
        meaning: `The value chosen is ${value}.`,
        ofValue: true,
      })),
    ];
  }

  seen(evidence: readonly PaxosEvidence[]): number {
    const chosen = this.#chosen(evidence);
    const proposers = evidence.filter(({ proposals }) => proposals.length > 0);
    const facts = [
      proposers.length > 0,
      chosen.length > 0,
      evidence.some((one) => one.chosen.length > 0),
      proposers.length > 1,
      proposers.some(({ proposals, asked }) => proposals.some(({ value }) => !asked.includes(value))),
      chosen.some(({ ballot }) => ballot.round > 1),
      ...this.#values.map((value) => chosen.some((vote) => vote.value === value)),
    ];
    return facts.reduce((bits, fact, at) => (fact ? bits | (1 << at) : bits), 0);
  }

  #chosen(evidence: readonly PaxosEvidence[]): readonly ValueVote[] {
    let all = 0;
    for (const { voteBits } of evidence) all |= voteBits;
    const chosen: ValueVote[] = [];
    for (; all !== 0; all &= all - 1) {
      const bit = all & -all;
      if (this.#isQuorum(2, this.#voters(evidence, bit))) chosen.push(this.#votes.all[31 - Math.clz32(bit)]!);
    }
    return chosen;
  }

  #voters(evidence: readonly PaxosEvidence[], bit: number): NodeId[] {
    const voters: NodeId[] = [];
    for (const { node, voteBits } of evidence) if ((voteBits & bit) !== 0) voters.push(node);
    return voters;
  }

  #isQuorum(phase: Phase, present: readonly NodeId[]): boolean {
    return isQuorum(this.#config.quorum, phase, this.#acceptors, present);
  }

  #agreement(evidence: readonly PaxosEvidence[]): PropertyViolation | null {
    const decided = this.#chosen(evidence);
    const ways = decided.map((vote): Decision => ({ vote, learner: null }));
    for (const { node, chosen } of evidence) for (const vote of chosen) ways.push({ vote, learner: node });
    const other = ways.find(({ vote }) => vote.value !== ways[0]!.vote.value);
    if (other === undefined) return null;
    const text = `${this.#decisionText(evidence, ways[0]!)}, but ${this.#decisionText(evidence, other)}`;
    return { check: 'Agreement', text: `in instance ${this.#instance}, ${text}` };
  }

  #decisionText(evidence: readonly PaxosEvidence[], { vote, learner }: Decision): string {
    const name = formatVote(vote.ballot, vote.value);
    if (learner !== null) return `${name} is learned by n${learner}`;
    const voters = this.#voters(evidence, this.#votes.bit(vote)).map((node) => `n${node}`);
    return `${name} is accepted by ${voters.join(', ')}`;
  }

  #oneValuePerBallot(evidence: readonly PaxosEvidence[]): PropertyViolation | null {
    let all = 0;
    for (const { voteBits, proposalBits } of evidence) all |= voteBits | proposalBits;
    for (; all !== 0; all &= all - 1) {
      const vote = this.#votes.all[31 - Math.clz32(all & -all)]!;
      for (let rest = all & (all - 1); rest !== 0; rest &= rest - 1) {
        const other = this.#votes.all[31 - Math.clz32(rest & -rest)]!;
        if (!sameBallot(vote.ballot, other.ballot)) continue;
        const [a, b] = [vote, other].map(({ ballot, value }) => formatVote(ballot, value));
        return { check: 'OneValuePerBallot', text: `in instance ${this.#instance}, there are ${a} and ${b}` };
      }
    }
    return null;
  }

  #showsSafeAt(evidence: readonly PaxosEvidence[]): PropertyViolation | null {
    for (const { node, proposals } of evidence) {
      for (const { ballot, value } of proposals) {
        if (this.#isSafe(evidence, ballot, value)) continue;
        const proposed = `n${node} proposed ${formatVote(ballot, value)} in instance ${this.#instance}`;
        return { check: 'ShowsSafeAt', text: `${proposed}, but no quorum of promises shows it safe` };
      }
    }
    return null;
  }

  /** `ShowsSafeAt` of the TLA+ module. */
  #isSafe(evidence: readonly PaxosEvidence[], ballot: Ballot, value: string): boolean {
    if (this.#isQuorum(1, promisers(evidence, ballot, NO_BALLOT))) return true;
    for (const { promises } of evidence) {
      for (const { ballot: promised, acceptedBallot, acceptedValue } of promises) {
        const fits = isBallot(acceptedBallot) && acceptedValue === value && sameBallot(promised, ballot);
        if (fits && this.#isQuorum(1, promisers(evidence, ballot, acceptedBallot))) return true;
      }
    }
    return false;
  }

  #chosenByQuorum(evidence: readonly PaxosEvidence[]): PropertyViolation | null {
    for (const { node, chosen } of evidence) {
      for (const { ballot, value, quorum } of chosen) {
        const voters = this.#voters(evidence, this.#votes.bit({ ballot, value }));
        const learned = (): string => this.#learned(node, { ballot, value });
        const absent = quorum.find((member) => !voters.includes(member));
        if (absent !== undefined) {
          return { check: 'ChosenByQuorum', text: `${learned()} by the vote of n${absent}, which had not accepted it` };
        }
        if (!this.#isQuorum(2, quorum.length > 0 ? quorum : voters)) {
          const by = voters.length > 0 ? `only ${voters.map((voter) => `n${voter}`).join(', ')}` : 'nobody';
          return { check: 'ChosenByQuorum', text: `${learned()}, but ${by} had accepted it, which is no quorum` };
        }
      }
    }
    return null;
  }

  #validity(evidence: readonly PaxosEvidence[]): PropertyViolation | null {
    for (const { node, chosen } of evidence) {
      for (const vote of chosen) {
        if (evidence.some(({ asked }) => asked.includes(vote.value))) continue;
        return { check: 'Validity', text: `${this.#learned(node, vote)}, which no client had asked for` };
      }
    }
    return null;
  }

  #learned(node: NodeId, { ballot, value }: ValueVote): string {
    return `n${node} learned ${formatVote(ballot, value)} in instance ${this.#instance}`;
  }
}

/** The acceptors that promised the ballot and reported no vote above `limit`. */
function promisers(evidence: readonly PaxosEvidence[], ballot: Ballot, limit: Ballot): NodeId[] {
  const nodes: NodeId[] = [];
  for (const { node, promises } of evidence) {
    for (const promise of promises) {
      if (sameBallot(promise.ballot, ballot) && compareBallots(promise.acceptedBallot, limit) <= 0) {
        nodes.push(node);
        break;
      }
    }
  }
  return nodes;
}
