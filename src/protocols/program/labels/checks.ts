/** Keeps the history of each instance from a program's labels, and applies rules.ts to each new one. */
import { ENGINE_PROGRAM_SHAPES, ENGINE_SAFE_DEPARTURES } from '#protocols/kit/engine.ts';
import type { Checker, Violation } from '#protocols/kit/proofs/checker.ts';
import { allOf, violationOf } from '#protocols/kit/proofs/violation.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { EMPTY_SORTED, findLastSorted, getSorted, withSorted, type SortedMap } from '#util/sorted-map.ts';
import type { ProgramConfig } from '../config.ts';
import type { ProgramMessage } from '../messages.ts';
import { assumptionsOf } from './assumptions.ts';
import { ballotKey } from './ballot.ts';
import { instanceText, labelIn, quotedValue, skipsPhaseOne, voteText } from './label.ts';
import type { Label, LabelAt, LearnedLabel } from './label.ts';
import type { ProposeRequest } from './proposals.ts';
import { majorities, type QuorumSizes } from './quorums.ts';
import { inBallot, learnedChosen, namesOf, NO_HISTORY, oneValuePerBallot } from './rules.ts';
import {
  promiseKept,
  promiseTruthful,
  proposalSafe,
  type BrokenRule,
  type InstanceHistory,
  type Quorum,
} from './rules.ts';
import { decidesOnce, isSafeProposal, isSafeReport, repeatsDecision } from './safe-departures.ts';
import { labelChecks, type LabelCheck } from './unchecked.ts';

/** Every field is immutable, so a shallow copy forks the facts. */
interface LabelFacts {
  readonly engine: number;
  readonly servers: number;
  /** The quorums that the program has stated. */
  stated: QuorumSizes | null;
  readonly instances: ProgramConfig['instances'];
  histories: SortedMap<string, InstanceHistory>;
  /** The event of each node's latest start. */
  started: { readonly [node: NodeId]: number };
  /**
   * The kinds of label that the program has not used yet, each with the first violation that rests on their absence. It
   * is none if the program never labels such messages.
   */
  unseen: { readonly [is in Label['is']]?: Violation | null };
}

type Findings = { readonly [check in LabelCheck]?: BrokenRule | null };

const RESTS_ON: { readonly [check: string]: Label['is'] } = {
  PromiseTruthful: 'accepted',
  ProposalSafe: 'promise',
  LearnedChosen: 'accepted',
};
const KEPT_IN = { promise: 'promises', accept: 'proposals', accepted: 'votes' } as const;

const ANSWERS = ['promise', 'accepted'];
/** Number of answers that are kept for each node in an instance. */
const RECEIVED_MAX = 32;

export const labelChecker: Checker<
  LabelFacts,
  ProgramMessage,
  ProgramConfig,
  ProposeRequest | { readonly type: 'other' }
> = {
  checks: labelChecks,
  reads: ANSWERS,
  hears: ANSWERS,
  sees: ['label', 'quorums'],
  create: (nodes, { instances }, engine) => ({
    engine,
    servers: nodes.length,
    stated: null,
    instances,
    histories: EMPTY_SORTED,
    started: {},
    unseen: { promise: null, accepted: null },
  }),
  fork: (facts) => ({ ...facts }),
  observe(facts, fact) {
    const { node, seq } = fact;
    if ('effect' in fact && fact.effect.type === 'quorums') facts.stated = fact.effect;
    if ('effect' in fact)
      return fact.effect.type === 'label' ? take(facts, { node, seq, label: labelIn(fact.effect) }) : null;
    const { input } = fact;
    if (input.type === 'start') facts.started = { ...facts.started, [node]: seq };
    else if (input.type === 'message')
      for (const label of input.message.labels ?? []) receive(facts, node, { node: input.from, seq, label });
    else if (input.type === 'request' && input.request.type === 'propose') {
      const instance = String(input.request.instance);
      change(facts, instance, { asked: [...historyOf(facts, instance).asked, input.request.value] });
    }
    return null;
  },
};

function receive(facts: LabelFacts, node: NodeId, at: LabelAt): void {
  const { received } = historyOf(facts, at.label.instance);
  const latest = [...(received[node] ?? []).slice(1 - RECEIVED_MAX), at];
  change(facts, at.label.instance, { received: { ...received, [node]: latest } });
}

function take(facts: LabelFacts, at: LabelAt<Label>): Violation | null {
  const { label } = at;
  // An inferred label does not show that the program labels its messages of that kind.
  const { [label.is]: waiting = null, ...rest } = facts.unseen;
  const isInferred = 'inferred' in label;
  const unseen = isInferred ? facts.unseen : rest;
  facts.unseen = unseen;
  const findings = label.is === 'learned' ? onLearned(facts, { ...at, label }) : onMessage(facts, { ...at, label });
  const found = Object.entries(findings).map(([check, broken]) => {
    if (broken === null) return null;
    const violation = violationFor(facts, check, at, broken);
    const needed = RESTS_ON[check];
    if (needed === undefined || broken.isCertain || !(needed in unseen)) return violation;
    facts.unseen = { ...facts.unseen, [needed]: facts.unseen[needed] ?? violation };
    return null;
  });
  return allOf(isInferred ? null : waiting, ...found);
}

