/**
 * The invariants of checks/invariants.ts as functions of the global state: everything that each server has sent or
 * saved so far.
 */
import { compareBallots, NO_BALLOT, sameBallot, type Ballot } from '../../paxos-family/ballot.ts';
import { sortOf, textOf } from '#protocols/log-service/command.ts';
import type { MultiPaxosConfig } from '../machine/config.ts';
import type { Promised } from '../machine/messages.ts';
import { formatVote } from '../../paxos/machine/messages.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { isQuorum, type Phase } from '#protocols/kit/votes/quorum.ts';
import type { PropertyViolation, Sometimes, CheckFilter } from '#protocols/kit/proofs/model.ts';
import type { LogEvidence, SlotVote, NumberedSlotVotes } from './evidence.ts';

type StateCheck = (evidence: readonly LogEvidence[]) => PropertyViolation | null;

/** The invariants that the search checks. The others concern clients, membership, or states beyond a small scope. */
export const LOG_PROPERTIES: readonly string[] = [
  'Agreement',
  'Validity',
  'ChosenByQuorum',
  'ShowsSafe',
  'OneValuePerBallot',
  'BallotsUnique',
  'P1a',
  'PromiseTruthful',
  'VoteDurable',
  'PromisedNeverFalls',
  'AppliedInOrder',
];

export const logSometimes: readonly Sometimes[] = [
  { name: 'leads', meaning: 'A server proposes in a slot.' },
  { name: 'chosen', meaning: 'A command is chosen.', isDecision: true },
  { name: 'learned', meaning: 'A server that does not lead learns a command that is chosen.' },
  { name: 'two slots', meaning: 'Two slots are chosen.' },
  { name: 'takes over', meaning: 'A second leader proposes in a slot what the first had proposed there.' },
  { name: 'fills a gap', meaning: 'A second leader closes a slot with a no-op.' },
];

export class LogStateChecker {
  readonly #config: MultiPaxosConfig;
  readonly #nodes: readonly NodeId[];
  readonly #votes: NumberedSlotVotes;
  readonly #checks: readonly StateCheck[];