function onMessage(facts: LabelFacts, at: LabelAt): Findings {
  const { node, label } = at;
  const { is, instance, ballot } = label;
  const history = historyOf(facts, instance);
  if (is === 'prepare' && getSorted(history.prepared, ballot) === undefined)
    change(facts, instance, { prepared: withSorted(history.prepared, ballot, at.seq) });
  if (is === 'prepare' || is === 'nack') return {};
  const [key, kept] = [ballotKey(ballot), history[KEPT_IN[is]]];
  const earlier = getSorted(kept, key) ?? [];
  if (earlier.some((one) => one.node === node && saysTheSame(one, at))) return {};
  change(facts, instance, { [KEPT_IN[is]]: withSorted(kept, key, [...earlier, at]) });
  if (skipsPhaseOne(label) && history.lowest === null) change(facts, instance, { lowest: at });
  const phase1 = quorumOf(facts, 'phase1');
  const unless = (isSafe: typeof isSafeProposal, broken: BrokenRule | null): BrokenRule | null => {
    const mayBeSafe = broken && !broken.isCertain && facts.engine >= ENGINE_SAFE_DEPARTURES && decidesOnce(history);
    return mayBeSafe && isSafe(history, at, phase1.size) ? null : broken;
  };
  if (is === 'accept')
    return {
      OneValuePerBallot: oneValuePerBallot(history, at),
      ProposalSafe: unless(isSafeProposal, proposalSafe(history, at, phase1)),
    };
  if (is === 'accepted')
    return {
      // A vote from before a crash is not new, and neither is one that is inferred afterwards.
      PromiseKept:
        label.how === 'saved' || label.inferred === 'in time'
          ? null
          : unless(repeatsDecision, promiseKept(history, at)),
      OneValuePerBallot: oneValuePerBallot(history, at),
      Agreement: countVote(facts, at),
    };
  const highest = history.promised[node];
  if (highest === undefined || ballotKey(highest.label.ballot) < key)
    change(facts, instance, { promised: { ...history.promised, [node]: at } });
  return { PromiseTruthful: unless(isSafeReport, promiseTruthful(history, at)) };
}

function saysTheSame({ label: a }: LabelAt, { label: b }: LabelAt): boolean {
  return a.value === b.value && a.vote?.ballot === b.vote?.ballot && a.vote?.value === b.vote?.value;
}

/** Returns the disagreement if the vote chooses a second value for a program that decides one. */
function countVote(facts: LabelFacts, { label }: LabelAt): BrokenRule | null {
  const { votes, chosen } = historyOf(facts, label.instance);
  const quorum = inBallot(votes, label.ballot).filter((one) => one.label.value === label.value);
  if (quorum.length < quorumOf(facts, 'phase2').size || getSorted(chosen, label.value!) !== undefined) return null;
  change(facts, label.instance, { chosen: withSorted(chosen, label.value!, quorum) });
  const other = findLastSorted(chosen);
  if (other === undefined || facts.instances === undefined) return null;
  const [first, second] = [other, quorum].map((all) => `${namesOf(all)} accepted ${voteText(all[0]!.label)}`);
  return { text: `two values are chosen: ${first}, and ${second}`, evidence: [...other, ...quorum] };
}

function onLearned(facts: LabelFacts, at: LabelAt<LearnedLabel>): Findings {
  const { instance, value } = at.label;
  const history = historyOf(facts, instance);
  const first = history.learned ?? at;
  change(facts, instance, { learned: first, learners: [...new Set([...history.learners, at.node])] });
  const action = ({ node, label }: typeof at): string => `${nameOf(node)} learned ${quotedValue(label.value)}`;
  const isValid = !facts.instances || history.asked.includes(value);
  return {
    LearnedChosen: learnedChosen(history, at, quorumOf(facts, 'phase2'), facts.engine),
    Validity: isValid ? null : { text: `${action(at)}, which nobody had asked for`, evidence: [] },
    Agreement:
      first.label.value === value ? null : { text: `${action(first)}, but later ${action(at)}`, evidence: [first] },
  };
}

function violationFor(facts: LabelFacts, check: string, at: LabelAt<Label>, broken: BrokenRule): Violation {
  const { text, evidence } = broken;
  const { node, seq, label } = at;
  // A node that contradicts itself across a restart has most likely not saved something.
  const [only, ...more] = evidence;
  const isOwn = only?.node === node && more.length === 0 && check !== 'ProposalSafe' && label.is !== 'learned';
  const when = isOwn && only.seq < facts.started[node]! ? ' before its restart' : '';
  const where = label.slot === 0 ? ` (${instanceText(label)})` : '';
  const assumed =
    facts.engine < ENGINE_PROGRAM_SHAPES
      ? []
      : assumptionsOf(historyOf(facts, label.instance), at, broken, facts.stated !== null);
  return violationOf(check, label.slot, [text + when + where, ...assumed].join('. '), [
    ...evidence.map((one) => one.seq),
    seq,
  ]);
}

function quorumOf({ stated, servers }: LabelFacts, phase: keyof QuorumSizes): Quorum {
  return { size: (stated ?? majorities(servers))[phase], servers };
}

function historyOf({ histories }: LabelFacts, instance: string): InstanceHistory {
  return getSorted(histories, instance) ?? NO_HISTORY;
}

function change(facts: LabelFacts, instance: string, changes: Partial<InstanceHistory>): void {
  facts.histories = withSorted(facts.histories, instance, { ...historyOf(facts, instance), ...changes });
}