  constructor(config: MultiPaxosConfig, nodes: readonly NodeId[], votes: NumberedSlotVotes, selected: CheckFilter) {
    this.#config = config;
    this.#nodes = nodes;
    this.#votes = votes;
    const checks: readonly { readonly name: string; readonly check: StateCheck }[] = [
      { name: 'Agreement', check: (evidence) => this.#agreement(evidence) },
      { name: 'OneValuePerBallot', check: (evidence) => this.#oneValuePerBallot(evidence) },
      { name: 'ShowsSafe', check: (evidence) => this.#showsSafe(evidence) },
      { name: 'ChosenByQuorum', check: (evidence) => this.#chosenByQuorum(evidence) },
      { name: 'AppliedInOrder', check: (evidence) => this.#appliedInOrder(evidence) },
      { name: 'Validity', check: (evidence) => this.#validity(evidence) },
    ];
    this.#checks = checks.filter(({ name }) => selected(name)).map(({ check }) => check);
  }

  check(evidence: readonly LogEvidence[]): PropertyViolation | null {
    for (const check of this.#checks) {
      const broken = check(evidence);
      if (broken !== null) return broken;
    }
    return null;
  }

  /** Returns a bit mask in the order of `logSometimes`. */
  seen(evidence: readonly LogEvidence[]): number {
    const chosen = this.#chosen(evidence);
    const proposals = this.#votes.of(evidence.reduce((bits, { proposalBits }) => bits | proposalBits, 0));
    const facts = [
      proposals.length > 0,
      chosen.length > 0,
      evidence.some((one) => one.chosen.some(({ quorum }) => quorum.length === 0)),
      new Set(chosen.map(({ slot }) => slot)).size > 1,
      proposals.some((one) => proposals.some((other) => isTakenOver(one, other))),
      proposals.some(({ value }) => sortOf(value) === 'no-op'),
    ];
    return facts.reduce((bits, fact, at) => (fact ? bits | (1 << at) : bits), 0);
  }

  #chosen(evidence: readonly LogEvidence[]): readonly SlotVote[] {
    let all = 0;
    for (const { voteBits } of evidence) all |= voteBits;
    const chosen: SlotVote[] = [];
    for (; all !== 0; all &= all - 1) {
      const bit = all & -all;
      if (this.#isQuorum(2, votersOf(evidence, bit))) chosen.push(this.#votes.all[31 - Math.clz32(bit)]!);
    }
    return chosen;
  }

  #isQuorum(phase: Phase, present: readonly NodeId[]): boolean {
    return isQuorum(this.#config.quorum, phase, this.#nodes, present);
  }

  #agreement(evidence: readonly LogEvidence[]): PropertyViolation | null {
    const ways = this.#chosen(evidence).map((vote) => {
      const voters = votersOf(evidence, this.#votes.bit(vote)).map((node) => `n${node}`);
      return { how: `is accepted by ${voters.join(', ')}`, ...vote };
    });
    for (const { node, chosen } of evidence)
      for (const vote of chosen) ways.push({ how: `is learned by n${node}`, ...vote });
    for (const [at, one] of ways.entries()) {
      const other = ways.find(({ slot, value }, index) => index > at && slot === one.slot && value !== one.value);
      if (other === undefined) continue;
      const text = `${formatVote(one.ballot, one.value)} ${one.how}, but ${formatVote(other.ballot, other.value)} ${other.how}`;
      return { check: 'Agreement', text: `in slot ${one.slot}, ${text}` };
    }
    return null;
  }

  #oneValuePerBallot(evidence: readonly LogEvidence[]): PropertyViolation | null {
    const all = this.#votes.of(
      evidence.reduce((bits, { voteBits, proposalBits }) => bits | voteBits | proposalBits, 0),
    );
    for (const [at, one] of all.entries()) {
      const other = all.find(
        (vote, index) => index > at && vote.slot === one.slot && sameBallot(vote.ballot, one.ballot),
      );
      if (other === undefined) continue;
      const [a, b] = [one, other].map(({ ballot, value }) => formatVote(ballot, value));
      return { check: 'OneValuePerBallot', text: `in slot ${one.slot}, there are ${a} and ${b}` };
    }
    return null;
  }

  #showsSafe(evidence: readonly LogEvidence[]): PropertyViolation | null {
    for (const { node, proposalBits } of evidence) {
      for (const vote of this.#votes.of(proposalBits)) {
        if (this.#isSafe(evidence, vote)) continue;
        const proposed = `n${node} proposed ${formatVote(vote.ballot, vote.value)} in slot ${vote.slot}`;
        return { check: 'ShowsSafe', text: `${proposed}, but no quorum of promises shows it safe` };
      }
    }
    return null;
  }

  /** `ShowsSafeAt` of the TLA+ module `Paxos`, for one slot. */
  #isSafe(evidence: readonly LogEvidence[], { slot, ballot, value }: SlotVote): boolean {
    const reports = evidence.flatMap((one) => reportsOf(one, slot, ballot));
    const upTo = (limit: Ballot): NodeId[] => {
      const nodes = reports.flatMap(({ node, vote }) =>
        compareBallots(vote?.ballot ?? NO_BALLOT, limit) <= 0 ? [node] : [],
      );
      return [...new Set(nodes)];
    };
    if (this.#isQuorum(1, upTo(NO_BALLOT))) return true;
    return reports.some(({ vote }) => vote?.value === value && this.#isQuorum(1, upTo(vote.ballot)));
  }

  #chosenByQuorum(evidence: readonly LogEvidence[]): PropertyViolation | null {
    if (evidence.every(({ chosen, upTo }) => chosen.length === 0 && upTo === 0)) return null;
    const decided = this.#chosen(evidence);
    for (const { node, chosen, upTo } of evidence) {
      for (const { slot, ballot, value, quorum } of chosen) {
        const voters = votersOf(evidence, this.#votes.bit({ slot, ballot, value }));
        const learned = `n${node} learned ${formatVote(ballot, value)} in slot ${slot}`;
        const absent = quorum.find((member) => !voters.includes(member));
        if (absent !== undefined) {
          return { check: 'ChosenByQuorum', text: `${learned} by the vote of n${absent}, which had not accepted it` };
        }
        // A command learned from a peer may have been chosen at another ballot.
        const is =
          quorum.length > 0
            ? this.#isQuorum(2, quorum)
            : decided.some((vote) => vote.slot === slot && vote.value === value);
        if (!is) return { check: 'ChosenByQuorum', text: `${learned}, which no quorum had accepted` };
      }
      for (let slot = 1; slot <= upTo; slot++) {
        if (decided.some((vote) => vote.slot === slot)) continue;
        return {
          check: 'ChosenByQuorum',
          text: `n${node} said that all is chosen up to slot ${upTo}, but nothing is in slot ${slot}`,
        };
      }
    }
    return null;
  }

  /** Each applied range must be learned, and start at slot 1 or right after an earlier range. */
  #appliedInOrder(evidence: readonly LogEvidence[]): PropertyViolation | null {
    for (const { node, chosen, applied } of evidence) {
      for (const { first, last } of applied) {
        const said = `n${node} applied the slots from ${first} to ${last}`;
        if (first > 1 && !applied.some((before) => before.last === first - 1)) {
          return { check: 'AppliedInOrder', text: `${said}, and not the one before` };
        }
        for (let slot = first; slot <= last; slot++) {
          if (chosen.some((vote) => vote.slot === slot)) continue;
          return { check: 'AppliedInOrder', text: `${said}, but had not learned what is chosen in slot ${slot}` };
        }
      }
    }
    return null;
  }

  #validity(evidence: readonly LogEvidence[]): PropertyViolation | null {
    for (const { node, chosen } of evidence) {
      for (const { slot, ballot, value } of chosen) {
        if (sortOf(value) !== 'command' || evidence.some(({ asked }) => asked.includes(value))) continue;
        const learned = `n${node} learned ${formatVote(ballot, value)} in slot ${slot}`;
        return { check: 'Validity', text: `${learned}, which no client had asked for` };
      }
    }
    return null;
  }
}

function isTakenOver(one: SlotVote, other: SlotVote): boolean {
  return one.slot === other.slot && one.value === other.value && one.ballot.node !== other.ballot.node;
}

function votersOf(evidence: readonly LogEvidence[], bit: number): NodeId[] {
  const voters: NodeId[] = [];
  for (const { node, voteBits } of evidence) if ((voteBits & bit) !== 0) voters.push(node);
  return voters;
}

interface PromiseReport {
  readonly node: NodeId;
  readonly vote: { readonly ballot: Ballot; readonly value: string } | null;
}

/** Returns a server's reports about the slot for a ballot. A candidate implicitly reports its own vote. */
function reportsOf({ node, promises, prepared, votes }: LogEvidence, slot: number, ballot: Ballot): PromiseReport[] {
  const reports = promises
    .filter((promise) => sameBallot(promise.ballot, ballot) && coversSlot(promise, slot))
    .map(({ items }): PromiseReport => {
      const item = items.find((one) => one.slot === slot);
      return { node, vote: item === undefined ? null : { ballot: item.ballot, value: textOf(item.command) } };
    });
  if (!prepared.some((own) => sameBallot(own, ballot))) return reports;
  const earlier = votes.filter((vote) => vote.slot === slot && compareBallots(vote.ballot, ballot) < 0);
  const highest = earlier.toSorted((a, b) => compareBallots(b.ballot, a.ballot))[0] ?? null;
  return [...reports, { node, vote: highest }];
}

function coversSlot({ from, next, edge }: Promised, slot: number): boolean {
  return from <= slot && edge < slot && (next === 0 || slot < next);
}
